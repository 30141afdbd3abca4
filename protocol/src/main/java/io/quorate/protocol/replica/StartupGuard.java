package io.quorate.protocol.replica;

import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.gossip.StatusSchedule;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.SigningChange;
import io.quorate.protocol.types.SigningChange.Reason;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides when a validator may begin to sign after its start, and when it must stop.
 *
 * <p>A validator that signs two conflicting votes loses stake. The signing journal prevents that, but only if it holds
 * every vote of the key. It does not if the disk was lost or restored from a backup, or if a <i>doppelganger</i>,
 * another node with the same key, is running. A process cannot always tell that from its own disk. So it first asks the
 * other validators which of its votes they hold, and then watches for votes that it did not cast.
 *
 * <pre>
 *   AWAITING_GENESIS             only on a chain without blocks: until the time of its genesis
 *     |
 *   AWAITING_QUORUM              until those who have answered are a quorum with this validator; no time limit
 *     |
 *   AWAITING_BLOCKS              only if it is a quorum alone and its epoch is over: 10 or 70 s without a new block
 *     |
 *   AWAITING_REMAINING_ANSWERS   until all have answered, for at most 0, 2 or 10 s
 *     |
 *   DOPPELGANGER_CHECK           4 Delta and two views; at most 10 s, or 30 s if votes may be lost
 *     |
 *   SIGNING
 *
 *   SILENCED                     from any state, on proof of a doppelganger; only the operator ends it
 * </pre>
 *
 * <p>{@code doppelganger-check = false} skips both {@code AWAITING_BLOCKS} and {@code DOPPELGANGER_CHECK}. The latter
 * is also skipped on a new chain, and by a sole validator that has just waited for blocks. A validator with a remote
 * signer is never silenced, because the signer keeps its nodes from contradicting each other.
 *
 * <p>A Byzantine validator can withhold its answer and its votes, and the chain then needs this one. So neither prolongs
 * the start, unless this validator may have lost votes or is a quorum alone.
 *
 * <p>This class only decides. {@link KeyGuard} sends the queries, journals the votes in the answers, and starts and
 * stops the voting. Time is counted in the replica's ticks. See consensus.md, Before the first vote of a process, and
 * consensus.md, Another node with its key.
 */
final class StartupGuard {
    /** The wait in the usual cases. It is long enough for running peers to connect. */
    private static final int DEFAULT_WAIT_TICKS = 10 * Replica.TICKS_PER_SECOND;

    /** The wait for the remaining answers if the journal may be lost or old. */
    private static final int STRAGGLER_WAIT_TICKS = 2 * Replica.TICKS_PER_SECOND;

    /**
     * The longest doppelganger check if the journal is lost or old. The other validators may spend 10 s on their own
     * checks, and then need time to leave the view in which this validator may have signed.
     */
    private static final int LOST_JOURNAL_WAIT_TICKS = 30 * Replica.TICKS_PER_SECOND;

    /**
     * The wait for a next block if this validator cannot trust its own blocks. Validators that have joined since may
     * need a minute to dial it again.
     */
    private static final int STALE_EPOCH_WAIT_TICKS = 70 * Replica.TICKS_PER_SECOND;

    /** A doppelganger that runs votes in every view, so the check ends after this many whole views. */
    static final int DOPPELGANGER_VIEWS = 2;

    /** In this time a transaction reaches the leader, its proposal a doppelganger, and the vote comes back, with a Delta to spare. */
    private static final int LISTENING_DELTAS = 4;

    /** The query is repeated after this many periods of the status, because messages may be lost. */
    private static final int RETRY_PERIODS = 2;

    /** The assumed bound on the difference between this node's clock and a leader's. */
    static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

    private final HistoryAnswers answers = new HistoryAnswers();
    private final boolean doppelgangerCheck;
    private final boolean signsAtOnce;

    /** The state is never {@code NO_VALIDATOR}: a replica whose key is not in the set waits for a quorum. */
    private SigningState state;

    private Reason reason = Reason.STARTED;
    private Optional<SigningChange> reported = Optional.empty();

    /** The ticks since the guard began to ask, or since the doppelganger check began. */
    private int ticks;

    private final DiskAtStart disk = new DiskAtStart();
    private final ObservedViews observed = new ObservedViews();

    // For AWAITING_BLOCKS: the last final block, and the ticks since it became final.
    private Height head = Height.ZERO;
    private int ticksAtHead;

    // For AWAITING_REMAINING_ANSWERS: the tick at which that wait began.
    private Optional<Integer> quorumAt = Optional.empty();

    // The results of asking: see isTooNewForEarlierProcess and uncertainUpTo.
    private BlockTime answeredAt = BlockTime.EPOCH;
    private Round uncertainUpTo = Round.GENESIS;

