package io.quorate.simulator.explore;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the messages that a replica can send next, after any events that make it send nothing. */
final class PossibleStatements {
    private final ReplicaStates replicaStates;
    private final Map<World, Reached> reached = new HashMap<>();
    private final Map<World, int[]> next = new HashMap<>();

    PossibleStatements(ReplicaStates replicaStates) {
        this.replicaStates = replicaStates;
    }

    /** A replica state, and the visible state of the two other honest replicas. */
    private record World(int id, ReplicaState.Shown first, ReplicaState.Shown second) {}

    /**
     * The states that a replica can reach without sending anything new, including the first one, and the states in
     * which it has just sent something new. Both are sorted.
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Reached(int[] silent, int[] speaking) {
        boolean becomes(int id) {
            return Arrays.binarySearch(silent, id) >= 0;
        }
    }

    /**
     * The states in which the replica has just sent its next message, given what the two other honest replicas have
     * sent. If two of them have sent the same messages and one can reach the other without sending more, only the
     * first is returned.
     */
    int[] next(int id, ReplicaState.Shown first, ReplicaState.Shown second) {
        World world = new World(id, first, second);
        int[] known = next.get(world);
        if (known == null) {
            known = minimal(world);
            next.put(world, known);
        }
        return known;
    }

    private int[] minimal(World world) {
        int[] all = reached(world).speaking();
        return Arrays.stream(all)
                .filter(one -> Arrays.stream(all).noneMatch(other -> covers(world, other, one)))
                .toArray();
    }

    private boolean covers(World world, int other, int one) {
        return other != one
                && replicaStates.state(one).saysNoMoreThan(replicaStates.state(other))
                && becomes(world, other, one)
                && (other < one || !becomes(world, one, other));
    }

    private boolean becomes(World world, int from, int to) {
        return reached(new World(from, world.first(), world.second())).becomes(to);
    }

    private Reached reached(World world) {
        Reached known = reached.get(world);
        if (known == null) {
            known = reach(world);
            reached.put(world, known);
        }
        return known;
    }

    private Reached reach(World world) {
        ReplicaState.Shown first = world.first();
        ReplicaState.Shown second = world.second();
        boolean noCrashes = !first.died() && !second.died();
        long proposals = first.proposals() | second.proposals();
        BitSet silent = new BitSet();
        BitSet saying = new BitSet();
        Deque<Integer> open = new ArrayDeque<>();
        open.add(world.id());
        silent.set(world.id());
        while (!open.isEmpty()) {
            int id = open.removeFirst();
            ReplicaState replicaState = replicaStates.state(id);
            List<Transition> edges = replicaStates.edges(id);
            for (int i = 0; i < edges.size(); i++) {
                Transition transition = edges.get(i);
                if (transition.isOpen(noCrashes, first.votes(), second.votes(), proposals)) {
                    int next = replicaStates.follow(id, transition);
                    if (next >= 0 && !replicaStates.state(next).saysNoMoreThan(replicaState)) {
                        saying.set(next);
                    } else if (next >= 0 && !silent.get(next)) {
                        silent.set(next);
                        open.add(next);
                    }
                }
            }
        }
        return new Reached(silent.stream().toArray(), saying.stream().toArray());
    }
}
