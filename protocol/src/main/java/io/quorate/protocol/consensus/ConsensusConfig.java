package io.quorate.protocol.consensus;

import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of consensus. All come from genesis, except the halt height, which the operator may set.
 *
 * @param delta assumed bound on message delivery
 * @param blockInterval how long a leader waits before it proposes an empty block
 * @param epochDuration length of an epoch, in block time
 * @param limits maximum size of a block
 * @param haltHeight no block above this height is notarized
 */
public record ConsensusConfig(
        ChainId chain,
        Duration delta,
        Duration blockInterval,
        Duration epochDuration,
        BlockLimits limits,
        Optional<Height> haltHeight) {
    /** Votes and proposals are accepted for views at most this far from the current one. */
    public static final int WINDOW = 64;

    /** A leader proposes an empty block if this many blocks, its parent included, are not final. */
    public static final int MAX_UNFINALIZED = 64;

    /** A validator delays its vote for a block whose time is further ahead of its clock than this. */
    public static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(2);

    /** The view of a leader that was silent for this many views is skipped at once. */
    public static final int SKIP_AFTER_VIEWS = 10;

    /** The settings of a chain, without a halt height. */
    public static ConsensusConfig of(Genesis genesis) {
        return new ConsensusConfig(
                genesis.chain(),
                genesis.delta(),
                genesis.blockInterval(),
                genesis.epochDuration(),
                genesis.limits(),
                Optional.empty());
    }

    /** These settings with another halt height. */
    public ConsensusConfig haltingAt(Optional<Height> height) {
        return new ConsensusConfig(chain, delta, blockInterval, epochDuration, limits, height);
    }

    /** Whether the replica halts once a block of this height is final. */
    boolean hasReachedHalt(Height height) {
        return haltHeight.filter(halt -> !height.isBefore(halt)).isPresent();
    }

    /**
     * Whether a height is above the halt height. The next software version decides such blocks, perhaps by other rules.
     */
    boolean isAboveHalt(Height height) {
        return haltHeight.filter(height::isAfter).isPresent();
    }
}
