package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.Chains;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ValidatorSlotsTest {
    private final Genesis three = Chains.load("local");
    private final ValidatorSet four = Chains.load("local4").validators();
    private final List<Set<PublicKey>> reported = new ArrayList<>();
    private EpochSets sets = EpochSets.of(new Epoch(0), three.validators());

    private final ValidatorSlots slots = new ValidatorSlots(() -> sets, reported::add);

    private static Set<PublicKey> keys(ValidatorSet set) {
        return Set.of(set.validators().stream().map(v -> v.key()).toArray(PublicKey[]::new));
    }

    @Test
    void theFirstSetIsReported() {
        slots.onEpoch();
        assertThat(reported).containsExactly(keys(three.validators()));
    }

    @Test
    void theNewestSetIsReported() {
        sets = sets.with(new Epoch(1), four, Parameters.MAX_LIMITS);
        slots.onEpoch();
        assertThat(reported).containsExactly(keys(four));
    }
}
