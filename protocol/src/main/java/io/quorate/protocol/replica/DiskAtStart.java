package io.quorate.protocol.replica;

import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.Round;

/**
 * What a process found on its disk, and what it has learned about that since. The {@link StartupGuard} waits longer if the
 * disk may be lost or old.
 */
final class DiskAtStart {
    private Height headAtStart = Height.ZERO;
    private Round finalizedAtStart = Round.GENESIS;
    private boolean journalWasEmpty;
    private boolean journalIsInDoubt;
    private boolean signerHasVotes;
    private boolean journalLackedVote;
    private boolean othersWereAhead;

    // The latest time at which the process may have started. Each tick corrects it, because the clock may still be
    // wrong when a machine has just booted.
    private long startMillis;
    private long uptimeMillis;

    void start(BlockTime now, ConsensusState consensus, boolean hasSigningHistory) {
        startMillis = now.millis();
        headAtStart = consensus.head().height();
        finalizedAtStart = consensus.finalized();
        journalWasEmpty = !hasSigningHistory;
    }

    void onAnswer(HistoryAnswer answer, boolean hasNewVote) {
        journalLackedVote |= hasNewVote;
        othersWereAhead |= answer.finalized().isAfter(finalizedAtStart);
    }

    void onSignerHasVotes() {
        signerHasVotes = true;
    }

    void onDoubt() {
        journalIsInDoubt = true;
    }

    void onUnknownVote() {
        journalLackedVote = true;
    }

    void onTick(ConsensusState consensus, BlockTime now) {
        uptimeMillis += Replica.TICK.toMillis();
        BlockTime latest = BlockTime.max(now, consensus.head().header().time());
        startMillis = Math.max(startMillis, latest.millis() - uptimeMillis);
    }

    /** Returns whether neither this disk nor any answer shows that the chain has ever run. */
    boolean isOfNewChain() {
        return headAtStart.equals(Height.ZERO) && journalWasEmpty && !journalLackedVote && !othersWereAhead;
    }

    /**
     * Returns whether the key may have cast votes that no journal holds. Missed blocks are no sign of that, because every
     * restart misses some. An earlier process cannot have voted in an epoch that began after this one, as that of a new key.
     */
    boolean mayHaveLostVotes(ConsensusState consensus) {
        boolean isOlderThanEpoch =
                consensus.epoch().time().millis() > startMillis + StartupGuard.MAX_CLOCK_SKEW.toMillis();
        boolean mayBeIncomplete = journalIsInDoubt || (journalWasEmpty && !signerHasVotes);
        return journalLackedVote || (mayBeIncomplete && !isOlderThanEpoch);
    }

    /**
     * Returns whether this is the only validator, and nothing suggests that its disk is old. Such a chain stands still
     * while its node is down, so an overdue epoch is normal after a restart.
     */
    boolean trustsItsBlocks(ConsensusState consensus) {
        // The votes of the earlier process explain a few new blocks.
        long newBlocks = consensus.head().height().number() - headAtStart.number();
        return consensus.epoch().set().size() == 1
                && !journalWasEmpty
                && !journalIsInDoubt
                && newBlocks <= StartupGuard.DOPPELGANGER_VIEWS;
    }
}
