package io.quorate.ledger.decisions;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.chain.state.Space;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Deletes the votes of pruned decisions. Pruning puts a decision into a queue, and each block deletes a bounded number
 * of entries from the front, since deleting all at once could make a block too expensive. Queries hide the votes as
 * soon as the decision is pruned.
 */
public final class Prunings {
    /** Listed instances per part. They are cheaper than votes, because they have no leaf in the Merkle tree. */
    private static final int ELECTORS_PER_PART = 16;

    private static final StateKey BOUNDS = Space.PRUNING_BOUNDS.key();

    private Prunings() {}

    /** Called for dropped entries, to release their charges. */
    public interface Released {
        /**
         * A vote of an open ballot was dropped.
         *
         * @param result whether its value stays in the state as the result
         */
        void vote(Ballot ballot, boolean result);

        /**
         * A vote of a secret ballot was dropped.
         *
         * @param result whether its value stays in the state as the result
         */
        void sealedBallot(SealedBallot ballot, boolean result);

        /** The list of a decision's electors was dropped. */
        void electors(Decision decision, List<Elector> electors);
    }

    /** Marks a closed decision as pruned and queues its votes for deletion. */
    public static Decision prune(Overlay overlay, Decision decision) {
        Decision pruned = decision.withoutVotes();
        Decisions.store(overlay, pruned);
        Bounds bounds = Bounds.of(overlay);
        overlay.put(keyOf(bounds.next), RecordWriter.utf8(decision.topic()));
        new Bounds(bounds.first, bounds.next + 1, bounds.dropped).store(overlay);
        return pruned;
    }

    /**
     * Drops the next parts. A part is a vote or a group of listed instances.
     *
     * @return whether parts remain
     */
    public static boolean advance(Overlay overlay, int maxParts, Released released) {
        Bounds bounds = Bounds.of(overlay);
        long first = bounds.first;
        int dropped = bounds.dropped;
        int budget = maxParts;
        while (first < bounds.next && budget > 0) {
            Decision decision = decisionAt(overlay, first);
            int parts = partsOf(decision);
            int until = Math.min(parts, dropped + budget);
            drop(overlay, decision, dropped, until, released);
            // A decision without votes counts as one part.
            budget -= Math.max(1, until - dropped);
            dropped = until;
            if (dropped == parts) {
                overlay.delete(keyOf(first++));
                dropped = 0;
            }
        }
        if (budget < maxParts) {
            new Bounds(first, bounds.next, dropped).store(overlay);
        }
        return first < bounds.next;
    }

    private static int partsOf(Decision decision) {
        int listed = decision.rules().isListed() ? decision.rules().totalInstances() : 0;
        return decision.count().ballots() + (listed + ELECTORS_PER_PART - 1) / ELECTORS_PER_PART;
    }

    private static void drop(Overlay overlay, Decision decision, int from, int until, Released released) {
        int ballots = decision.count().ballots();
        for (int number = from; number < Math.min(until, ballots); number++) {
            if (decision.rules().isSecret()) {
                SealedBallot ballot = Decisions.sealedBallot(overlay, decision.topic(), number);
                Decisions.forget(overlay, decision.topic(), number, ballot);
                released.sealedBallot(ballot, decision.count().isLedBy(number));
            } else {
                Ballot ballot = Decisions.ballot(overlay, decision.topic(), number);
                Decisions.forget(overlay, decision.topic(), number, ballot);
                released.vote(ballot, decision.count().isLedBy(number));
            }
        }
        if (until > ballots) {
            List<Elector> electors = Decisions.electors(overlay, decision.topic());
            electors.subList(
                            Math.max(0, from - ballots) * ELECTORS_PER_PART,
                            Math.min(electors.size(), (until - ballots) * ELECTORS_PER_PART))
                    .forEach(elector -> Decisions.forgetElector(overlay, decision.topic(), elector));
            if (until == partsOf(decision)) {
                Decisions.forgetElectorate(overlay, decision);
                released.electors(decision, electors);
            }
        }
    }

    private static Decision decisionAt(ReadableState state, long place) {
        return state.get(keyOf(place))
                .flatMap(topic -> Decisions.find(state, new String(topic, StandardCharsets.UTF_8)))
                .orElseThrow(() -> new IllegalStateException("a pruned decision is missing"));
    }

    private static StateKey keyOf(long place) {
        return Space.PRUNING.numbered(place);
    }

    /**
     * The bounds of the queue.
     *
     * @param dropped number of parts of the first decision that are already dropped
     */
    private record Bounds(long first, long next, int dropped) {
        static Bounds of(ReadableState state) {
            Optional<RecordReader> stored = state.get(BOUNDS).map(RecordReader::new);
            return stored.map(in -> new Bounds(in.number(), in.number(), in.integer()))
                    .orElse(new Bounds(0, 0, 0));
        }

        void store(Overlay overlay) {
            overlay.put(
                    BOUNDS,
                    new RecordWriter()
                            .number(first)
                            .number(next)
                            .integer(dropped)
                            .toBytes());
        }
    }
}