    // For SIGNING: see isInDoubt.
    private Round doubtedUpTo = Round.GENESIS;

    /**
     * Creates the guard of one process.
     *
     * @param signsAtOnce whether the validator skips all waits and ignores unknown votes of its key, which only simulations do
     */
    StartupGuard(boolean doppelgangerCheck, boolean signsAtOnce) {
        this.doppelgangerCheck = doppelgangerCheck;
        this.signsAtOnce = signsAtOnce;
        this.state = signsAtOnce ? SigningState.SIGNING : SigningState.AWAITING_QUORUM;
    }

    // ---- events

    /** Records what the process has found on its disk. The replica calls this once, after it has read the journal. */
    void start(BlockTime now, ConsensusState consensus, boolean hasSigningHistory) {
        answers.begin(now);
        answeredAt = now;
        disk.start(now, consensus, hasSigningHistory);
        if (state == SigningState.AWAITING_QUORUM && isBeforeGenesis(consensus, now)) {
            state = SigningState.AWAITING_GENESIS;
        }
    }

    /** Records an answer to a query of this process, and whether it contained a vote that the journal lacked. */
    void onAnswer(HistoryAnswer answer, boolean hasNewVote) {
        disk.onAnswer(answer, hasNewVote);
        answers.add(answer);
    }

    /** Records that a remote signer holds votes of this validator's key. Its journal is then the one that counts. */
    void onSignerHasVotes() {
        disk.onSignerHasVotes();
    }

    /**
     * Records that a vote of this validator's key has arrived which the journal lacked. It may be an old vote or a
     * doppelganger's, so a doppelganger check that is under way begins again.
     */
    void onUnknownVote() {
        disk.onUnknownVote();
        if (state == SigningState.DOPPELGANGER_CHECK) {
            beginListening();
        }
    }

    /** Records that the journal may lack votes: it says so itself, or has just proved to lack one. */
    void onDoubt(ConsensusState consensus) {
        disk.onDoubt();
        doubtedUpTo = nextRound(consensus);
    }

    private void beginListening() {
        ticks = 0;
        observed.reset();
    }

    /** Stops the signing for good, because another node uses this validator's key. */
    void silence(Reason why) {
        moveTo(SigningState.SILENCED, why);
    }

    /**
     * Counts a tick, and returns whether the query should be sent now.
     *
     * @param catchingUp whether the replica is behind. The views that it passes then are old, and show no doppelganger
     */
    boolean onTick(ConsensusState consensus, BlockTime now, boolean catchingUp, Duration delta) {
        ticks++;
        disk.onTick(consensus, now);
        ticksAtHead = consensus.head().height().equals(head) ? ticksAtHead + 1 : 0;
        head = consensus.head().height();
        if (state == SigningState.DOPPELGANGER_CHECK && !catchingUp) {
            observed.onTick(consensus.round(), ticks <= 1);
        }
        boolean due = isAsking()
                && (answers.hasUnfinished() || ticks % (RETRY_PERIODS * StatusSchedule.periodTicks(delta)) == 0);
        if (due) {
            answers.nextAttempt();
        }
        return due;
    }

    // ---- states

    /** Leaves every state whose wait is over. Returns true if the validator has begun to sign in this call. */
    boolean advance(ConsensusState consensus, BlockTime now) {
        boolean wasSigning = isSigning();
        if (state == SigningState.AWAITING_GENESIS && !isBeforeGenesis(consensus, now)) {
            moveTo(SigningState.AWAITING_QUORUM, Reason.GENESIS_TIME);
        }
        if (isAsking()) {
            ask(consensus, now);
        }
        if (state == SigningState.DOPPELGANGER_CHECK && hasListenedEnough(consensus)) {
            moveTo(SigningState.SIGNING, Reason.NO_DOPPELGANGER);
        }
        boolean begins = isSigning() && !wasSigning;
        if (begins) {
            doubtedUpTo = takesPrecautions(consensus) ? nextRound(consensus) : Round.GENESIS;
        }
        return begins;
    }

