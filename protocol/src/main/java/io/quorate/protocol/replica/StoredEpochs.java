package io.quorate.protocol.replica;

import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Parameters;
import java.util.Optional;

/**
 * Reads the validator sets and block limits of the recent epochs from the store. A replica that starts needs them to
 * verify evidence about those epochs.
 */
final class StoredEpochs {
    private StoredEpochs() {}

    /**
     * Reads the epochs from the current one backwards, through the evidence window. It stops at the first epoch whose
     * set or limits were pruned. Messages of that epoch are then dropped, and nobody is blamed for them.
     */
    static EpochSets read(BlockStore store, Application application, Genesis genesis) {
        BlockStore.Head head = store.head().orElseThrow();
        Optional<Parameters> governed = application.parameters(store.state());
        BlockStore.EpochStart later = head.epoch();
        long current = later.epoch().number();
        EpochSets sets = EpochSets.of(
                later.epoch(),
                later.set(),
                governed.orElseGet(genesis::parameters).limits());
        for (long number = current - 1; number >= 0; number--) {
            Epoch epoch = new Epoch(number);
            Optional<BlockStore.EpochStart> start = BlockStore.ifReadable(() -> store.epoch(epoch));
            Optional<BlockLimits> limits = governed.isEmpty()
                    ? Optional.of(genesis.limits())
                    : application.parameters(store.state(), epoch).map(Parameters::limits);
            // An epoch ends with the block that the next one begins on, so the later epoch's start shows whether this
            // one has left the evidence window.
            boolean passed = head.block().header().time().isAfter(later.time().plus(Evidence.WINDOW))
                    && current - number > Evidence.WINDOW_EPOCHS;
            if (start.isEmpty() || limits.isEmpty() || passed) {
                return sets;
            }
            later = start.get();
            sets = sets.with(epoch, later.set(), limits.get());
            if (!sets.earliest().equals(epoch)) {
                return sets;
            }
        }
        return sets;
    }
}
