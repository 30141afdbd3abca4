package io.quorate.modules.decisions;

import static io.quorate.modules.decisions.QuorumTables.BALLOTS;
import static io.quorate.modules.decisions.QuorumTables.DECISIONS;
import static io.quorate.modules.decisions.QuorumTables.ELECTORATES;
import static io.quorate.modules.decisions.QuorumTables.ELECTORS;
import static io.quorate.modules.decisions.QuorumTables.TOPICS;

import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Table;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.proto.QuorumProto;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Reads decisions and their votes. Another module may use it with its context, to act on a result:
 *
 * <pre>{@code
 * Optional<String> result = Decisions.find(context, topic)
 *         .filter(decision -> decision.rules().listsExactly(agreedElectors))
 *         .filter(decision -> decision.rules().quorum() == QuorumKind.SUPERMAJORITY)
 *         .flatMap(decision -> decision.result(context.time()));
 * }</pre>
 *
 * <p>Whoever may write a topic opens its decision with any rules: always check them.
 */
public final class Decisions {
    private Decisions() {}

    /** The decision on a full topic; empty if none was opened. */
    public static Optional<Decision> find(StateReader state, String topic) {
        return state.get(DECISIONS, topic).map(Decision::of);
    }

    /** A decision by its number in the order of opening. */
    public static Optional<Decision> at(StateReader state, long number) {
        return state.get(TOPICS, Long.toString(number)).flatMap(entry -> find(state, entry.getTopic()));
    }

    /** The ballots in the order of votes or commitments; at most {@link Rules#MAX_TOTAL}, none after pruning. */
    public static List<QuorumProto.Ballot> ballots(StateReader state, Decision decision) {
        Deque<QuorumProto.Ballot> ballots = new ArrayDeque<>();
        for (String voter = decision.lastVoter();
                !voter.isEmpty();
                voter = ballots.getFirst().getPreviousVoter()) {
            ballots.addFirst(ballot(state, decision, voter).orElseThrow());
        }
        return List.copyOf(ballots);
    }

    /** The vote or commitment of an instance, by its full name; empty if there is none. */
    public static Optional<QuorumProto.Ballot> ballot(StateReader state, Decision decision, String instance) {
        return state.get(BALLOTS, key(decision, instance));
    }

    /**
     * The listed electors with their weights, in the order of their ids; none for an open electorate and after pruning.
     */
    public static List<Elector> electors(StateReader state, Decision decision) {
        return decision.pruned() || !decision.rules().isListed() ? List.of() : storedElectors(state, decision);
    }

    static List<Elector> storedElectors(StateReader state, Decision decision) {
        return state.getOrDefault(ELECTORATES, key(decision)).getElectorsList().stream()
                .map(Elector::of)
                .toList();
    }

    /** An instance as an elector; empty if it is not on the decision's list or, without a list, not the opener's. */
    public static Optional<Elector> elector(StateReader state, Decision decision, String instance) {
        if (decision.rules().isListed()) {
            return state.get(ELECTORS, key(decision, instance)).map(Elector::of);
        }
        // ledger.md, Names: without a list, the opener's own instances vote; on a shared topic, all instances do.
        boolean isShared = Names.member(decision.topic()).isEmpty();
        return isShared
                        || Names.member(instance)
                                .equals(Optional.of(decision.opening().member()))
                ? Optional.of(new Elector(instance, 1))
                : Optional.empty();
    }

    static String key(Decision decision) {
        return Long.toString(decision.opening().number());
    }

    static String key(Decision decision, String part) {
        return decision.opening().number() + "/" + part;
    }

    static String tallyKey(Decision decision, String value) {
        return key(decision, Sha256.hash(Encoding.utf8(value)).toString());
    }

    /** A key of a sorted table: by a time or height, then in the order of opening. */
    static String queueKey(long when, Decision decision) {
        return Table.sortable(when) + "/" + Table.sortable(decision.opening().number());
    }
}
