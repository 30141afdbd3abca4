package io.quorate.modules.decisions;

import static io.quorate.modules.decisions.QuorumTables.BALLOTS;
import static io.quorate.modules.decisions.QuorumTables.DEADLINES;
import static io.quorate.modules.decisions.QuorumTables.DECISIONS;
import static io.quorate.modules.decisions.QuorumTables.ELECTORATES;
import static io.quorate.modules.decisions.QuorumTables.ELECTORS;
import static io.quorate.modules.decisions.QuorumTables.GROUPS;
import static io.quorate.modules.decisions.QuorumTables.TALLIES;
import static io.quorate.modules.decisions.QuorumTables.TOPICS;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Store;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.decisions.Count.Tally;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.Optional;

/**
 * Writes decisions and their votes. Callers check beforehand who may vote and when. The decision that a method returns
 * still has to be {@linkplain #save saved} or {@linkplain #close closed}.
 */
public record DecisionWriter(Store store) {
    /**
     * Opens a decision on an unused topic.
     *
     * @param electors none for an open electorate
     */
    public Decision open(String topic, DecisionRules rules, List<Elector> electors, Opening opening) {
        Rules.Electors summary = electors.isEmpty()
                ? Rules.Electors.first(rules.electorate().size())
                : Rules.Electors.listed(rules.electorate(), electors);
        Decision decision = Decision.opened(topic, Rules.of(rules, summary), opening);
        if (!electors.isEmpty()) {
            List<QuorumProto.Elector> stored =
                    electors.stream().map(Elector::toProto).toList();
            stored.forEach(elector -> store.put(ELECTORS, Decisions.key(decision, elector.getInstance()), elector));
            store.put(
                    ELECTORATES,
                    Decisions.key(decision),
                    QuorumProto.Electorate.newBuilder().addAllElectors(stored).build());
        }
        if (rules.quorum() == QuorumKind.GROUPS) {
            store.put(GROUPS, Decisions.key(decision), GroupVotes.none(electors).toProto());
        }
        QuorumProto.Topic reference =
                QuorumProto.Topic.newBuilder().setTopic(topic).build();
        store.put(TOPICS, Decisions.key(decision), reference);
        deadlineKey(decision).ifPresent(key -> store.put(DEADLINES, key, reference));
        return decision;
    }

    /** Counts the first vote of an elector in an open ballot. */
    public Decision cast(Decision decision, Elector elector, PublicKey key, String value, QuorumProto.Origin origin) {
        long weight = decision.rules()
                .electors()
                .groups()
                .map(rule -> countInGroup(decision, elector, value, rule))
                .orElse(elector.weight());
        Decision after = append(
                decision,
                elector,
                key,
                QuorumProto.Ballot.newBuilder().setValue(value).setCounted(origin));
        return tally(after, value, elector.weight(), weight, decision.count().ballots());
    }

    /** Adds the first commitment of an elector to a secret ballot. */
    public Decision commit(
            Decision decision, Elector elector, PublicKey key, Hash commitment, QuorumProto.Origin origin) {
        return append(
                decision,
                elector,
                key,
                QuorumProto.Ballot.newBuilder()
                        .setCommitment(ByteString.copyFrom(commitment.toBytes()))
                        .setCommitted(origin));
    }

    /** Counts the vote of a commitment that was not revealed yet. */
    public Decision reveal(Decision decision, QuorumProto.Ballot ballot, String value, QuorumProto.Origin origin) {
        store.put(
                BALLOTS,
                Decisions.key(decision, ballot.getInstance()),
                ballot.toBuilder().setValue(value).setCounted(origin).build());
        return tally(decision, value, ballot.getWeight(), ballot.getWeight(), ballot.getNumber());
    }

    /** The final status, if the votes so far settle it whatever the remaining votes are. */
    public Optional<Decision.Status> settled(Decision decision) {
        return decision.settled()
                .or(() -> decision.rules()
                        .electors()
                        .groups()
                        .filter(rule -> !groupVotes(decision).canHaveResult(rule))
                        .map(rule -> Decision.Status.NO_CONSENSUS));
    }

    public void save(Decision decision) {
        store.put(DECISIONS, decision.topic(), decision.toProto());
    }

    /** Closes a decision, and saves it. */
    public Decision close(Decision decision, Decision.Closing how) {
        Decision closed = decision.closed(how);
        save(closed);
        deadlineKey(decision).ifPresent(key -> store.delete(DEADLINES, key));
        return closed;
    }

    /** Of the decisions that no block has closed, the one with the earliest deadline, if that has passed. */
    public Optional<Decision> overdue(BlockTime now) {
        return store.scan(DEADLINES, "", 1).stream()
                .map(first -> Decisions.find(store, first.getValue().getTopic()).orElseThrow())
                .filter(decision -> decision.status(now).isClosed())
                .findFirst();
    }

    private Decision append(Decision decision, Elector elector, PublicKey key, QuorumProto.Ballot.Builder ballot) {
        ballot.setInstance(elector.instance())
                .setKey(ByteString.copyFrom(key.address().toBytes()))
                .setNumber(decision.count().ballots())
                .setPreviousVoter(decision.lastVoter())
                .setWeight(elector.weight());
        store.put(BALLOTS, Decisions.key(decision, elector.instance()), ballot.build());
        return decision.withBallotOf(elector.instance());
    }

    /**
     * The decision holds the leading value's tally, so a vote for that value changes no further entry.
     *
     * @param weight what the vote adds to the tally; with groups, that is not the weight of its elector
     */
    private Decision tally(Decision decision, String value, long electorWeight, long weight, int number) {
        Optional<Count.Leading> leader = decision.count().leading();
        Optional<Count.Leading> rival =
                leader.filter(leading -> !leading.value().equals(value));
        Optional<Tally> before = rival.isPresent()
                ? store.get(TALLIES, Decisions.tallyKey(decision, value)).map(Tally::of)
                : leader.map(Count.Leading::tally);
        Tally after = before.map(tally -> tally.plus(weight, number)).orElseGet(() -> new Tally(weight, number));
        rival.map(other -> after.isAheadOf(other.tally()) ? other : new Count.Leading(value, after))
                .ifPresent(behind -> store.put(
                        TALLIES,
                        Decisions.tallyKey(decision, behind.value()),
                        behind.tally().toProto()));
        Count count = decision.count().revealing(value, after, weight);
        return decision.with(electorWeight == 0 ? count.withWeightlessVote() : count);
    }

    /** Returns 1 if the elector's group begins to count for the value by this vote, otherwise 0. */
    private long countInGroup(Decision decision, Elector elector, String value, Rules.Groups rule) {
        Hash hash = Sha256.hash(Encoding.utf8(value));
        GroupVotes votes = groupVotes(decision).plus(elector.group(), hash);
        store.put(GROUPS, Decisions.key(decision), votes.toProto());
        return votes.votesFor(hash, elector.group()) == rule.perGroup() ? 1 : 0;
    }

    private GroupVotes groupVotes(Decision decision) {
        return GroupVotes.of(store.get(GROUPS, Decisions.key(decision)).orElseThrow());
    }

    private static Optional<String> deadlineKey(Decision decision) {
        return decision.rules().ballot().end().map(end -> Decisions.queueKey(end.millis(), decision));
    }
}
