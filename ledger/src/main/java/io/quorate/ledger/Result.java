package io.quorate.ledger;

import io.quorate.chain.staking.Slash;
import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.ledger.decisions.Decision;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;

/** The result of a successful operation, part of a {@code Receipt.Ok}. Immutable. */
public sealed interface Result {
    /**
     * The instance is bound to the key.
     *
     * @param created false if the key had registered the instance before
     */
    record Registered(String instanceId, PublicKey publicKey, boolean created) implements Result {}

    /**
     * The vote was counted, cast or revealed.
     *
     * @param voteCount number of votes on the decision, including this one
     * @param quorum number of votes that decide it; for a supermajority, the weight that one value needs
     * @param status status of the decision after this vote
     * @param finalDecision the result, if this vote made the decision
     */
    record Voted(String decision, int voteCount, long quorum, Decision.Status status, Optional<String> finalDecision)
            implements Result {
        /** Whether this vote made the decision. */
        public boolean quorumReached() {
            return status == Decision.Status.DECIDED;
        }

        /** The decision's status, if this vote closed it and no value has won. */
        public Optional<Decision.Status> closedWithoutResult() {
            return Optional.of(status).filter(now -> now.isClosed() && !quorumReached());
        }
    }

    /**
     * The value is stored.
     *
     * @param created whether the key had no value before
     */
    record Put(String key, boolean created) implements Result {}

    /** The key was deleted. */
    record Deleted(String key) implements Result {}

    /**
     * The request waits in the activation queue until the end of an epoch: to join, leave or return to the validator
     * set.
     *
     * @param place the number of its entry in the queue
     */
    record InLine(long place) implements Result {}

    /** The key replaces the old one in the next validator set. */
    record Rotating(PublicKey newKey) implements Result {}

    /**
     * The grant was signed.
     *
     * @param signed power of the validators that have signed it, including this one
     * @param quorum the power that is needed for a quorum
     * @param executed whether this signature completed the quorum, so that the stake was granted
     */
    record Granted(VotingPower signed, VotingPower quorum, boolean executed) implements Result {}

    /**
     * The fault was punished.
     *
     * @param slashes the penalties, one per validator; collusion punishes all who took part
     */
    record Punished(List<Slash> slashes) implements Result {
        public Punished {
            slashes = List.copyOf(slashes);
        }
    }

    /**
     * The decision is open.
     *
     * @param totalInstances size of the electorate
     * @param quorum number of votes that decide it; for a supermajority, the weight that one value needs
     */
    record Opened(String decision, int totalInstances, long quorum) implements Result {}

    /**
     * The commitment was accepted.
     *
     * @param commitCount number of commitments on the decision, including this one
     */
    record Committed(String decision, int commitCount) implements Result {}

    /** The votes of the decision were dropped. */
    record Pruned(String decision) implements Result {}

    /**
     * Encodes the result for the receipt: a tag byte (1 to 11, in the order above), then the parts as in {@link
     * Operation#decode}.
     */
    default byte[] encode() {
        RecordWriter out = new RecordWriter();
        if (this instanceof Registered registered) {
            out.octet(1)
                    .text(registered.instanceId())
                    .key(registered.publicKey())
                    .flag(registered.created());
        } else if (this instanceof Voted voted) {
            out.octet(2).text(voted.decision()).integer(voted.voteCount()).number(voted.quorum());
            out.octet(voted.status().code()).optional(voted.finalDecision(), out::text);
        } else if (this instanceof Put put) {
            out.octet(3).text(put.key()).flag(put.created());
        } else if (this instanceof Deleted deleted) {
            out.octet(4).text(deleted.key());
        } else if (this instanceof InLine inLine) {
            out.octet(5).number(inLine.place());
        } else if (this instanceof Rotating rotating) {
            out.octet(6).key(rotating.newKey());
        } else if (this instanceof Granted granted) {
            out.octet(7).number(granted.signed().units());
            out.number(granted.quorum().units()).flag(granted.executed());
        } else if (this instanceof Punished punished) {
            out.octet(8).integer(punished.slashes().size());
            punished.slashes().forEach(slash -> out.bytes(slash.toBytes()));
        } else if (this instanceof Opened opened) {
            out.octet(9)
                    .text(opened.decision())
                    .integer(opened.totalInstances())
                    .number(opened.quorum());
        } else if (this instanceof Committed committed) {
            out.octet(10).text(committed.decision()).integer(committed.commitCount());
        } else {
            out.octet(11).text(((Pruned) this).decision());
        }
        return out.toBytes();
    }

    /**
     * Reads a result of a receipt.
     *
     * @throws IllegalArgumentException if the bytes are not a result, with the reason
     */
    static Result decode(byte[] bytes) {
        RecordReader in = new RecordReader(bytes);
        int tag = in.octet();
        Result result = switch (tag) {
            case 1 -> new Registered(in.text(), in.key(), in.flag());
            case 2 ->
                new Voted(in.text(), in.integer(), in.number(), Decision.Status.readFrom(in), in.optional(in::text));
            case 3 -> new Put(in.text(), in.flag());
            case 4 -> new Deleted(in.text());
            case 5 -> new InLine(in.number());
            case 6 -> new Rotating(in.key());
            case 7 -> new Granted(new VotingPower(in.number()), new VotingPower(in.number()), in.flag());
            case 8 -> new Punished(slashes(in));
            case 9 -> new Opened(in.text(), in.integer(), in.number());
            case 10 -> new Committed(in.text(), in.integer());
            case 11 -> new Pruned(in.text());
            default -> throw new IllegalArgumentException("no result has the tag " + tag);
        };
        in.end();
        return result;
    }

    private static List<Slash> slashes(RecordReader in) {
        List<Slash> slashes = in.list(() -> Slash.fromBytes(in.bytes()));
        if (slashes.isEmpty()) {
            throw new IllegalArgumentException("a fault that is punished costs no penalty");
        }
        return slashes;
    }
}
