package io.quorate.modules.decisions;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.Optional;

/**
 * The rules as a decision's record stores them: the {@link DecisionRules}, with the total weight of the electors and a
 * hash in place of their list. Fixed when the decision opens. Immutable.
 *
 * @param electors the size and the total weight of the electorate, and the hash of its list
 * @param quorum the condition for a result
 * @param weighting what a vote weighs
 * @param ballot whether the ballot is open or secret, and its deadlines
 */
public record Rules(Electors electors, QuorumKind quorum, Weighting weighting, BallotRule ballot) {
    /** Maximum number of instances in an electorate. */
    public static final int MAX_TOTAL = Electorate.MAX_SIZE;

    /** Default size of the electorate when a vote opens a decision. */
    public static final int DEFAULT_TOTAL = DecisionRules.DEFAULT_TOTAL;

    /** Maximum total weight of an electorate: 2^62, so that no sum of weights overflows. */
    public static final long MAX_WEIGHT = 1L << 62;

    public Rules {
        if (electors.groups().isPresent() != (quorum == QuorumKind.GROUPS)) {
            throw new IllegalArgumentException("a quorum of groups and groups of electors go together");
        }
    }

    /**
     * Who may vote.
     *
     * @param size number of instances
     * @param weightless how many of them have weight 0
     * @param weight their total weight, 1 to {@link #MAX_WEIGHT}
     * @param list the hash of the listed ids, as quorum.proto defines it; empty for an open electorate
     * @param groups the rule for groups, if there are any
     */
    public record Electors(int size, int weightless, long weight, Optional<Hash> list, Optional<Groups> groups) {
        public Electors {
            if (!Electorate.isSize(size) || weight < 1 || weight > MAX_WEIGHT) {
                throw new IllegalArgumentException("no electorate has the size " + size + " and the weight " + weight);
            }
            if (weightless < 0 || weightless >= size) {
                throw new IllegalArgumentException(
                        "an electorate of " + size + " cannot have " + weightless + " electors without weight");
            }
        }

        /** An open electorate, or a list without groups in which every instance has weight. */
        Electors(int size, long weight, Optional<Hash> list) {
            this(size, 0, weight, list, Optional.empty());
        }

        /** An open electorate. Each instance has weight 1. */
        static Electors first(int total) {
            return new Electors(total, total, Optional.empty());
        }

        /** A list of instances, or groups of them, with their weights. */
        static Electors listed(Electorate electorate, List<Elector> electors) {
            int weightless = (int)
                    electors.stream().filter(elector -> elector.weight() == 0).count();
            long weight = electors.stream().mapToLong(Elector::weight).reduce(0, Math::addExact);
            return new Electors(
                    electorate.size(), weightless, weight, Optional.of(hashOf(electorate)), Groups.of(electorate));
        }
    }

    /**
     * What groups need (ledger.md, Groups).
     *
     * @param count number of groups
     * @param required number of groups that a value needs
     * @param perGroup number of votes for the value that make a group count
     */
    public record Groups(int count, int required, int perGroup) {
        public Groups {
            if (required < 1 || required > count || perGroup < 1) {
                throw new IllegalArgumentException(
                        "no rule requires " + perGroup + " votes in " + required + " of " + count + " groups");
            }
        }

        static Optional<Groups> of(Electorate electorate) {
            return electorate instanceof Electorate.Grouped grouped
                    ? Optional.of(new Groups(grouped.groups().size(), grouped.required(), grouped.perGroup()))
                    : Optional.empty();
        }
    }

    static Rules of(DecisionRules rules, Electors electors) {
        return new Rules(electors, rules.quorum(), rules.weighting(), rules.ballot());
    }

    /** The size of the electorate. */
    public int totalInstances() {
        return electors.size();
    }

    /**
     * The threshold for a result: for a plurality, the number of instances with weight that have to vote; for a
     * majority or supermajority, the weight that one value needs; for groups, the number of groups that one value
     * needs.
     */
    public long required() {
        // ledger.md, Decisions
        return switch (quorum) {
            case PLURALITY -> (electors.size() - electors.weightless()) / 2 + 1;
            case MAJORITY -> electors.weight() / 2 + 1;
            // The smallest w with 3w >= 2W, computed without a product that could overflow.
            case SUPERMAJORITY -> electors.weight() - electors.weight() / 3;
            case GROUPS -> electors.groups().orElseThrow().required();
        };
    }

