package io.quorate.simulator.fleet;

import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Keeps a random scenario within what the protocol tolerates: the nodes that are Byzantine, break down for good or lose
 * their signing history have less than a third of the power, even while all that may leave the set are away.
 */
final class FaultBudget {
    private final List<Long> powers;
    private final SortedSet<Integer> taken = new TreeSet<>();
    private long faultyPower;
    private long stayingPower;

    FaultBudget(List<Long> powers) {
        this.powers = powers;
        stayingPower = powers.stream().mapToLong(Long::longValue).sum();
    }

    int nodes() {
        return powers.size();
    }

    /** The nodes that neither fail nor leave so far, in random order. */
    List<Integer> untouched(SeededRandom random) {
        List<Integer> nodes = new ArrayList<>();
        for (int node = 0; node < nodes(); node++) {
            if (!taken.contains(node)) {
                nodes.add(random.below(nodes.size() + 1), node);
            }
        }
        return nodes;
    }

    /** Counts a node as faulty, if the budget allows it. */
    boolean tryFail(int node) {
        return tryTake(node, faultyPower + powers.get(node), stayingPower);
    }

    /** Counts a node as away from the set, if the budget allows it. */
    boolean tryLeave(int node) {
        return tryTake(node, faultyPower, stayingPower - powers.get(node));
    }

    private boolean tryTake(int node, long faulty, long staying) {
        if (3 * faulty >= staying || !taken.add(node)) {
            return false;
        }
        faultyPower = faulty;
        stayingPower = staying;
        return true;
    }
}
