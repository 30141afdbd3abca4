package io.quorate.ledger.decisions;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.RecordWriter;
import io.quorate.chain.state.Space;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.ledger.decisions.Count.Tally;
import io.quorate.ledger.decisions.Decision.Closing;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Reads and writes decisions and their votes in the state. Callers check beforehand who may vote and when. */
public final class Decisions {
    private Decisions() {}

    public static StateKey keyOf(String topic) {
        return Space.DECISION.key(nameOf(topic));
    }

    /** The state key of a vote in an open ballot. {@code number} counts from 0 in ledger order. */
    public static StateKey ballotKeyOf(String topic, int number) {
        return Space.VOTE.key(nameOf(topic), fourBytes(number));
    }

    /** The state key of a vote in a secret ballot. {@code number} counts from 0 in the order of commitments. */
    public static StateKey sealedBallotKeyOf(String topic, int number) {
        return Space.SEALED_BALLOT.key(nameOf(topic), fourBytes(number));
    }

    /** The state key of a decision's list of electors, stored by {@link Elector#toBytes}. */
    public static StateKey electorateKeyOf(String topic) {
        return Space.ELECTORATE.key(nameOf(topic));
    }

    public static Optional<Decision> find(ReadableState state, String topic) {
        return state.get(keyOf(topic)).map(Decision::fromBytes);
    }

