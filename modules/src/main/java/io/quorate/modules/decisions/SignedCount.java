package io.quorate.modules.decisions;

import io.quorate.chain.module.Encoding;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Counts the votes of a signed decision from the beginning. Its electors have equal weight, so a list without groups is
 * counted as groups of one elector each. Not thread-safe.
 */
public final class SignedCount {
    private final Rules.Groups rule;
    private final Map<String, Integer> groupOf = new TreeMap<>();
    private final Map<String, Count.Tally> tallies = new TreeMap<>();
    private GroupVotes groups;
    private Count count = Count.NONE;

    SignedCount(Rules rules, List<Elector> electors) {
        rule = rules.electors()
                .groups()
                .orElseGet(() -> new Rules.Groups(electors.size(), Math.toIntExact(rules.required()), 1));
        List<Elector> grouped = new ArrayList<>();
        for (Elector elector : electors) {
            int group = elector.group() > 0 ? elector.group() : grouped.size() + 1;
            grouped.add(new Elector(elector.instance(), elector.weight(), group));
            groupOf.put(elector.instance(), group);
        }
        groups = GroupVotes.none(grouped);
    }

    /** Whether a decision by these rules could have a result if only some of its electors voted. */
    public static boolean canDecide(DecisionRules rules, List<Elector> electors, Predicate<String> votes) {
        SignedCount count =
                new SignedCount(Rules.of(rules, Rules.Electors.listed(rules.electorate(), electors)), electors);
        electors.stream().map(Elector::instance).filter(votes.negate()).forEach(count::exclude);
        return count.settled().isEmpty();
    }

    /** Counts the vote of the ballot with this number. */
    void add(String instance, String value, int number) {
        Hash hash = Sha256.hash(Encoding.utf8(value));
        int group = group(instance);
        groups = groups.plus(group, hash);
        long weight = groups.votesFor(hash, group) == rule.perGroup() ? 1 : 0;
        Count.Tally tally =
                tallies.merge(value, new Count.Tally(weight, number), (before, first) -> before.plus(weight, number));
        count = count.revealing(value, tally, weight);
    }

    /** Notes that an elector adds no vote to the tally, now or later. */
    void exclude(String instance) {
        groups = groups.without(group(instance));
    }

    private int group(String instance) {
        return Objects.requireNonNull(groupOf.get(instance), "a ballot is not of an elector");
    }

    /** The final status, if the remaining votes cannot change it. */
    Optional<Decision.Status> settled() {
        if (tallies.values().stream().anyMatch(tally -> tally.weight() >= rule.required())) {
            return Optional.of(Decision.Status.DECIDED);
        }
        return groups.canHaveResult(rule) ? Optional.empty() : Optional.of(Decision.Status.NO_CONSENSUS);
    }

    /** @param ballots the number of all ballots, in the tally or not */
    Count toCount(int ballots) {
        return new Count(ballots, count.votes(), 0, count.weight(), count.leading());
    }
}
