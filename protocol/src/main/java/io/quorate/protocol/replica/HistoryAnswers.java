package io.quorate.protocol.replica;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The queries with which a starting validator asks the others for its earlier votes, and how far each of them has
 * answered. A long history takes several answers, each of which continues the previous one. See consensus.md, Before
 * the first vote of a process.
 */
final class HistoryAnswers {
    private final Map<PublicKey, AnswerProgress> byResponder = new TreeMap<>();

    /** Every query carries this time, so that an answer to an earlier process cannot be replayed to this one. */
    private BlockTime started = BlockTime.EPOCH;

    private int attempt;

    /** The result of {@link #counted}, which is needed after each answer, and so is not computed anew for each. */
    private Optional<Count> count = Optional.empty();

    private record Count(ValidatorSet set, Round finalized, Signers validators) {}

    /**
     * What one validator has answered so far.
     *
     * @param upTo the round up to which it has reported all votes that it holds
     * @param finalized its last final round, up to which it no longer holds votes
     */
    private record AnswerProgress(boolean complete, Round upTo, Round finalized) {}

    /** Forgets all answers, and binds the following queries to the given time. */
    void begin(BlockTime now) {
        started = now;
        byResponder.clear();
        count = Optional.empty();
    }

    /** Returns the time at which this validator began to ask. */
    BlockTime started() {
        return started;
    }

    /** Makes the next query differ from the previous ones. Peers forward each query only once. */
    void nextAttempt() {
        attempt++;
    }

    /** Returns the query to send now. */
    HistoryQuery query(PublicKey own) {
        List<Round> unfinished = byResponder.values().stream()
                .filter(one -> !one.complete())
                .map(AnswerProgress::upTo)
                .distinct()
                .sorted()
                .toList();
        // The attempts take turns: one asks for all votes, and each of the others continues an incomplete answer. A
        // Byzantine validator whose answers never end therefore cannot keep the others from finishing theirs.
        int turn = attempt % (unfinished.size() + 1);
        Round above = turn == 0 ? Round.GENESIS : unfinished.get(turn - 1);
        return new HistoryQuery(own, started, attempt, above);
    }

    /** Returns whether this process has sent a query. */
    boolean hasAsked(HistoryQuery query) {
        return query.started().equals(started) && query.attempt() <= attempt;
    }

    /** Records an answer, unless it adds nothing or would leave a gap after its sender's previous answers. */
    void add(HistoryAnswer answer) {
        AnswerProgress before =
                byResponder.getOrDefault(answer.responder(), new AnswerProgress(false, Round.GENESIS, Round.GENESIS));
        boolean advances = answer.complete() || answer.upTo().isAfter(before.upTo());
        if (!before.complete() && advances && !answer.query().above().isAfter(before.upTo())) {
            byResponder.put(
                    answer.responder(), new AnswerProgress(answer.complete(), answer.upTo(), answer.finalized()));
            count = count.map(known -> with(known, answer.responder()));
        }
    }

    private Count with(Count known, PublicKey responder) {
        AnswerProgress one = byResponder.get(responder);
        // An answer omits the votes up to its sender's last final round. It counts only when that round is final
        // here too, because this validator then signs nothing in the rounds that were omitted.
        if (one == null || !one.complete() || one.finalized().isAfter(known.finalized())) {
            return known;
        }
        return known.set()
                .indexOf(responder)
                .map(index -> new Count(
                        known.set(), known.finalized(), known.validators().with(index)))
                .orElse(known);
    }

    /** Returns whether a validator has answered completely. */
    boolean hasAnswered(PublicKey validator) {
        AnswerProgress one = byResponder.get(validator);
        return one != null && one.complete();
    }

    /** Returns whether some validator has more votes to report than fitted into its answer. */
    boolean hasUnfinished() {
        return byResponder.values().stream().anyMatch(one -> !one.complete());
    }

    /** Returns the validators of the current set whose answers count. */
    Signers counted(ConsensusState consensus) {
        ValidatorSet set = consensus.epoch().set();
        Optional<Count> known =
                count.filter(one -> one.set().equals(set) && one.finalized().equals(consensus.finalized()));
        if (known.isPresent()) {
            return known.get().validators();
        }
        Count fresh = new Count(set, consensus.finalized(), Signers.none(set.size()));
        for (PublicKey responder : byResponder.keySet()) {
            fresh = with(fresh, responder);
        }
        count = Optional.of(fresh);
        return fresh.validators();
    }
}
