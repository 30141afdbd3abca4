package io.quorate.ledger.decisions;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.RecordWriter;
import io.quorate.chain.state.Space;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.StateKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Recreates the derived entries of decisions and their votes from the proven ones. Those of a pruned decision are left
 * out, since nobody reads them any more. Not thread-safe.
 */
public final class DecisionIndexes {
    private final Overlay overlay;
    /** The hash of the topic that was looked up last, as the votes of a decision follow each other. */
    private Optional<Hash> last = Optional.empty();

    private Optional<Decision> lastDecision = Optional.empty();

    /** Writes to {@code overlay}, through which all proven entries can be read. */
    public DecisionIndexes(Overlay overlay) {
        this.overlay = overlay;
    }

    /** Adds the entries that follow from a decision. */
    public void addDecision(byte[] value) {
        Decision decision = Decision.fromBytes(value);
        overlay.put(Decisions.orderKey(decision.opening().number()), RecordWriter.utf8(decision.topic()));
        if (decision.closing().isEmpty()) {
            decision.rules()
                    .ballot()
                    .end()
                    .ifPresent(end ->
                            Deadlines.add(overlay, end, decision.opening().number()));
        }
    }

    /** Adds the entries that follow from a list of electors. */
    public void addElectorate(StateKey key, byte[] value) {
        byte[] topic = topicOf(key);
        Decision decision = decisionOn(topic);
        if (!decision.pruned()) {
            List<Elector> electors = Elector.listFromBytes(value);
            if (decision.rules().electors().groups().isPresent()) {
                overlay.put(
                        Decisions.groupVotesKey(topic),
                        GroupVotes.none(electors).toBytes());
            }
            for (Elector elector : electors) {
                overlay.put(
                        Space.ELECTOR.key(topic, RecordWriter.utf8(elector.instance())),
                        Decisions.electorEntry(elector));
            }
        }
    }

    /** Adds the entries that follow from a vote in an open ballot. */
    public void addBallot(StateKey key, byte[] value) {
        Ballot ballot = Ballot.fromBytes(value);
        byte[] topic = topicOf(key);
        Decision decision = decisionOn(topic);
        long weight = decision.rules()
                .electors()
                .groups()
                .filter(rule -> !decision.pruned())
                .map(rule -> Decisions.newGroups(overlay, topic, ballot, rule))
                .orElse(ballot.weight());
        addVote(key, ballot.instance(), Optional.of(ballot.value()), weight);
    }

    /** Adds the entries that follow from a vote in a secret ballot. */
    public void addSealedBallot(StateKey key, byte[] value) {
        SealedBallot ballot = SealedBallot.fromBytes(value);
        addVote(key, ballot.instance(), ballot.reveal().map(SealedBallot.Reveal::value), ballot.weight());
    }

    private void addVote(StateKey key, String instance, Optional<String> value, long weight) {
        byte[] topic = topicOf(key);
        if (decisionOn(topic).pruned()) {
            return;
        }
        int number = ByteBuffer.wrap(key.toBytes()).getInt(1 + Hash.SIZE);
        overlay.put(Space.VOTE_OF_INSTANCE.key(topic, RecordWriter.utf8(instance)), Decisions.fourBytes(number));
        value.ifPresent(counted -> Decisions.tally(overlay, Decisions.tallyKey(topic, counted), weight, number));
    }

    private Decision decisionOn(byte[] topic) {
        Hash name = Hash.of(topic);
        if (!last.equals(Optional.of(name))) {
            last = Optional.of(name);
            lastDecision = overlay.get(Space.DECISION.key(topic)).map(Decision::fromBytes);
        }
        return lastDecision.orElseThrow(() -> new IllegalStateException("a vote is on no decision"));
    }

    /** The hash of the topic, which follows the prefix of the key. */
    private static byte[] topicOf(StateKey key) {
        return Arrays.copyOfRange(key.toBytes(), 1, 1 + Hash.SIZE);
    }
}
