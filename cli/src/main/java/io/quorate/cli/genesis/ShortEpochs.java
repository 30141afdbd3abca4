package io.quorate.cli.genesis;

import io.quorate.api.text.Durations;
import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.types.Genesis;
import java.time.Duration;
import java.util.List;

/** Finds epochs that are so short that Byzantine validators can lead all their views (guarantees.md, Fault tolerance). */
public final class ShortEpochs {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private ShortEpochs() {}

    /** What decides whether the epochs of a chain are too short. The validators are taken to have equal stakes. */
    public record Figures(Duration epoch, Duration blockInterval, int validators) {
        public Figures withValidators(int count) {
            return new Figures(epoch, blockInterval, count);
        }

        /** Returns a minute for each tolerated Byzantine validator, or more if its view can last longer, in whole minutes. */
        private Duration leastEpoch() {
            // The block that ends an epoch may also have a time that is ahead of the clocks.
            Duration view =
                    blockInterval.plus(ConsensusConfig.USUAL_TIMER_LIMIT).plus(ConsensusConfig.CLOCK_TOLERANCE);
            Duration all = (view.compareTo(MINUTE) > 0 ? view : MINUTE).multipliedBy((validators - 1) / 3);
            return Duration.ofMinutes(all.plus(MINUTE).minusMillis(1).toMinutes());
        }

        private long missingMillis() {
            return Math.max(0, leastEpoch().minus(epoch).toMillis());
        }

        private String harm() {
            return "with " + validators + " validators and epochs of " + Durations.format(epoch)
                    + ", dishonest validators may be able to lead every view and stop all writes permanently: ";
        }
    }

    /** Returns the harm of founding a chain, or nothing. A development chain has none. */
    public static List<String> harmOf(Genesis genesis) {
        Figures chain = new Figures(
                genesis.epochDuration(),
                genesis.blockInterval(),
                genesis.validators().size());
        return genesis.development() || chain.missingMillis() == 0
                ? List.of()
                : List.of(chain.harm() + "the genesis file needs an --epoch-duration of at least "
                        + Durations.format(chain.leastEpoch()));
    }

    /**
     * Returns the harm of a change to a production chain. A change that makes nothing worse has none, so that a chain
     * whose epochs are too short already can still be governed.
     */
    public static List<String> harmOf(Figures before, Figures after) {
        return after.missingMillis() <= before.missingMillis()
                ? List.of()
                : List.of(after.harm() + "epochs must last at least " + Durations.format(after.leastEpoch())
                        + ", which members can propose with quorate proposal new --set epoch-duration="
                        + Durations.format(after.leastEpoch()));
    }
}
