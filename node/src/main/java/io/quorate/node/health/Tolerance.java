package io.quorate.node.health;

import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * How many faults a validator set tolerates (consensus.md, Powers and quorums). Voting power decides, so the numbers of
 * validators hold for the worst case, in which the most powerful ones fail.
 *
 * @param crashes how many validators may crash while blocks still become final
 * @param byzantine how many validators may be Byzantine without conflicting final blocks
 */
public record Tolerance(ValidatorSet set, int crashes, int byzantine) {
    public static Tolerance of(ValidatorSet set) {
        return of(set, any -> true);
    }

    /** What is left if only some validators can be relied on. The power of the others still counts towards the total. */
    public static Tolerance of(ValidatorSet set, Predicate<Validator> trusted) {
        List<VotingPower> powers =
                set.validators().stream().filter(trusted).map(Validator::power).toList();
        return new Tolerance(set, crashesAmong(powers, set.total()), byzantineAmong(powers, set.total()));
    }

    /** How many of the voting validators may crash, in a set with this total power. */
    public static int crashesAmong(List<VotingPower> voting, VotingPower total) {
        return dispensable(voting, total.leastQuorum().units());
    }

    /** How many of the trusted validators may be Byzantine, in a set with this total power. */
    static int byzantineAmong(List<VotingPower> trusted, VotingPower total) {
        return dispensable(trusted, total.units() - total.toleratedByzantine().units());
    }

    /** How many of these validators may fail before the rest has less than the needed power. */
    private static int dispensable(List<VotingPower> powers, long needed) {
        long spare = powers.stream().mapToLong(VotingPower::units).sum() - needed;
        return within(powers, new VotingPower(Math.max(0, spare)));
    }

    /** How many of the greatest of these powers together are at most the limit. */
    public static int within(List<VotingPower> powers, VotingPower limit) {
        List<VotingPower> strongest =
                powers.stream().sorted(Comparator.reverseOrder()).toList();
        VotingPower power = VotingPower.NONE;
        int count = 0;
        while (count < strongest.size() && power.plus(strongest.get(count)).compareTo(limit) <= 0) {
            power = power.plus(strongest.get(count++));
        }
        return count;
    }

    /** Whether the set tolerates no Byzantine validator. */
    public boolean toleratesNoByzantineFault() {
        return byzantine == 0;
    }

    /** What one Byzantine validator can do to a set that tolerates none: {@code halt}, or {@code halt or fork}. */
    public String threat() {
        List<Long> powers = set.validators().stream()
                .map(validator -> validator.power().units())
                .sorted(Comparator.reverseOrder())
                .toList();
        // A fork needs two groups of the others, each of which is a quorum together with the strongest validator.
        long[] groups = new long[2];
        powers.stream().skip(1).forEach(power -> groups[groups[0] <= groups[1] ? 0 : 1] += power);
        boolean forks = powers.getFirst() + Math.min(groups[0], groups[1])
                >= set.total().leastQuorum().units();
        return forks || crashes > 0 ? "halt or fork" : "halt";
    }

    /** One line for the operator. */
    public String text(ValidatorNames names) {
        return "Byzantine faults tolerated: " + byzantine + " of " + set.size() + " validators"
                + (toleratesNoByzantineFault()
                        ? " (one can " + threat() + " the chain; four equal validators tolerate one)"
                        : "")
                + "; crash faults tolerated: " + crashes
                + (crashes == 0 ? ", as there is no quorum without " + indispensable(names) : "");
    }

    /** The validators without which the others cannot form a quorum. */
    private String indispensable(ValidatorNames names) {
        long needed = set.total().leastQuorum().units();
        return set.validators().stream()
                .filter(validator -> set.total().units() - validator.power().units() < needed)
                .map(validator ->
                        names.of(validator.key()) + " (power " + validator.power() + " of " + set.total() + ")")
                .collect(Collectors.joining(" and "));
    }
}