    /** Whether only the instances of a list may vote. */
    public boolean isListed() {
        return electors.list().isPresent();
    }

    /** Whether the electors are exactly these instances, in any order, without groups. */
    public boolean listsExactly(List<String> instances) {
        return instances.size() == electors.size()
                && instances.stream().distinct().count() == instances.size()
                && electors.list().equals(Optional.of(hashOf(new Electorate.Listed(instances))));
    }

    /** Whether there is a last deadline, and it has passed at this time. */
    public boolean hasEnded(BlockTime now) {
        return ballot.end().filter(end -> !end.isAfter(now)).isPresent();
    }

    /** Whether votes are committed first and revealed later. */
    public boolean isSecret() {
        return ballot instanceof BallotRule.Secret;
    }

    /** Whether the electors, with their groups and thresholds if there are any, are exactly these. */
    public boolean hasElectorate(Electorate asked) {
        return asked instanceof Electorate.Open open
                ? !isListed() && electors.size() == open.total()
                : electors.list().filter(hashOf(asked)::equals).isPresent()
                        && electors.groups().equals(Groups.of(asked));
    }

    /** One of the rules, in the order in which they are compared. */
    public enum Part {
        ELECTORATE,
        QUORUM,
        WEIGHTING,
        /** Whether the ballot is open or secret. */
        BALLOT,
        DEADLINE
    }

    /**
     * Compares these rules with those that a decision would have if it were opened as asked, apart from the weights.
     *
     * @return the first rule that differs; empty if none does
     */
    public Optional<Part> firstDifference(DecisionRules asked) {
        if (!hasElectorate(asked.electorate())) {
            return Optional.of(Part.ELECTORATE);
        }
        if (quorum != asked.quorum()) {
            return Optional.of(Part.QUORUM);
        }
        if (weighting != asked.weighting()) {
            return Optional.of(Part.WEIGHTING);
        }
        if (isSecret() != (asked.ballot() instanceof BallotRule.Secret)) {
            return Optional.of(Part.BALLOT);
        }
        return ballot.equals(asked.ballot()) ? Optional.empty() : Optional.of(Part.DEADLINE);
    }

    QuorumProto.Decision.Rules toProto() {
        QuorumProto.Decision.Rules.Builder out = QuorumProto.Decision.Rules.newBuilder()
                .setTotalInstances(electors.size())
                .setWeightlessInstances(electors.weightless())
                .setTotalWeight(electors.weight())
                .setQuorum(quorum.toProto())
                .setWeighting(weighting.toProto())
                .setBallot(ballot.toProto());
        electors.list().ifPresent(hash -> out.setElectorateHash(ByteString.copyFrom(hash.toBytes())));
        electors.groups()
                .ifPresent(groups -> out.setGroups(groups.count())
                        .setRequiredGroups(groups.required())
                        .setPerGroup(groups.perGroup()));
        return out.build();
    }

    static Rules of(QuorumProto.Decision.Rules stored) {
        Electors electors = new Electors(
                stored.getTotalInstances(),
                stored.getWeightlessInstances(),
                stored.getTotalWeight(),
                stored.hasElectorateHash()
                        ? Optional.of(Hash.of(stored.getElectorateHash().toByteArray()))
                        : Optional.empty(),
                stored.getGroups() > 0
                        ? Optional.of(new Groups(stored.getGroups(), stored.getRequiredGroups(), stored.getPerGroup()))
                        : Optional.empty());
        return new Rules(
                electors,
                QuorumKind.of(stored.getQuorum()),
                Weighting.of(stored.getWeighting()),
                BallotRule.of(stored.getBallot()));
    }

    private static Hash hashOf(Electorate electorate) {
        return Sha256.hash(Encoding.encode(DecisionRules.encode(electorate).build()));
    }
}