    /** The topic of a decision, by its number in the order of opening. */
    public static Optional<String> topicAt(ReadableState state, long number) {
        return state.get(orderKey(number)).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** The votes of an open ballot in ledger order; at most {@link Rules#MAX_TOTAL}, none after pruning. */
    public static List<Ballot> ballots(ReadableState state, Decision decision) {
        List<Ballot> ballots = new ArrayList<>();
        for (int number = 0; number < kept(decision) && !decision.rules().isSecret(); number++) {
            ballots.add(ballot(state, decision.topic(), number));
        }
        return ballots;
    }

    /**
     * The votes of a secret ballot in the order of commitments; at most {@link Rules#MAX_TOTAL}, none after pruning.
     */
    public static List<SealedBallot> sealedBallots(ReadableState state, Decision decision) {
        List<SealedBallot> ballots = new ArrayList<>();
        for (int number = 0; number < kept(decision) && decision.rules().isSecret(); number++) {
            ballots.add(sealedBallot(state, decision.topic(), number));
        }
        return ballots;
    }

    /** The listed electors in the order of their ids; none for an open electorate and after pruning. */
    public static List<Elector> electors(ReadableState state, Decision decision) {
        return decision.rules().isListed() && !decision.pruned() ? electors(state, decision.topic()) : List.of();
    }

    private static int kept(Decision decision) {
        return decision.pruned() ? 0 : decision.count().ballots();
    }

    /** The number of an instance's vote or commitment, if there is one. */
    public static OptionalInt numberOf(ReadableState state, String topic, String instance) {
        return state.get(voteOfInstanceKey(topic, instance))
                .map(bytes -> OptionalInt.of(ByteBuffer.wrap(bytes).getInt()))
                .orElse(OptionalInt.empty());
    }

    /** The weight of an instance's vote; empty if the decision lists its electors without this instance. */
    public static OptionalLong weightOf(ReadableState state, Decision decision, String instance) {
        if (!decision.rules().isListed()) {
            return OptionalLong.of(1);
        }
        return state.get(electorKey(decision.topic(), instance))
                .map(bytes -> OptionalLong.of(ByteBuffer.wrap(bytes).getLong()))
                .orElse(OptionalLong.empty());
    }

    /** The final status, if the votes so far settle it whatever the remaining votes are. */
    public static Optional<Decision.Status> settled(ReadableState state, Decision decision) {
        return decision.settled()
                .or(() -> decision.rules()
                        .electors()
                        .groups()
                        .filter(rule ->
                                !groupVotes(state, nameOf(decision.topic())).canHaveResult(rule))
                        .map(rule -> Decision.Status.NO_CONSENSUS));
    }

    /** Opens a decision with an open electorate. The topic must not have a decision yet. */
    public static Decision open(Overlay overlay, String topic, DecisionRules rules, Opening opening) {
        return open(
                overlay,
                topic,
                Rules.of(rules, Rules.Electors.first(rules.electorate().size())),
                opening);
    }

    /** Opens a decision with listed electors. The topic must not have a decision yet. */
    public static Decision open(
            Overlay overlay, String topic, DecisionRules rules, List<Elector> electors, Opening opening) {
        long weight = electors.stream().mapToLong(Elector::weight).reduce(0, Math::addExact);
        overlay.put(electorateKeyOf(topic), Elector.toBytes(electors));
        for (Elector elector : electors) {
            overlay.put(electorKey(topic, elector.instance()), electorEntry(elector));
        }
        if (rules.quorum() == QuorumKind.GROUPS) {
            overlay.put(groupVotesKey(nameOf(topic)), GroupVotes.none(electors).toBytes());
        }
        return open(overlay, topic, Rules.of(rules, Rules.Electors.listed(rules.electorate(), weight)), opening);
    }

    private static Decision open(Overlay overlay, String topic, Rules rules, Opening opening) {
        Decision decision = Decision.opened(topic, rules, opening);
        store(overlay, decision);
        overlay.put(orderKey(opening.number()), RecordWriter.utf8(topic));
        rules.ballot().end().ifPresent(end -> Deadlines.add(overlay, end, opening.number()));
        return decision;
    }

    /** Counts a vote in an open ballot. The instance must not have voted yet. */
    public static Decision cast(Overlay overlay, Decision decision, Ballot ballot) {
        int number = decision.count().ballots();
        long weight = decision.rules()
                .electors()
                .groups()
                .map(rule -> newGroups(overlay, nameOf(decision.topic()), ballot, rule))
                .orElse(ballot.weight());
        Tally tally = tally(overlay, decision, ballot.value(), weight, number);
        overlay.put(ballotKeyOf(decision.topic(), number), ballot.toBytes());
        overlay.put(voteOfInstanceKey(decision.topic(), ballot.instance()), fourBytes(number));
        return decision.with(decision.count().casting(ballot.value(), tally, weight));
    }

    /**
     * Counts a vote in its group. Returns 1 if the group begins to count for the vote's value by it, otherwise 0.
     *
     * @param name the hash of the topic
     */
    static long newGroups(Overlay overlay, byte[] name, Ballot ballot, Rules.Groups rule) {
        StateKey elector = Space.ELECTOR.key(name, RecordWriter.utf8(ballot.instance()));
        int group = ByteBuffer.wrap(require(overlay, elector)).getInt(Long.BYTES);
        Hash value = Sha256.hash(RecordWriter.utf8(ballot.value()));
        GroupVotes votes = groupVotes(overlay, name).plus(group, value);
        overlay.put(groupVotesKey(name), votes.toBytes());
        return votes.votesFor(value, group) == rule.perGroup() ? 1 : 0;
    }

    private static GroupVotes groupVotes(ReadableState state, byte[] name) {
        return GroupVotes.fromBytes(require(state, groupVotesKey(name)));
    }

    /** Adds a commitment to a secret ballot. The instance must not have committed yet. */
    public static Decision commit(Overlay overlay, Decision decision, SealedBallot ballot) {
        int number = decision.count().ballots();
        overlay.put(sealedBallotKeyOf(decision.topic(), number), ballot.toBytes());
        overlay.put(voteOfInstanceKey(decision.topic(), ballot.instance()), fourBytes(number));
        return decision.with(decision.count().committing());
    }

    /** Counts a revealed vote. The instance must not have revealed it yet. */
    public static Decision reveal(Overlay overlay, Decision decision, int number, SealedBallot.Reveal reveal) {
        SealedBallot ballot = sealedBallot(overlay, decision.topic(), number);
        Tally tally = tally(overlay, decision, reveal.value(), ballot.weight(), number);
        overlay.put(
                sealedBallotKeyOf(decision.topic(), number), ballot.with(reveal).toBytes());
        return decision.with(decision.count().revealing(reveal.value(), tally, ballot.weight()));
    }

    private static Tally tally(Overlay overlay, Decision decision, String value, long weight, int number) {
        return tally(overlay, tallyKey(nameOf(decision.topic()), value), weight, number);
    }

    static Tally tally(Overlay overlay, StateKey key, long weight, int number) {
        Tally tally = overlay.get(key)
                .map(Tally::fromBytes)
                .map(before -> before.plus(weight, number))
                .orElseGet(() -> new Tally(weight, number));
        overlay.put(key, tally.toBytes());
        return tally;
    }

    public static void store(Overlay overlay, Decision decision) {
        overlay.put(keyOf(decision.topic()), decision.toBytes());
    }

    public static Decision close(Overlay overlay, Decision decision, Closing how) {
        Decision closed = decision.closed(how);
        store(overlay, closed);
        if (decision.rules().ballot().end().isPresent()) {
            Deadlines.remove(overlay, decision.opening().number());
        }
        return closed;
    }

    /** A vote of a secret ballot, which must exist. */
    public static SealedBallot sealedBallot(ReadableState state, String topic, int number) {
        return SealedBallot.fromBytes(require(state, sealedBallotKeyOf(topic, number)));
    }

    static Ballot ballot(ReadableState state, String topic, int number) {
        return Ballot.fromBytes(require(state, ballotKeyOf(topic, number)));
    }

    static List<Elector> electors(ReadableState state, String topic) {
        return Elector.listFromBytes(require(state, electorateKeyOf(topic)));
    }

    /** Removes a vote of an open ballot and its derived entries. */
    static void forget(Overlay overlay, String topic, int number, Ballot ballot) {
        overlay.delete(ballotKeyOf(topic, number));
        overlay.delete(voteOfInstanceKey(topic, ballot.instance()));
        overlay.delete(tallyKey(nameOf(topic), ballot.value()));
    }

    /** Removes a vote of a secret ballot and its derived entries. */
    static void forget(Overlay overlay, String topic, int number, SealedBallot ballot) {
        overlay.delete(sealedBallotKeyOf(topic, number));
        overlay.delete(voteOfInstanceKey(topic, ballot.instance()));
        ballot.reveal().ifPresent(open -> overlay.delete(tallyKey(nameOf(topic), open.value())));
    }

    /** Removes the list of electors, after the electors. */
    static void forgetElectorate(Overlay overlay, Decision decision) {
        overlay.delete(electorateKeyOf(decision.topic()));
        if (decision.rules().electors().groups().isPresent()) {
            overlay.delete(groupVotesKey(nameOf(decision.topic())));
        }
    }

    static void forgetElector(Overlay overlay, String topic, Elector elector) {
        overlay.delete(electorKey(topic, elector.instance()));
    }

    private static byte[] require(ReadableState state, StateKey key) {
        return state.get(key).orElseThrow(() -> new IllegalStateException("a part of a decision is missing"));
    }

    /** Keys contain the hash of the topic, because a topic of up to 512 bytes does not fit into a state key. */
    private static byte[] nameOf(String topic) {
        return Sha256.hash(RecordWriter.utf8(topic)).toBytes();
    }

    private static StateKey voteOfInstanceKey(String topic, String instance) {
        return Space.VOTE_OF_INSTANCE.key(nameOf(topic), RecordWriter.utf8(instance));
    }

    private static StateKey electorKey(String topic, String instance) {
        return Space.ELECTOR.key(nameOf(topic), RecordWriter.utf8(instance));
    }

    /** @param name the hash of the topic */
    static StateKey groupVotesKey(byte[] name) {
        return Space.GROUP_VOTES.key(name);
    }

    /** @param name the hash of the topic */
    static StateKey tallyKey(byte[] name, String value) {
        return Space.TALLY.key(name, Sha256.hash(RecordWriter.utf8(value)).toBytes());
    }

    static StateKey orderKey(long number) {
        return Space.DECISION_ORDER.numbered(number);
    }

    static byte[] fourBytes(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    /** The weight 8, and with groups the group 4. */
    static byte[] electorEntry(Elector elector) {
        RecordWriter out = new RecordWriter(12).number(elector.weight());
        return (elector.group() > 0 ? out.integer(elector.group()) : out).toBytes();
    }
}
