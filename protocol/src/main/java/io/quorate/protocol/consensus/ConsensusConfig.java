package io.quorate.protocol.consensus;

import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The settings of consensus that hold for all epochs. Those of one epoch are its {@link EpochRules}.
 *
 * @param haltHeight no block above this height is notarized
 * @param opening the transactions with which this replica begins block 1, if it proposes that at some time
 */
public record ConsensusConfig(
        ChainId chain,
        Optional<Height> haltHeight,
        BlockMemory blockMemory,
        Function<BlockTime, List<Transaction>> opening) {
    /** Votes and proposals are accepted for views at most this far from the current one. */
    public static final int WINDOW = 64;

    /** A leader proposes an empty block if this many blocks, its parent included, are not final. */
    public static final int MAX_UNFINALIZED = 64;

    /** A validator delays its vote for a block whose time is further ahead of its clock than this. */
    public static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(2);

    /** The view timer grows beyond this only if epochs are long enough to outlast such views. See consensus.md, Timers. */
    public static final Duration USUAL_TIMER_LIMIT = Duration.ofSeconds(30);

    /** A leader may count as silent once it has not voted in this many views. See consensus.md, Silent leaders. */
    public static final int SKIP_AFTER_VIEWS = 10;

    /** Returns whether the replica halts once a block of this height is final. */
    boolean hasReachedHalt(Height height) {
        return haltHeight.filter(halt -> !height.isBefore(halt)).isPresent();
    }

    /**
     * Returns whether a height is above the halt height. The next version of the software decides such blocks, perhaps
     * by other rules.
     */
    boolean isAboveHalt(Height height) {
        return haltHeight.filter(height::isAfter).isPresent();
    }
}
