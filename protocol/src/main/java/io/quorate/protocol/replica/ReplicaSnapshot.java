package io.quorate.protocol.replica;

import io.quorate.protocol.fetch.MissingBlock;
import io.quorate.protocol.mempool.Backlog;
import io.quorate.protocol.mempool.DivergenceIsolation.Isolated;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Phase;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ViewHoldings;
import io.quorate.protocol.types.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The state of a replica after a step. Its thread publishes it for all others.
 *
 * @param self its index in the current set, if it is a member
 * @param round its current round
 * @param leader the leader of that round
 * @param phase what the replica does in that round
 * @param epoch the current epoch, with its validator set
 * @param head header of the highest finalized block
 * @param headId the id of that block
 * @param finalizedRound round of the highest finalization
 * @param views what it holds of each view above that finalization, votes included, lowest first
 * @param pendingTransactions number of transactions in the mempool
 * @param pendingBytes size of these transactions, in bytes
 * @param backlog the pending transactions by source
 * @param starvedFor for how long some of them have been overdue (consensus.md, Fallback); zero if none is
 * @param isolated those whose transactions it leaves out of its proposals
 * @param evidence evidence that is not on chain yet, oldest first
 * @param waitingFor what the current view waits for
 * @param signing whether the replica signs votes, and if not, why
 * @param viewTimer the timeout of the current view
 * @param roundTrip the time in which a quorum votes for an empty block of this validator, once that is measured
 * @param syncTarget the height that it is catching up to, if it is behind
 * @param credibleTarget that height, if so many validators report it that one of them is honest
 * @param lag why clients should not wait for its next blocks, if so
 * @param validatorsBehind the connected validators that have lacked a final block for seconds, by their own word
 * @param missingBlocks the blocks that it is asking its peers for
 * @param rules the parameters of the current epoch, and the upgrade that this node lacks for it
 * @param haltHeight the height at which the operator lets the replica halt
 */
public record ReplicaSnapshot(
        Optional<ValidatorIndex> self,
        Round round,
        ValidatorIndex leader,
        Phase phase,
        EpochStart epoch,
        BlockHeader head,
        BlockId headId,
        Round finalizedRound,
        List<ViewHoldings> views,
        int pendingTransactions,
        long pendingBytes,
        Backlog backlog,
        Duration starvedFor,
        List<Isolated> isolated,
        List<Evidence> evidence,
        Waiting waitingFor,
        SigningState signing,
        Duration viewTimer,
        Optional<Duration> roundTrip,
        Optional<Long> syncTarget,
        Optional<Long> credibleTarget,
        Lag lag,
        List<ValidatorIndex> validatorsBehind,
        List<MissingBlock> missingBlocks,
        EpochRules rules,
        Optional<Height> haltHeight) {
    /** The maximum length of {@link #views}. */
    static final int MAX_VIEWS = 16;

    public ReplicaSnapshot {
        views = List.copyOf(views);
        isolated = List.copyOf(isolated);
        evidence = List.copyOf(evidence);
        validatorsBehind = List.copyOf(validatorsBehind);
        missingBlocks = List.copyOf(missingBlocks);
    }

    /** The block time from which a block is the last one of the current epoch. */
    public BlockTime epochEnd() {
        return epoch.time().plus(rules.parameters().epochDuration());
    }
}
