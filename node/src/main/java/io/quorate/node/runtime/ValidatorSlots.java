package io.quorate.node.runtime;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Tells the network the validators of the current set, whose connections have reserved slots. */
record ValidatorSlots(Supplier<EpochSets> sets, Consumer<Set<PublicKey>> network) {
    /** Call when an epoch begins, and once at the start. */
    void onEpoch() {
        // network.md, Discovery
        EpochSets epochSets = sets.get();
        ValidatorSet current = epochSets.get(epochSets.latest()).orElseThrow();
        network.accept(current.validators().stream().map(Validator::key).collect(Collectors.toSet()));
    }
}
