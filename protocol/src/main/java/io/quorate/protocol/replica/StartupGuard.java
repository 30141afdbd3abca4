package io.quorate.protocol.replica;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides when a validator may sign after its start, and when it must stop: see consensus.md, Before the first vote of
 * a process, and Another node with its key. It counts in ticks of 250 ms, and sees only what the replica tells it.
 */
final class StartupGuard {
    /** How long a validator that is a quorum by itself waits for answers, and how long any validator listens: 10 s. */
    private static final int DEFAULT_WAIT_TICKS = 40;

    /**
     * How long a validator whose journal may be lost or outdated waits for further answers after it has a quorum: 2 s.
     * Only a validator that has not answered yet may know one of its votes.
     */
    private static final int STRAGGLER_WAIT_TICKS = 8;

    /**
     * How long a validator whose journal is lost or old listens, if the others can go on without it: 30 s. They may listen
     * for 10 s themselves, and must then leave the view in which it may have signed.
     */
    private static final int LOST_JOURNAL_WAIT_TICKS = 120;

    /**
     * How long a validator that is a quorum alone waits for a next block, if its epoch is over by the clock: 70 s. Others
     * may have joined since, and may take a while to reach it.
     */
    private static final int STALE_EPOCH_WAIT_TICKS = 280;

    /** Number of views for which it listens for another node with its key. */
    private static final int DOPPELGANGER_VIEWS = 2;

    /** Ticks after which it asks again, since messages may be lost. */
    private static final int RETRY_TICKS = 4;

    /**
     * Allowed difference of clocks. A vote for a block newer than the start plus this cannot be of an earlier process.
     */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

    private final Map<PublicKey, AnswerProgress> answers = new TreeMap<>();
    private SigningState state = SigningState.ASKING;
    private BlockTime started = BlockTime.EPOCH;
    private BlockTime answeredAt = BlockTime.EPOCH;
    private Height headAtStart = Height.ZERO;
    private Round finalizedAtStart = Round.GENESIS;
    private int attempt;
    private int ticks;
    private Height head = Height.ZERO;
    private int ticksAtHead;
    private Optional<Integer> quorumAt = Optional.empty();
    /** Whether the journal held anything at the start. */
    private boolean hasSigningHistory;
    /** Whether another validator knew a vote that the journal lacked. */
    private boolean journalIncomplete;
    /** Whether others were ahead when this process started, so that the journal may be an old copy. */
    private boolean isBehind;

    private boolean doppelgangerCheck;
    private int viewsObserved;
    private Round lastRound = Round.GENESIS;
    private Round uncertainUpTo = Round.GENESIS;
    private Optional<Epoch> silencedIn = Optional.empty();

    /** What one validator has answered so far. */
    private record AnswerProgress(boolean complete, Round upTo, Round finalized) {}

    /**
     * Creates the guard of one process.
     *
     * @param check whether it listens for another node with its key before it signs
     * @param resumed whether it signs at once
     */
    StartupGuard(boolean check, boolean resumed) {
        this.doppelgangerCheck = check;
        if (resumed) {
            state = SigningState.SIGNING;
        }
    }

    /** Called at the start if the journal says that another node signed with this key in an epoch. */
    void restoreSilence(Epoch epoch) {
        silencedIn = Optional.of(epoch);
        state = SigningState.SILENCED;
    }

    /** Called when the process starts; {@code hasSigningHistory} says whether the journal held any votes. */
    void start(BlockTime now, ConsensusState consensus, boolean hasSigningHistory) {
        started = now;
        answeredAt = now;
        headAtStart = consensus.head().height();
        finalizedAtStart = consensus.finalized();
        this.hasSigningHistory = hasSigningHistory;
    }

    SigningState state() {
        return state;
    }

    boolean isSigning() {
        return state == SigningState.SIGNING;
    }

    /** The last round in which a lost journal may have held votes that only a validator without an answer knows. */
    Round uncertainUpTo() {
        return uncertainUpTo;
    }

    /**
     * Whether a block with this time was created after any earlier process with this key had ended. The margin counts
     * from the time when the others had answered, since the clock may be wrong at the start itself.
     */
    boolean isTooNewForEarlierProcess(BlockTime block) {
        return block.isAfter(answeredAt.plus(MAX_CLOCK_SKEW));
    }