    /**
     * Enters the first of the three asking states whose condition holds. The replica follows the chain meanwhile, so the
     * validator set can change, and an earlier state can return. See consensus.md, Before the first vote of a process.
     */
    private void ask(ConsensusState consensus, BlockTime now) {
        if (consensus.self().isEmpty() || !hasQuorumOfAnswers(consensus)) {
            // There is no time limit: without a quorum nothing can become final, so signing would gain nothing.
            quorumAt = Optional.empty();
            moveTo(SigningState.AWAITING_QUORUM, Reason.QUORUM_LOST);
            return;
        }
        if (mayHaveLaterSet(consensus, now) && ticksAtHead < blocksTicks(consensus)) {
            // A quorum alone needs nobody's answer, so only blocks can tell it that its disk is old. A founder that has
            // lost its disk starts from genesis, finds itself alone in the set, and would finalize a second history.
            moveTo(SigningState.AWAITING_BLOCKS, Reason.EPOCH_OVERDUE);
            return;
        }
        Reason afterBlocks = mayHaveLaterSet(consensus, now) ? Reason.NO_NEWER_BLOCK : Reason.EPOCH_CURRENT;
        Reason afterQuorum = isQuorumAlone(consensus) ? Reason.QUORUM_ALONE : Reason.QUORUM_ANSWERED;
        moveTo(
                SigningState.AWAITING_REMAINING_ANSWERS,
                state == SigningState.AWAITING_BLOCKS ? afterBlocks : afterQuorum);
        int since = quorumAt.orElse(ticks);
        quorumAt = Optional.of(since);
        if (haveAllAnswered(consensus)) {
            finishAsking(consensus, now, Reason.NO_ANSWER_MISSING);
        } else if (ticks - since >= remainingAnswersTicks(consensus)) {
            finishAsking(consensus, now, Reason.ANSWERS_SUFFICE);
        }
    }

    private void finishAsking(ConsensusState consensus, BlockTime now, Reason why) {
        // On a new chain all validators start together. Nobody has voted yet, and if all of them listened for a
        // doppelganger, there would be no views to listen to.
        boolean isNewChain = disk.isOfNewChain();
        if (takesPrecautions(consensus) && !isQuorumAlone(consensus) && !haveAllAnswered(consensus)) {
            // A lost vote may still be unknown.
            uncertainUpTo = nextRound(consensus);
        }
        answeredAt = now;
        observed.beginIn(consensus.round());
        beginListening();
        // A sole validator that has waited for blocks has listened for as long as the check would take.
        boolean hasListened = mayHaveLaterSet(consensus, now) && disk.trustsItsBlocks(consensus);
        moveTo(
                doppelgangerCheck && !isNewChain && !hasListened
                        ? SigningState.DOPPELGANGER_CHECK
                        : SigningState.SIGNING,
                why);
    }

    /**
     * The check needs two views without an unknown vote of this validator's key. If the views stand still instead, the
     * others need this validator or have nothing to do, and a doppelganger would have made itself heard. That does not
     * suffice if a lost vote may still arrive, or for a quorum alone, which may not have any peer yet.
     */
    private boolean hasListenedEnough(ConsensusState consensus) {
        int least = listeningTicks(consensus);
        return ticks >= doppelgangerTicks(consensus)
                || (ticks >= least && observed.count() >= DOPPELGANGER_VIEWS)
                || (observed.ticksInRound() >= least && !disk.mayHaveLostVotes(consensus) && !isQuorumAlone(consensus));
    }

    private void moveTo(SigningState next, Reason why) {
        if (state != next) {
            state = next;
            reason = why;
        }
    }

    // ---- conditions and time limits

    private boolean takesPrecautions(ConsensusState consensus) {
        return !disk.isOfNewChain() && disk.mayHaveLostVotes(consensus);
    }

    /** Returns the last round that a lost vote can be of: the earlier process may have been one view ahead of the others. */
    private static Round nextRound(ConsensusState consensus) {
        return new Round(consensus.round().epoch(), consensus.round().view().next());
    }

    /** Once other validators have finalized a block, waiting would only harm the chain. */
    private static boolean isBeforeGenesis(ConsensusState consensus, BlockTime now) {
        return consensus.head().height().equals(Height.ZERO)
                && consensus.head().header().time().isAfter(now);
    }

    private boolean hasQuorumOfAnswers(ConsensusState consensus) {
        return consensus
                .self()
                .map(answers.counted(consensus)::with)
                .filter(consensus.epoch().set()::isQuorum)
                .isPresent();
    }

    private boolean haveAllAnswered(ConsensusState consensus) {
        return answers.counted(consensus).count() == consensus.epoch().set().size() - 1;
    }

    static boolean isQuorumAlone(ConsensusState consensus) {
        ValidatorSet set = consensus.epoch().set();
        return consensus
                .self()
                .map(Signers.none(set.size())::with)
                .filter(set::isQuorum)
                .isPresent();
    }

    /** Returns whether this validator could finalize alone in an epoch that the chain may have left long ago. */
    private boolean mayHaveLaterSet(ConsensusState consensus, BlockTime now) {
        return doppelgangerCheck && consensus.endsEpoch(now) && isQuorumAlone(consensus);
    }

