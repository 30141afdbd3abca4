package io.quorate.simulator.check;

import io.quorate.chain.ChainQueries;
import io.quorate.chain.slashing.Slash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the penalties on one node's chain through the ledger's public queries. */
public final class Penalties {
    private final MemoryBlockStore store;
    private final Function<Epoch, Optional<ValidatorSet>> sets;
    private Optional<BlockId> readAt = Optional.empty();
    private Set<Entry> entries = Collections.emptySet();

    private record Entry(PublicKey key, Slash.Reason reason, Epoch epoch) {}

    public Penalties(MemoryBlockStore store, Function<Epoch, Optional<ValidatorSet>> sets) {
        this.sets = sets;
        this.store = store;
    }

    /** All penalties, latest first. */
    public List<Slash> all() {
        ChainQueries queries = new ChainQueries(store.state());
        List<Slash> all = new ArrayList<>();
        for (long skip = 0; skip < queries.slashCount(); skip += ChainQueries.MAX_PAGE) {
            all.addAll(queries.slashes(skip, ChainQueries.MAX_PAGE));
        }
        return all;
    }

    /** Whether an offence is punished. */
    public boolean has(Offence offence) {
        Optional<PublicKey> key = sets.apply(offence.epoch())
                .filter(set -> set.contains(offence.validator()))
                .map(set -> set.get(offence.validator()).key());
        return key.filter(accused -> read().contains(entry(accused, offence))
                        || (offence.misbehaviour() == Misbehaviour.EQUIVOCATION
                                && read().contains(new Entry(accused, Slash.Reason.COLLUSION, offence.epoch())))
                        || hasNoStake(accused, offence))
                .isPresent();
    }

    private static Entry entry(PublicKey key, Offence offence) {
        return switch (offence.misbehaviour()) {
            case EQUIVOCATION -> new Entry(key, Slash.Reason.EQUIVOCATION, offence.epoch());
            case INVALID_PROPOSAL -> new Entry(key, Slash.Reason.INVALID_PROPOSAL, offence.epoch());
            case COLLUSION -> new Entry(key, Slash.Reason.COLLUSION, offence.epoch());
        };
    }

    /** An invalid proposal of a validator without any stake is not recorded. An equivocation always is. */
    private boolean hasNoStake(PublicKey key, Offence offence) {
        return offence.misbehaviour() == Misbehaviour.INVALID_PROPOSAL
                && new ChainQueries(store.state())
                        .validatorOf(key)
                        .filter(account -> account.stake().units() == 0)
                        .isPresent();
    }

    private Set<Entry> read() {
        Optional<BlockId> head = store.head().map(at -> at.block().id());
        if (!head.equals(readAt)) {
            readAt = head;
            entries = all().stream()
                    .map(slash ->
                            new Entry(slash.key(), slash.reason(), slash.round().epoch()))
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        }
        return entries;
    }
}
