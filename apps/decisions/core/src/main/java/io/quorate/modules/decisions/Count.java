package io.quorate.modules.decisions;

import io.quorate.modules.proto.QuorumProto;
import java.util.Optional;

/**
 * The running count of a decision's votes.
 *
 * @param ballots number of votes cast or committed
 * @param votes number of votes that count: cast or revealed
 * @param weightless how many of these votes are of electors with weight 0
 * @param weight total weight of the votes that count; of a quorum of groups, how often a group began to count for a
 *     value
 * @param leading the value with the most weight, of equal ones the first to reach it; empty before the first vote
 */
public record Count(int ballots, int votes, int weightless, long weight, Optional<Leading> leading) {
    static final Count NONE = new Count(0, 0, 0, 0, Optional.empty());

    /** The leading value and its tally. */
    public record Leading(String value, Tally tally) {}

    /**
     * The votes for one value.
     *
     * @param weight the weight of its votes; of a quorum of groups, the number of groups that count for it
     * @param reached number of the vote with which the value reached its weight, in the order in which votes were cast
     *     or committed
     */
    public record Tally(long weight, int reached) {
        /** Adds a vote with its number. The result does not depend on the order in which votes are added. */
        Tally plus(long more, int number) {
            if (more == 0) {
                return weight == 0 ? new Tally(0, Math.min(reached, number)) : this;
            }
            return new Tally(Math.addExact(weight, more), weight == 0 ? number : Math.max(reached, number));
        }

        // ledger.md, Decisions: the most weight wins; of values that tie, the one that reached that weight first
        boolean isAheadOf(Tally other) {
            return weight > other.weight || (weight == other.weight && reached < other.reached);
        }

        QuorumProto.Tally toProto() {
            return QuorumProto.Tally.newBuilder()
                    .setWeight(weight)
                    .setReached(reached)
                    .build();
        }

        static Tally of(QuorumProto.Tally stored) {
            return new Tally(stored.getWeight(), stored.getReached());
        }
    }

    /** Adds a ballot. It counts once it is cast or revealed. */
    Count committing() {
        return new Count(ballots + 1, votes, weightless, weight, leading);
    }

    /**
     * Counts the vote of a ballot.
     *
     * @param tally the tally of the vote's value, including this vote
     * @param more the weight of the vote
     */
    Count revealing(String value, Tally tally, long more) {
        boolean leads = leading.isEmpty()
                || leading.get().value().equals(value)
                || tally.isAheadOf(leading.get().tally());
        return new Count(
                ballots,
                votes + 1,
                weightless,
                Math.addExact(weight, more),
                leads ? Optional.of(new Leading(value, tally)) : leading);
    }

    /** Notes that the vote that was counted last is of an elector with weight 0. */
    Count withWeightlessVote() {
        return new Count(ballots, votes, weightless + 1, weight, leading);
    }

    /** The same without the leading value, to save space once the value is irrelevant. */
    Count withoutLeader() {
        return new Count(ballots, votes, weightless, weight, Optional.empty());
    }

    /** Whether the leading value reached its weight with the ballot of this number. */
    public boolean isLedBy(int number) {
        return leading.filter(ahead -> ahead.tally().reached() == number).isPresent();
    }

    QuorumProto.Decision.Count toProto() {
        QuorumProto.Decision.Count.Builder out = QuorumProto.Decision.Count.newBuilder()
                .setBallots(ballots)
                .setVotes(votes)
                .setWeightlessVotes(weightless)
                .setWeight(weight);
        leading.ifPresent(ahead ->
                out.setLeadingValue(ahead.value()).setLeading(ahead.tally().toProto()));
        return out.build();
    }

    static Count of(QuorumProto.Decision.Count stored) {
        return new Count(
                stored.getBallots(),
                stored.getVotes(),
                stored.getWeightlessVotes(),
                stored.getWeight(),
                stored.hasLeadingValue()
                        ? Optional.of(new Leading(stored.getLeadingValue(), Tally.of(stored.getLeading())))
                        : Optional.empty());
    }
}
