package io.quorate.simulator.cluster;

import io.quorate.protocol.types.PeerId;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The peer ids under which one node sees the others. A node has one lasting id, unless it {@linkplain
 * BehaviorKind#CHANGE_KEYS changes its keys}: then it holds one to three connections, and each new id sorts before all
 * earlier ones.
 */
final class Routes {
    private static final int MAX_CONNECTIONS = 3;
    private static final int FURTHER_NODES = 6;
    private static final String FURTHER = "further";

    private final Scenario scenario;

    /** The open connections of each node that changes its keys, oldest first. */
    private final Map<Integer, List<PeerId>> changing = new TreeMap<>();

    private int nextKey = Integer.MAX_VALUE;

    Routes(Scenario scenario) {
        this.scenario = scenario;
    }

    /** Returns the ids under which a node is connected, or will be when it connects. */
    List<PeerId> to(SimulatedNode other) {
        return other.changesKeys() ? List.copyOf(open(other)) : List.of(other.id());
    }

    /** Returns the ids of the further nodes that connect together with a node that {@linkplain BehaviorKind#FLOOD floods}. */
    static List<PeerId> ofFurtherNodes(SimulatedNode other) {
        return other.behaves(BehaviorKind.FLOOD)
                ? IntStream.range(0, FURTHER_NODES)
                        .mapToObj(number -> new PeerId(FURTHER + number + "-" + other.id()))
                        .toList()
                : List.of();
    }

    static boolean isOfFurtherNode(PeerId route) {
        return route.text().startsWith(FURTHER);
    }

    private List<PeerId> open(SimulatedNode other) {
        return changing.computeIfAbsent(
                other.number(),
                number -> Stream.generate(() -> newId(other))
                        .limit(1 + Math.floorMod(scenario.seed() + number, MAX_CONNECTIONS))
                        .collect(Collectors.toCollection(ArrayList::new)));
    }

    /** Replaces one id of a node that changes its keys, and returns the new one. */
    PeerId replace(SimulatedNode other, PeerId old) {
        PeerId fresh = newId(other);
        open(other).remove(old);
        open(other).add(fresh);
        return fresh;
    }

    private PeerId newId(SimulatedNode other) {
        return new PeerId(nextKey-- + "-" + other.id());
    }
}
