package io.quorate.simulator.fleet;

import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.GraphLink;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Gives a third of the random scenarios a graph and full nodes. The nodes that are honest and can always start again
 * form a random tree with further random links, so every graph in which they are connected can be drawn.
 */
final class RandomGraphs {
    private static final int MAX_FULL_NODES = 3;

    private final Scenario base;
    private final SeededRandom random;
    private final List<Integer> fullNodes = new ArrayList<>();
    private final List<GraphLink> links = new ArrayList<>();

    private RandomGraphs(Scenario base) {
        this.base = base;
        this.random = SeededRandom.of(base.seed(), "graph");
    }

    /** The scenario, perhaps with a graph. */
    static Scenario addTo(Scenario base) {
        RandomGraphs drawing = new RandomGraphs(base);
        return drawing.random.happens(1.0 / 3) ? drawing.scenario() : base;
    }

    private Scenario scenario() {
        List<Fault> faults = new ArrayList<>(base.faults());
        Fault.Graph graph = graph();
        faults.add(graph);
        for (Fault fault : base.faults()) {
            // Full nodes crash only where validators do, so that a scenario of sabotage gets no other fault.
            if (fault instanceof Fault.Crash crash && !fullNodes.isEmpty() && random.happens(0.5)) {
                faults.add(new Fault.Crash(
                        random.between(0, 2 * crash.atMillis()),
                        base.nodes() + random.below(fullNodes.size()),
                        crash.effects(),
                        crash.powerLoss(),
                        crash.downMillis()));
            }
        }
        return base.withFaults(faults).withDelays(delaysOfALink(graph));
    }

    /** The delays were drawn in relation to Delta, which bounds a whole path, so the links of a path share them. */
    private Delays delaysOfALink(Fault.Graph graph) {
        int hops = graph.diameter(IntStream.range(0, base.nodes() + fullNodes.size())
                .filter(this::isReliable)
                .boxed()
                .toList());
        Delays path = base.conditions().delays();
        return path.equals(Delays.LAN) || path.equals(Delays.WAN)
                ? path
                : new Delays(path.kind(), path.minMicros() / hops, path.maxMicros() / hops);
    }

    private Fault.Graph graph() {
        List<Integer> reliable = IntStream.range(0, base.nodes())
                .filter(this::isReliable)
                .boxed()
                .toList();
        List<Integer> exposed = new ArrayList<>(reliable);
        for (int count = random.between(0, MAX_FULL_NODES); count > 0; count--) {
            int node = base.nodes() + fullNodes.size();
            Integer member = random.pick(reliable);
            fullNodes.add(member);
            exposed.add(node);
            if (random.happens(0.5)) {
                // The node is a sentry: its validator has no other links than those to its sentries.
                exposed.remove(/* element */ member);
                links.add(new GraphLink(member, node));
            }
        }
        double density = random.pick(List.of(0.0, 0.2, 0.5, 0.9));
        List<Integer> connected = new ArrayList<>();
        while (!exposed.isEmpty()) {
            int node = exposed.remove(/* index */ random.below(exposed.size()));
            if (!connected.isEmpty()) {
                attach(node, random.pick(connected), connected, density);
            }
            connected.add(node);
        }
        List<Integer> all = new ArrayList<>(connected);
        for (int node = 0; node < base.nodes(); node++) {
            if (!isReliable(node)) {
                // An adversary with many links is a shortcut on which honest nodes might come to rely.
                attach(node, random.pick(connected), all, random.happens(0.6) ? 1 : density);
                all.add(node);
            }
        }
        return new Fault.Graph(fullNodes, links);
    }

    private void attach(int node, int parent, List<Integer> candidates, double density) {
        for (int candidate : candidates) {
            if (candidate == parent || random.happens(density)) {
                links.add(new GraphLink(candidate, node));
            }
        }
    }

    private boolean isReliable(int node) {
        return base.isHonest(node)
                && base.faults().stream().noneMatch(fault -> fault instanceof Fault.BitRot rot && rot.node() == node);
    }
}