    /** The next query to send. */
    HistoryQuery query(PublicKey own) {
        List<Round> unfinished = answers.values().stream()
                .filter(one -> !one.complete())
                .map(AnswerProgress::upTo)
                .distinct()
                .sorted()
                .toList();
        // Queries alternate: one asks for all votes, the others continue each incomplete answer. So a malicious
        // validator whose answers never end does not block the rest.
        int turn = attempt % (unfinished.size() + 1);
        Round above = turn == 0 ? Round.GENESIS : unfinished.get(turn - 1);
        return new HistoryQuery(own, started, attempt, above);
    }

    /** Whether a validator has answered completely. */
    boolean hasAnswered(PublicKey validator) {
        AnswerProgress one = answers.get(validator);
        return one != null && one.complete();
    }

    /**
     * Whether another process with the same key, which asks, should be silenced by this one: it did not start earlier.
     * A process that is silenced itself silences nobody.
     */
    boolean mustSilence(HistoryQuery other) {
        return state != SigningState.SILENCED && !started.isAfter(other.started()) && !hasAsked(other);
    }

    /** Whether an answer is to a query of this process. */
    boolean hasAsked(HistoryQuery query) {
        return query.started().equals(started) && query.attempt() <= attempt;
    }

    /**
     * A validator answered a query of this process; {@code hasNewVote} says whether the journal lacked one of its
     * votes.
     */
    void onAnswer(HistoryAnswer answer, boolean hasNewVote) {
        journalIncomplete |= hasNewVote;
        isBehind |= answer.finalized().isAfter(finalizedAtStart);
        AnswerProgress before =
                answers.getOrDefault(answer.responder(), new AnswerProgress(false, Round.GENESIS, Round.GENESIS));
        boolean advances = answer.complete() || answer.upTo().isAfter(before.upTo());
        if (!before.complete() && advances && !answer.query().above().isAfter(before.upTo())) {
            answers.put(answer.responder(), new AnswerProgress(answer.complete(), answer.upTo(), answer.finalized()));
        }
    }

    /** Another node signs with this key. */
    void silence(Epoch epoch) {
        silencedIn = Optional.of(epoch);
        state = SigningState.SILENCED;
    }

    /** Called for a vote of the own key that the journal lacked. If the guard is listening, it starts anew. */
    void onUnknownVote() {
        journalIncomplete = true;
        if (state == SigningState.LISTENING) {
            ticks = 0;
            viewsObserved = 0;
        }
    }

    /** Called each tick; returns whether to send the query now. */
    boolean onTick(ConsensusState consensus, BlockTime now, boolean behind) {
        Round round = consensus.round();
        if (silencedIn.filter(round.epoch()::isAfter).isPresent()) {
            // A new epoch begins: start again as after a restart, and always listen first.
            silencedIn = Optional.empty();
            state = SigningState.ASKING;
            started = now;
            answers.clear();
            doppelgangerCheck = true;
            quorumAt = Optional.empty();
            ticks = 0;
        }
        ticks++;
        ticksAtHead = consensus.head().height().equals(head) ? ticksAtHead + 1 : 0;
        head = consensus.head().height();
        if (state == SigningState.LISTENING && !behind) {
            // The first round does not count, since it began before the guard was listening.
            viewsObserved += ticks > 1 && !round.equals(lastRound) ? 1 : 0;
            lastRound = round;
        }
        if (state != SigningState.ASKING) {
            return false;
        }
        boolean unfinished = answers.values().stream().anyMatch(one -> !one.complete());
        if (!unfinished && ticks % RETRY_TICKS != 0) {
            return false;
        }
        attempt++;
        return true;
    }

