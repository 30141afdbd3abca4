package io.quorate.simulator.check;

import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks on a healed network that all nodes enter views and finalize blocks soon after the first one. See consensus.md,
 * Repair: a node that only catches up through the next status, half a second later, is too late. Times are in
 * microseconds.
 */
public final class ProgressCheck {
    private static final int MAX_ROUNDS = 64;

    private final long boundMicros;
    private final long finalMicros;
    private final TreeMap<Height, Long> firstFinal = new TreeMap<>();
    private final List<Height> heights = new ArrayList<>();
    private final TreeMap<Round, Long> first = new TreeMap<>();
    private final List<Round> reached = new ArrayList<>();
    /**
     * The current epoch of each node and when the node entered it. Entering an epoch takes extra time, so deadlines of
     * its rounds count from there.
     */
    private final List<Map.Entry<Epoch, Long>> arrived = new ArrayList<>();

    /**
     * Creates a check without any node.
     *
     * @param boundMicros maximum time between the first and the last node that enter a view
     * @param finalMicros maximum time between the first and the last node that finalize a block, including the time to
     *     fetch it
     */
    public ProgressCheck(long boundMicros, long finalMicros) {
        this.boundMicros = boundMicros;
        this.finalMicros = finalMicros;
    }

    /** Adds a node with its current round and height. */
    public void watch(Round round, Height height, long now) {
        reached.add(round);
        heights.add(height);
        arrived.add(Map.entry(round.epoch(), now));
    }

    /** A node finalized a block. */
    public void finalized(int node, Height height, long now) {
        check(node, height, now);
        heights.set(node, height);
        firstFinal.putIfAbsent(height, now);
        if (firstFinal.size() > MAX_ROUNDS) {
            firstFinal.pollFirstEntry();
        }
    }

    private void check(int node, Height upTo, long now) {
        if (!upTo.isAfter(heights.get(node))) {
            return;
        }
        for (Map.Entry<Height, Long> entry :
                firstFinal.subMap(heights.get(node), false, upTo, true).entrySet()) {
            if (now - entry.getValue() > finalMicros) {
                throw new Violation(
                        Invariant.PROPAGATION,
                        "a node is at height " + heights.get(node) + ", " + (now - entry.getValue()) / 1_000
                                + " ms after another was at " + entry.getKey());
            }
        }
    }

    /** A node entered a round. Nodes are numbered in the order in which they were added. */
    public void entered(int node, Round round, long now) {
        if (!arrived.get(node).getKey().equals(round.epoch())) {
            arrived.set(node, Map.entry(round.epoch(), now));
        }
        check(node, round, now);
        reached.set(node, round);
        first.putIfAbsent(round, now);
        if (first.size() > MAX_ROUNDS) {
            first.pollFirstEntry();
        }
    }

    /** Checks whether a node has missed a deadline by now. */
    public void check(long now) {
        for (int node = 0; node < reached.size(); node++) {
            if (!first.isEmpty()) {
                check(node, first.lastKey(), now);
            }
            if (!firstFinal.isEmpty()) {
                check(node, firstFinal.lastKey(), now);
            }
        }
    }

    private void check(int node, Round upTo, long now) {
        if (!upTo.isAfter(reached.get(node))) {
            return;
        }
        for (Map.Entry<Round, Long> entry :
                first.subMap(reached.get(node), false, upTo, true).entrySet()) {
            Round round = entry.getKey();
            if (!round.epoch().equals(arrived.get(node).getKey())) {
                continue;
            }
            long since = Math.max(entry.getValue(), arrived.get(node).getValue());
            if (now - since > boundMicros) {
                throw new Violation(
                        Invariant.PROPAGATION,
                        "a node is in round " + reached.get(node) + ", " + (now - since) / 1_000
                                + " ms after another entered round " + round);
            }
        }
    }
}
