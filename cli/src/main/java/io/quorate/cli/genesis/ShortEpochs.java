package io.quorate.cli.genesis;

import io.quorate.api.text.Durations;
import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.types.Genesis;
import java.time.Duration;
import java.util.List;

/** Warns of epochs that are so short that Byzantine validators can lead all their views (guarantees.md, Fault tolerance). */
public final class ShortEpochs {
    /** The longest allowance of a view, and the overtime of its timer (consensus.md, Timers). */
    private static final int DELTAS_OF_A_VIEW = 14;

    private ShortEpochs() {}

    /** Returns the warning for a new chain, or nothing. A development chain needs none. */
    public static List<String> risk(Genesis genesis) {
        return genesis.development()
                ? List.of()
                : risk(
                        genesis.epochDuration(),
                        genesis.delta(),
                        genesis.validators().size());
    }

    /** Returns the warning for a number of validators with equal stakes, or nothing. */
    public static List<String> risk(Duration epoch, Duration delta, int validators) {
        Duration view = ConsensusConfig.USUAL_TIMER_LIMIT
                .plus(delta.multipliedBy(DELTAS_OF_A_VIEW))
                .plus(ConsensusConfig.CLOCK_TOLERANCE);
        Duration least = Duration.ofMinutes(view.multipliedBy((validators - 1) / 3)
                .plusMinutes(1)
                .minusMillis(1)
                .toMinutes());
        return epoch.compareTo(least) >= 0
                ? List.of()
                : List.of("with epochs of " + Durations.format(epoch)
                        + ", dishonest validators may be able to lead every view and stop all"
                        + " writes: choose an epoch duration of at least " + Durations.format(least));
    }
}