    /** Checks whether the validator may sign now; true once, when it begins to. */
    boolean tryBegin(ConsensusState consensus, BlockTime now) {
        if (state == SigningState.ASKING && hasEnoughAnswers(consensus, now)) {
            // On a new chain all validators start together, so there is nobody to listen to.
            boolean isNew = headAtStart.number() == 0 && !hasSigningHistory && !journalIncomplete && !isBehind;
            if (!isNew
                    && (!hasSigningHistory || journalIncomplete)
                    && !isQuorumAlone(consensus)
                    && !haveAllAnswered(consensus)) {
                // The earlier process may have been one view ahead of the others.
                uncertainUpTo = new Round(
                        consensus.round().epoch(), consensus.round().view().next());
            }
            answeredAt = now;
            boolean hasListened = mayHaveLaterSet(consensus, now) && trustsItsBlocks(consensus);
            state = doppelgangerCheck && !isNew && !hasListened ? SigningState.LISTENING : SigningState.SIGNING;
            ticks = 0;
            viewsObserved = 0;
        } else if (state == SigningState.LISTENING
                && (viewsObserved >= DOPPELGANGER_VIEWS || ticks >= listeningTicks(consensus))) {
            state = SigningState.SIGNING;
        } else {
            return false;
        }
        return isSigning();
    }

    /** Whether more blocks have become final since the start than the votes of an earlier process explain. */
    private boolean hasCaughtUpBlocks(ConsensusState consensus) {
        return consensus.head().height().number() - headAtStart.number() > DOPPELGANGER_VIEWS;
    }

    /** A genesis validator that has lost its disk is alone in the set of genesis, and would fork the chain. */
    private boolean mayHaveLaterSet(ConsensusState consensus, BlockTime now) {
        return doppelgangerCheck && consensus.endsEpoch(now) && isQuorumAlone(consensus);
    }

    /** The only validator believes its own disk until blocks come from others. It waits no longer than it would listen. */
    private boolean trustsItsBlocks(ConsensusState consensus) {
        return consensus.epoch().set().size() == 1 && hasSigningHistory && !hasCaughtUpBlocks(consensus);
    }

    private static boolean isQuorumAlone(ConsensusState consensus) {
        ValidatorSet set = consensus.epoch().set();
        return consensus
                .self()
                .map(Signers.none(set.size())::with)
                .filter(set::isQuorum)
                .isPresent();
    }

    private boolean haveAllAnswered(ConsensusState consensus) {
        return answered(consensus).count() == consensus.epoch().set().size() - 1;
    }

    /**
     * A vote that the journal has lost may have reached only an untrusted peer, which is not asked and can prove it
     * later.
     */
    private int listeningTicks(ConsensusState consensus) {
        boolean journalLost = !hasSigningHistory || journalIncomplete || hasCaughtUpBlocks(consensus);
        return journalLost && consensus.epoch().set().isQuorum(answered(consensus))
                ? LOST_JOURNAL_WAIT_TICKS
                : DEFAULT_WAIT_TICKS;
    }

    /** The other validators whose answers count. */
    private Signers answered(ConsensusState consensus) {
        ValidatorSet set = consensus.epoch().set();
        Signers answered = Signers.none(set.size());
        for (ValidatorIndex index : set.indexes()) {
            AnswerProgress one = answers.get(set.get(index).key());
            // The answer lacks votes up to the responder's finality, so it counts only once that round is final here,
            // too.
            if (one != null && one.complete() && !one.finalized().isAfter(consensus.finalized())) {
                answered = answered.with(index);
            }
        }
        return answered;
    }

    private boolean hasEnoughAnswers(ConsensusState consensus, BlockTime now) {
        // consensus.md, Before the first vote of a process
        ValidatorSet set = consensus.epoch().set();
        Optional<ValidatorIndex> self = consensus.self();
        if (self.isEmpty()) {
            return false;
        }
        if (!set.isQuorum(answered(consensus).with(self.get()))) {
            quorumAt = Optional.empty();
            return false;
        }
        if (mayHaveLaterSet(consensus, now)
                && ticksAtHead < (trustsItsBlocks(consensus) ? DEFAULT_WAIT_TICKS : STALE_EPOCH_WAIT_TICKS)) {
            return false;
        }
        int since = quorumAt.orElse(ticks);
        quorumAt = Optional.of(since);
        int wait = isQuorumAlone(consensus)
                ? DEFAULT_WAIT_TICKS
                : !hasSigningHistory || journalIncomplete || isBehind ? STRAGGLER_WAIT_TICKS : 0;
        return haveAllAnswered(consensus) || ticks - since >= wait;
    }
}
