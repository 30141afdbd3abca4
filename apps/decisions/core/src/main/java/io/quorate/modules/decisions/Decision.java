package io.quorate.modules.decisions;

import com.google.protobuf.ByteString;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Origins;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stored record of a decision. A decision is closed as soon as its last deadline has passed, even if no block has
 * recorded that yet. Use {@link #status(BlockTime)} and {@link #result(BlockTime)}, which take this into account.
 *
 * @param topic the full topic
 * @param rules the rules that the opener chose
 * @param opening who opened the decision, and when
 * @param count the running count of the votes, with the leading value
 * @param closing how a block closed the decision, if one has. To learn whether it is closed, use {@link #status}
 * @param pruned whether the votes were dropped
 * @param lastVoter the instance that voted or committed last; the empty string if there is none
 */
public record Decision(
        String topic,
        Rules rules,
        Opening opening,
        Count count,
        Optional<Closing> closing,
        boolean pruned,
        String lastVoter) {

    /** The status of a decision. */
    public enum Status {
        /** Votes are accepted. */
        OPEN,
        /** Commitments are accepted. */
        COMMITTING,
        /** Reveals are accepted. */
        REVEALING,
        /** The decision has a final result. */
        DECIDED,
        /** No value can reach the threshold any more. */
        NO_CONSENSUS,
        /** The deadline passed before there was a result. */
        EXPIRED;

        /** Whether the status is final.  */
        public boolean isClosed() {
            return this == DECIDED || this == NO_CONSENSUS || this == EXPIRED;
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
        return new Decision(topic, rules, opening, Count.NONE, Optional.empty(), false, "");
    }

    /** The status at a block time. A module passes {@code context.time()}. */
    public Status status(BlockTime now) {
        if (closing.isPresent()) {
            return closing.get().status();
        }
        // ledger.md, Decisions: deadlines are evaluated when a decision is read or touched
        if (rules.hasEnded(now)) {
            return atDeadline();
        }
        if (rules.ballot() instanceof BallotRule.Secret secret) {
            return secret.commits().isAfter(now) ? Status.COMMITTING : Status.REVEALING;
        }
        return Status.OPEN;
    }

    /** The winning value, if the {@linkplain #status status} at this block time is {@link Status#DECIDED}. */
    public Optional<String> result(BlockTime now) {
        return status(now) == Status.DECIDED ? count.leading().map(Count.Leading::value) : Optional.empty();
    }

    /** The number of votes. A commitment counts only once it is revealed. */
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
            case PLURALITY -> Status.EXPIRED; // too few instances committed
            case MAJORITY, SUPERMAJORITY, GROUPS -> Status.NO_CONSENSUS;
        };
    }

    private boolean hasQuorum() {
        return switch (rules.quorum()) {
            // ledger.md, Decisions: as soon as the quorum, counted in instances with weight, has voted
            case PLURALITY -> count.votes() - count.weightless() >= rules.required();
            case MAJORITY, SUPERMAJORITY, GROUPS -> leadingWeight() >= rules.required();
        };
    }

    /** Whether the outstanding votes or reveals could still lead to a result. */
    private boolean canHaveResult() {
        long outstanding = Math.subtractExact(rules.electors().weight(), count.weight());
        return switch (rules.quorum()) {
            // For a quorum of groups, this record lacks the votes of each group. DecisionWriter.settled decides that
            // case.
            case PLURALITY, GROUPS -> true;
            case MAJORITY, SUPERMAJORITY -> Math.addExact(leadingWeight(), outstanding) >= rules.required();
        };
    }

    private long leadingWeight() {
        return count.leading().map(ahead -> ahead.tally().weight()).orElse(0L);
    }

    Decision with(Count newCount) {
        return new Decision(topic, rules, opening, newCount, closing, pruned, lastVoter);
    }

    Decision withBallotOf(String instance) {
        return new Decision(topic, rules, opening, count.committing(), closing, pruned, instance);
    }

    Decision closed(Closing how) {
        return new Decision(topic, rules, opening, count, Optional.of(how), pruned, lastVoter);
    }

    /**
     * The same after pruning. Keeps the leading value only if it is the result, because only the result stays charged
     * to a sender.
     */
    Decision withoutVotes() {
        boolean decided = closing.filter(how -> how.status() == Status.DECIDED).isPresent();
        return new Decision(topic, rules, opening, decided ? count : count.withoutLeader(), closing, true, "");
    }

    /** The stored form. The state root commits to it. */
    public QuorumProto.Decision toProto() {
        QuorumProto.Decision.Builder out = QuorumProto.Decision.newBuilder()
                .setTopic(topic)
                .setNumber(opening.number())
                .setRules(rules.toProto())
                .setOpener(ByteString.copyFrom(opening.opener().toBytes()))
                .setOpenerMember(opening.member())
                .setOpened(Origins.of(opening.height(), opening.transaction()))
                .setOpenedTime(opening.time().millis())
                .setCount(count.toProto())
                .setPruned(pruned)
                .setLastVoter(lastVoter);
        closing.ifPresent(how -> out.getClosingBuilder()
                .setStatus(QuorumProto.Status.valueOf(how.status().name()))
                .setHeight(how.height().number())
                .setTime(how.time().millis()));
        return out.build();
    }

    /**
     * Decodes the stored form, such as the entry in a receipt.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Decision fromBytes(byte[] bytes) {
        return of(QuorumTables.DECISIONS.decode(bytes));
    }

    static Decision of(QuorumProto.Decision stored) {
        Opening opening = new Opening(
                stored.getNumber(),
                PublicKey.of(stored.getOpener().toByteArray()),
                stored.getOpenerMember(),
                Origins.height(stored.getOpened()),
                new BlockTime(stored.getOpenedTime()),
                Origins.transaction(stored.getOpened()));
        QuorumProto.Decision.Closing how = stored.getClosing();
        Optional<Closing> closing = stored.hasClosing()
                ? Optional.of(new Closing(
                        Status.valueOf(how.getStatus().name()),
                        new Height(how.getHeight()),
                        new BlockTime(how.getTime())))
                : Optional.empty();
        return new Decision(
                stored.getTopic(),
                Rules.of(stored.getRules()),
                opening,
                Count.of(stored.getCount()),
                closing,
                stored.getPruned(),
                stored.getLastVoter());
    }
}
