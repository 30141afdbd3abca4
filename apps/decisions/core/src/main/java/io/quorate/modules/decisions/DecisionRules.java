package io.quorate.modules.decisions;

import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.proto.QuorumProto;
import java.util.List;

/**
 * The rules that a decision is opened with (ledger.md, Decisions). The constructor refuses rules that are never valid;
 * conditions on the state or the time are checked when the decision is opened. Immutable.
 */
public record DecisionRules(Electorate electorate, QuorumKind quorum, Weighting weighting, BallotRule ballot) {
    /** Default size of the electorate when a vote opens a decision. */
    public static final int DEFAULT_TOTAL = 3;

    public DecisionRules {
        // ledger.md, Decisions: both need an explicit list
        if (weighting != Weighting.EQUAL && !(electorate instanceof Electorate.Listed)) {
            throw new IllegalArgumentException("votes of " + weighting + " weight need a list of instances");
        }
        boolean grouped = electorate instanceof Electorate.Grouped;
        if (grouped != (quorum == QuorumKind.GROUPS)) {
            throw new IllegalArgumentException(
                    grouped ? "groups need the quorum \"groups\"" : "the quorum \"groups\" needs groups of instances");
        }
        // ledger.md, Groups: in a secret ballot two values could win at once
        if (grouped && ballot instanceof BallotRule.Secret) {
            throw new IllegalArgumentException("groups need an open ballot");
        }
    }

    /**
     * The rules of a decision that is opened by its first vote.
     *
     * @throws IllegalArgumentException if the total is out of range
     */
    public static DecisionRules ofFirst(int total) {
        return new DecisionRules(
                new Electorate.Open(total), QuorumKind.PLURALITY, Weighting.EQUAL, BallotRule.withoutDeadline());
    }

    /** The call that opens a decision with these rules. */
    public QuorumProto.Open toProto(String topic) {
        return encode(electorate)
                .setDecision(topic)
                .setQuorum(quorum.toProto())
                .setWeighting(weighting.toProto())
                .setBallot(ballot.toProto())
                .build();
    }

    static QuorumProto.Open.Builder encode(Electorate electorate) {
        QuorumProto.Open.Builder out = QuorumProto.Open.newBuilder();
        if (electorate instanceof Electorate.Grouped grouped) {
            out.getGroupedBuilder().setRequired(grouped.required()).setPerGroup(grouped.perGroup());
            grouped.groups()
                    .forEach(group -> out.getGroupedBuilder().addGroupsBuilder().addAllIds(group));
        } else if (electorate instanceof Electorate.Listed) {
            out.getListedBuilder().addAllIds(electorate.instances());
        } else {
            out.setTotalInstances(electorate.size());
        }
        return out;
    }

    /**
     * The rules in a call.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static DecisionRules of(QuorumProto.Open open) {
        QuorumProto.Open.Groups grouped = open.getGrouped();
        Electorate electorate = switch (open.getElectorateCase()) {
            case TOTAL_INSTANCES -> new Electorate.Open(open.getTotalInstances());
            case LISTED -> new Electorate.Listed(open.getListed().getIdsList());
            case GROUPED ->
                new Electorate.Grouped(
                        grouped.getGroupsList().stream()
                                .<List<String>>map(QuorumProto.Open.Instances::getIdsList)
                                .toList(),
                        grouped.getRequired(),
                        grouped.getPerGroup());
            case ELECTORATE_NOT_SET -> throw new IllegalArgumentException("a decision needs an electorate");
        };
        return new DecisionRules(
                electorate,
                QuorumKind.of(open.getQuorum()),
                Weighting.of(open.getWeighting()),
                BallotRule.of(open.getBallot()));
    }
}
