package io.quorate.simulator.cluster;

import io.quorate.simulator.scenario.Fault;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Decides which nodes connect to each other, and connects them. */
final class Topology {
    /** Clusters with more nodes than this are large: all nodes connect in one step, and runs are shorter. */
    static final int LARGE_CLUSTER = 50;

    private final List<SimulatedNode> nodes;
    private final Optional<Fault.Graph> graph;
    /** For each twin, the validators that it does not connect to. */
    private final TreeMap<Integer, Set<Integer>> excludedPeers = new TreeMap<>();
    /** Validators that connect to a single other validator, and which one that is. */
    private final TreeMap<Integer, Integer> onlyPeer = new TreeMap<>();

    private boolean allConnected;
    private boolean together;

    /** Connects the nodes of this list, which may still grow. */
    Topology(List<SimulatedNode> nodes, Optional<Fault.Graph> graph) {
        this.nodes = nodes;
        this.graph = graph;
    }

    /** A node never connects to these validators. */
    void exclude(int node, Set<Integer> validators) {
        excludedPeers.put(node, validators);
    }

    /** Connects a node that has started with all others that it may connect to. */
    void connectAll(SimulatedNode node) {
        if ((nodes.size() <= LARGE_CLUSTER && !together) || allConnected) {
            nodes.forEach(other -> connect(node, other));
        }
    }

    /**
     * Connects all nodes of a large cluster in one step. If they connected one by one, the first nodes would report few
     * peers, and each vote would be relayed to all during the first half second.
     */
    void connectAllNodes() {
        allConnected = true;
        for (SimulatedNode one : nodes) {
            one.connect(nodes.stream()
                    .filter(other -> other.isOnline() && mayConnect(one, other))
                    .toList());
        }
    }

    /** Connects two nodes if both run and may connect to each other. */
    void connect(SimulatedNode one, SimulatedNode other) {
        if (one.isOnline() && other.isOnline() && mayConnect(one, other)) {
            if (!one.isConnected(other)) {
                one.connect(List.of(other));
            }
            if (!other.isConnected(one)) {
                other.connect(List.of(one));
            }
        }
    }

    private boolean mayConnect(SimulatedNode one, SimulatedNode other) {
        return one.validator() != other.validator()
                && accepts(one, other)
                && accepts(other, one)
                && graph.map(links -> links.joins(one.validator(), other.validator()))
                        .orElse(true);
    }

    private boolean accepts(SimulatedNode one, SimulatedNode other) {
        return !excludedPeers.getOrDefault(one.number(), Collections.emptySet()).contains(other.validator())
                && onlyPeer.getOrDefault(one.validator(), other.validator()) == other.validator();
    }

    /** Restricts a validator to connections with one other validator. */
    void restrictTo(int validator, int relay) {
        onlyPeer.put(validator, relay);
        for (SimulatedNode node : nodes) {
            for (SimulatedNode other : nodes) {
                if (node.validator() == validator && other != node && !accepts(node, other)) {
                    node.disconnect(other);
                    other.disconnect(node);
                }
            }
        }
    }

    /** Ends the restriction of a validator and connects it to all others. */
    void endRestriction(int validator) {
        onlyPeer.remove(validator);
        nodes.stream().filter(node -> node.validator() == validator).forEach(this::connectAll);
    }

    /** Ends all restrictions and connects all nodes that the graph joins. */
    void heal() {
        onlyPeer.clear();
        for (SimulatedNode one : nodes) {
            for (SimulatedNode other : nodes) {
                connect(one, other);
            }
        }
    }

    /** Breaks all connections of a node that stopped. */
    void disconnectAll(SimulatedNode node) {
        node.forgetConnections();
        for (SimulatedNode other : nodes) {
            if (other != node) {
                other.disconnect(node);
            }
        }
    }

    /** Lets nodes wait for {@link #connectAllNodes}, even in a small cluster. */
    void startTogether() {
        together = true;
    }
}
