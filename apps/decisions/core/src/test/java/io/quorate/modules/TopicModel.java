package io.quorate.modules;

import io.quorate.crypto.hash.Hash;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.protocol.types.BlockTime;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A simple reference implementation of a decision in ledger.md: the rules and a list of votes and commitments.
 * Everything else is computed from these each time, with numbers that cannot overflow.
 *
 * @param weights the weights of the listed instances when the decision opened; empty for an open electorate
 * @param acts the votes, or the commitments with their reveals, in order
 * @param reveals the indexes of the revealed commitments, in the order of their reveals
 * @param closed the time of the block that recorded the closing, if there is one
 */
record TopicModel(
        String opener,
        DecisionRules rules,
        Map<String, BigInteger> weights,
        List<Act> acts,
        List<Integer> reveals,
        Optional<BlockTime> closed,
        boolean pruned,
        boolean dropped) {
    /** A vote or commitment. The value is empty until it is revealed. */
    record Act(String sender, String instance, Optional<Hash> commitment, Optional<String> value) {}

    static TopicModel opened(String opener, DecisionRules rules, Map<String, BigInteger> weights) {
        return new TopicModel(opener, rules, weights, List.of(), List.of(), Optional.empty(), false, false);
    }

    TopicModel with(Act act) {
        List<Act> more = new ArrayList<>(acts);
        more.add(act);
        return new TopicModel(opener, rules, weights, more, reveals, closed, pruned, dropped);
    }

    TopicModel revealing(int index, String value) {
        List<Act> changed = new ArrayList<>(acts);
        Act act = acts.get(index);
        changed.set(index, new Act(act.sender(), act.instance(), act.commitment(), Optional.of(value)));
        List<Integer> more = new ArrayList<>(reveals);
        more.add(index);
        return new TopicModel(opener, rules, weights, changed, more, closed, pruned, dropped);
    }

    TopicModel closedAt(BlockTime time) {
        return new TopicModel(opener, rules, weights, acts, reveals, Optional.of(time), pruned, dropped);
    }

    TopicModel withoutVotes() {
        return new TopicModel(opener, rules, weights, acts, reveals, closed, true, dropped);
    }

    TopicModel forgotten() {
        return new TopicModel(opener, rules, weights, acts, reveals, closed, true, true);
    }

    boolean secret() {
        return rules.ballot() instanceof BallotRule.Secret;
    }

    Optional<Act> actOf(String instance) {
        return acts.stream().filter(act -> act.instance().equals(instance)).findFirst();
    }

    boolean mayVote(String topic, String instance) {
        if (!weights.isEmpty()) {
            return weights.containsKey(instance);
        }
        return BuiltInModel.isShared(topic) || BuiltInModel.member(instance).equals(BuiltInModel.member(opener));
    }

    /** The votes with a known value, in order. */
    List<Act> counted() {
        return acts.stream().filter(act -> act.value().isPresent()).toList();
    }

    Status status(BlockTime now) {
        return secret() ? secretStatus(now) : openStatus(now);
    }

    private Status openStatus(BlockTime now) {
        for (int votes = 1; votes <= acts.size(); votes++) {
            List<Act> soFar = acts.subList(0, votes);
            if (isDecidedBy(soFar)) {
                return Status.DECIDED;
            }
            if (rules.quorum() != QuorumKind.PLURALITY && !canStillBeDecided(soFar)) {
                return Status.NO_CONSENSUS;
            }
        }
        boolean late = rules.ballot().end().isPresent()
                && now.millis() >= rules.ballot().end().get().millis();
        return late ? Status.EXPIRED : Status.OPEN;
    }

    private Status secretStatus(BlockTime now) {
        BallotRule.Secret deadlines = (BallotRule.Secret) rules.ballot();
        boolean allRevealed = !acts.isEmpty() && counted().size() == acts.size();
        boolean late = now.millis() >= deadlines.reveals().millis();
        if (allRevealed || late) {
            if (isDecidedBy(counted())) {
                return Status.DECIDED;
            }
            boolean hopeless = allRevealed || !canStillBeDecided(counted());
            return hopeless && rules.quorum() != QuorumKind.PLURALITY ? Status.NO_CONSENSUS : Status.EXPIRED;
        }
        return now.millis() < deadlines.commits().millis() ? Status.COMMITTING : Status.REVEALING;
    }

    Optional<String> result(BlockTime now) {
        return status(now) == Status.DECIDED ? winning().value() : Optional.empty();
    }

    private boolean isDecidedBy(List<Act> votes) {
        if (rules.quorum() == QuorumKind.PLURALITY) {
            long weightless =
                    weights.values().stream().filter(BigInteger.ZERO::equals).count();
            return 2 * votes.stream().filter(act -> weightOf(act).signum() > 0).count()
                    > rules.electorate().size() - weightless;
        }
        if (rules.electorate() instanceof Electorate.Grouped grouped) {
            return votes.stream().anyMatch(act -> groupsFor(grouped, act.value(), votes, false) >= grouped.required());
        }
        return votes.stream().anyMatch(act -> isEnough(weightOf(act.value().orElseThrow(), votes)));
    }

    /** Whether some value would win with all remaining votes. */
    private boolean canStillBeDecided(List<Act> votes) {
        if (rules.electorate() instanceof Electorate.Grouped grouped) {
            return Stream.concat(votes.stream().map(Act::value), Stream.of(Optional.of("new")))
                    .anyMatch(value -> groupsFor(grouped, value, votes, true) >= grouped.required());
        }
        BigInteger cast = votes.stream().map(this::weightOf).reduce(BigInteger.ZERO, BigInteger::add);
        BigInteger left = total().subtract(cast);
        return isEnough(left)
                || votes.stream()
                        .anyMatch(act -> isEnough(
                                weightOf(act.value().orElseThrow(), votes).add(left)));
    }

    /** Number of groups with enough votes for a value, or with {@code all} if all remaining votes are for it. */
    private static long groupsFor(Electorate.Grouped rule, Optional<String> value, List<Act> votes, boolean all) {
        return rule.groups().stream()
                .filter(group -> group.stream()
                                .filter(instance -> votes.stream()
                                        .filter(act -> act.instance().equals(instance))
                                        .findFirst()
                                        .map(act -> act.value().equals(value))
                                        .orElse(all))
                                .count()
                        >= rule.perGroup())
                .count();
    }

    private boolean isEnough(BigInteger weight) {
        if (rules.quorum() == QuorumKind.MAJORITY) {
            return weight.multiply(BigInteger.TWO).compareTo(total()) > 0;
        }
        return weight.multiply(BigInteger.valueOf(3)).compareTo(total().multiply(BigInteger.TWO)) >= 0;
    }

    /**
     * The vote with which the winning value reached its weight. Among the values with the most weight, the first to
     * reach it wins.
     */
    Act winning() {
        List<Act> votes = counted();
        if (rules.quorum() == QuorumKind.GROUPS) {
            return votes.get(votes.size() - 1); // the decision was closed by it
        }
        BigInteger most = votes.stream()
                .map(act -> weightOf(act.value().orElseThrow(), votes))
                .max(BigInteger::compareTo)
                .orElseThrow();
        for (int end = 1; end <= votes.size(); end++) {
            String value = votes.get(end - 1).value().orElseThrow();
            if (weightOf(value, votes.subList(0, end)).equals(most)) {
                return votes.get(end - 1);
            }
        }
        throw new IllegalStateException("no value has the most weight");
    }

    BigInteger weightOf(String value, List<Act> votes) {
        return votes.stream()
                .filter(act -> act.value().orElseThrow().equals(value))
                .map(this::weightOf)
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    BigInteger weightOf(Act act) {
        return weights.getOrDefault(act.instance(), BigInteger.ONE);
    }

    private BigInteger total() {
        return weights.isEmpty()
                ? BigInteger.valueOf(rules.electorate().size())
                : weights.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
    }
}