    private int blocksTicks(ConsensusState consensus) {
        return disk.trustsItsBlocks(consensus) ? DEFAULT_WAIT_TICKS : STALE_EPOCH_WAIT_TICKS;
    }

    /** A lost vote may have reached only a validator that has not answered. But that one may be down. */
    private int remainingAnswersTicks(ConsensusState consensus) {
        if (isQuorumAlone(consensus)) {
            // This validator had its quorum at once, so the others have not even had time to connect.
            return DEFAULT_WAIT_TICKS;
        }
        return disk.mayHaveLostVotes(consensus) ? STRAGGLER_WAIT_TICKS : 0;
    }

    /** Returns the ticks that cover 4 Delta. The first of them may come at once. */
    private static int listeningTicks(ConsensusState consensus) {
        long millis = LISTENING_DELTAS * consensus.parameters().delta().toMillis();
        return (int) -Math.floorDiv(-millis, Replica.TICK.toMillis()) + 1;
    }

    /**
     * Returns the time limit of the doppelganger check. A lost vote may have reached only a peer that was not asked. If
     * those who have answered are a quorum without this validator, it gives them the time to leave that vote's view.
     */
    private int doppelgangerTicks(ConsensusState consensus) {
        boolean leavesViewToOthers =
                disk.mayHaveLostVotes(consensus) && consensus.epoch().set().isQuorum(answers.counted(consensus));
        return Math.max(listeningTicks(consensus), leavesViewToOthers ? LOST_JOURNAL_WAIT_TICKS : DEFAULT_WAIT_TICKS);
    }

    // ---- queries

    SigningState state() {
        return state;
    }

    boolean isSigning() {
        return state == SigningState.SIGNING;
    }

    /** Returns whether the doppelganger check waits for further views. */
    boolean awaitsViews() {
        return state == SigningState.DOPPELGANGER_CHECK && observed.count() < DOPPELGANGER_VIEWS;
    }

    /** Returns whether the validator is in one of the states in which it asks for its earlier votes. */
    boolean isAsking() {
        return switch (state) {
            case AWAITING_QUORUM, AWAITING_BLOCKS, AWAITING_REMAINING_ANSWERS -> true;
            case AWAITING_GENESIS, DOPPELGANGER_CHECK, SIGNING, SILENCED, NO_VALIDATOR -> false;
        };
    }

    HistoryAnswers answers() {
        return answers;
    }

    /** Returns the state with its reason and time limit, if any of this has changed since the last call. */
    Optional<SigningChange> takeChange(ConsensusState consensus) {
        Optional<Integer> limit = switch (state) {
            case AWAITING_BLOCKS -> Optional.of(blocksTicks(consensus));
            case AWAITING_REMAINING_ANSWERS -> Optional.of(remainingAnswersTicks(consensus));
            case DOPPELGANGER_CHECK -> Optional.of(doppelgangerTicks(consensus));
            case AWAITING_GENESIS, AWAITING_QUORUM, SIGNING, SILENCED, NO_VALIDATOR -> Optional.empty();
        };
        boolean waitsInDoubt = (isAsking() || state == SigningState.DOPPELGANGER_CHECK) && takesPrecautions(consensus);
        Optional<SigningChange> current =
                Optional.of(new SigningChange(state, reason, limit.map(Replica.TICK::multipliedBy), waitsInDoubt));
        if (current.equals(reported)) {
            return Optional.empty();
        }
        reported = current;
        return current;
    }

    /**
     * Returns the last round in which a lost journal may have held a vote that no answer has reported. Up to this round
     * the validator neither proposes nor votes to finalize.
     */
    Round uncertainUpTo() {
        return uncertainUpTo;
    }

    /** Returns whether a validator that signs could still contradict a lost vote, whose round would then not be final. */
    boolean isInDoubt(ConsensusState consensus) {
        return doubtedUpTo.isAfter(consensus.finalized());
    }

    /**
     * Returns whether a block is so new that no earlier process of this node can have voted for it. An unknown vote for
     * such a block proves a doppelganger. The margin counts from the end of asking, because the clock may still be
     * wrong when a machine has just booted.
     */
    boolean isTooNewForEarlierProcess(BlockTime block) {
        return !signsAtOnce && block.isAfter(answeredAt.plus(MAX_CLOCK_SKEW));
    }

    /**
     * Returns whether this process should answer a query that is signed with its own key. The answer silences the
     * process that asked. Only the older of two processes answers, so that the running validator continues and the copy
     * stops. A process that is silenced itself does not answer.
     */
    boolean mustSilence(HistoryQuery other) {
        return state != SigningState.SILENCED
                && !answers.started().isAfter(other.started())
                && !answers.hasAsked(other);
    }
}
