package io.quorate.simulator.check;

import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Parameters;
import java.util.function.Function;

/**
 * Computes the epoch in which each block of a chain must be, from the times of earlier blocks and the epochs'
 * durations.
 */
final class EpochCheck {
    private final Function<Epoch, Parameters> parameters;
    private Epoch current = Epoch.ZERO.next();
    private BlockTime began;
    private BlockTime last;

    EpochCheck(Genesis genesis, Function<Epoch, Parameters> parameters) {
        this.parameters = parameters;
        this.began = genesis.time();
        this.last = genesis.time();
    }

    /** Takes the next block of the chain and returns the epoch in which it must be. */
    Epoch next(BlockHeader header) {
        // consensus.md, Epochs: none follows an epoch's last block in its epoch
        boolean ended = !began.plus(parameters.apply(current).epochDuration()).isAfter(last);
        if (ended) {
            began = last;
            current = current.next();
        }
        last = header.time();
        return current;
    }
}
