package io.quorate.ledger.decisions;

import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stored record of a decision. A decision is closed as soon as its last deadline has passed, even if no block has
 * recorded that yet. Use {@link #status(BlockTime)} and {@link #result(BlockTime)}, which take this into account.
 *
 * @param closing how a block closed the decision, if one has
 * @param pruned whether the votes were dropped
 */
public record Decision(
        String topic, Rules rules, Opening opening, Count count, Optional<Closing> closing, boolean pruned) {
    private static final int FORMAT = 2;

    /** The status of a decision. The codes are stored and never change. */
    public enum Status {
        /** Votes are accepted. */
        OPEN(0),
        /** Commitments are accepted. */
        COMMITTING(1),
        /** Reveals are accepted. */
        REVEALING(2),
        /** The decision has a final result. */
        DECIDED(3),
        /** No value can reach a supermajority any more. */
        NO_CONSENSUS(4),
        /** The deadline passed before there was a result. */
        EXPIRED(5);

        private final int code;

        Status(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }

        /** Whether votes, commitments and reveals are no longer accepted. */
        public boolean isClosed() {
            return code >= DECIDED.code;
        }

        /** Reads the code of a status. */
        public static Status readFrom(RecordReader in) {
            return in.coded("decision's status", values(), Status::code);
        }
    }

    /**
     * How a decision was closed.
     *
     * @param height the block that closed it
     * @param time the time of that block
     */
    public record Closing(Status status, Height height, BlockTime time) {
        public Closing {
            if (!status.isClosed()) {
                throw new IllegalArgumentException("a decision that is " + status + " is not closed");
            }
        }
    }

    static Decision opened(String topic, Rules rules, Opening opening) {
        return new Decision(topic, rules, opening, Count.NONE, Optional.empty(), false);
    }

    public Status status(BlockTime now) {
        if (closing.isPresent()) {
            return closing.get().status();
        }
        // ledger.md, Decisions: deadlines are evaluated when a decision is read or touched
        if (rules.ballot().end().filter(end -> !end.isAfter(now)).isPresent()) {
            return atDeadline();
        }
        if (rules.ballot() instanceof BallotRule.Secret secret) {
            return secret.commits().isAfter(now) ? Status.COMMITTING : Status.REVEALING;
        }
        return Status.OPEN;
    }

    public Optional<String> result(BlockTime now) {
        return status(now) == Status.DECIDED ? count.leading().map(Count.Leading::value) : Optional.empty();
    }

    public int voteCount() {
        return count.votes();
    }

    /** The final status, if the record shows that the remaining votes cannot change it. */
    Optional<Status> settled() {
        if (rules.isSecret()) {
            // ledger.md, Secret ballots: tallied once, when all commitments are revealed
            return count.votes() == count.ballots() ? Optional.of(tallied()) : Optional.empty();
        }
        if (hasQuorum()) {
            return Optional.of(Status.DECIDED);
        }
        return canHaveResult() ? Optional.empty() : Optional.of(Status.NO_CONSENSUS);
    }

    /**
     * The time at which the decision was closed, if it is closed at this block time: the time of the block that closed
     * it, or the last deadline if that was earlier.
     */
    public Optional<BlockTime> closedFrom(BlockTime now) {
        Optional<BlockTime> passed = rules.ballot().end().filter(end -> !end.isAfter(now));
        return Stream.concat(passed.stream(), closing.map(Closing::time).stream())
                .min(Comparator.naturalOrder());
    }

    /** The status when the last deadline passes. */
    private Status atDeadline() {
        // Only secret ballots can be decided or without consensus here: an open ballot is closed by its votes before.
        if (hasQuorum()) {
            return Status.DECIDED;
        }
        return canHaveResult() ? Status.EXPIRED : Status.NO_CONSENSUS;
    }

    private Status tallied() {
        if (hasQuorum()) {
            return Status.DECIDED;
        }
        return switch (rules.quorum()) {
            case MAJORITY -> Status.EXPIRED; // too few instances committed
            case SUPERMAJORITY, GROUPS -> Status.NO_CONSENSUS;
        };
    }

    private boolean hasQuorum() {
        return switch (rules.quorum()) {
            // ledger.md, Decisions: as soon as the quorum (counted in instances) has voted
            case MAJORITY -> count.votes() >= rules.required();
            case SUPERMAJORITY, GROUPS -> leadingWeight() >= rules.required();
        };
    }

    /** Whether the outstanding votes or reveals could still lead to a result. */
    private boolean canHaveResult() {
        long outstanding = Math.subtractExact(rules.electors().weight(), count.weight());
        return switch (rules.quorum()) {
            // Of groups the record does not tell: see Decisions.settled.
            case MAJORITY, GROUPS -> true;
            case SUPERMAJORITY -> Math.addExact(leadingWeight(), outstanding) >= rules.required();
        };
    }

    private long leadingWeight() {
        return count.leading().map(ahead -> ahead.tally().weight()).orElse(0L);
    }

    Decision with(Count newCount) {
        return new Decision(topic, rules, opening, newCount, closing, pruned);
    }

    Decision closed(Closing how) {
        return new Decision(topic, rules, opening, count, Optional.of(how), pruned);
    }

    /**
     * The same after pruning. Keeps the leading value only if it is the result, because only the result stays charged
     * to a sender.
     */
    Decision withoutVotes() {
        boolean decided = closing.filter(how -> how.status() == Status.DECIDED).isPresent();
        return new Decision(topic, rules, opening, decided ? count : count.withoutLeader(), closing, true);
    }

    /** The stored form. The state root commits to it. */
    public byte[] toBytes() {
        RecordWriter out = new RecordWriter(256).octet(FORMAT).text(topic);
        rules.writeTo(out);
        opening.writeTo(out);
        count.writeTo(out);
        out.optional(
                closing,
                how -> out.octet(how.status().code())
                        .number(how.height().number())
                        .number(how.time().millis()));
        return out.flag(pruned).toBytes();
    }

    public static Decision fromBytes(byte[] bytes) {
        return RecordReader.read(
                bytes,
                FORMAT,
                in -> new Decision(
                        in.text(),
                        Rules.readFrom(in),
                        Opening.readFrom(in),
                        Count.readFrom(in),
                        in.optional(() ->
                                new Closing(Status.readFrom(in), new Height(in.number()), new BlockTime(in.number()))),
                        in.flag()));
    }
}
