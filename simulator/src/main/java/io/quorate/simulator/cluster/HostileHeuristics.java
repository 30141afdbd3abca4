package io.quorate.simulator.cluster;

import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.types.PeerId;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.time.SeededRandom;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The stand-ins of one honest node (simulation.md, Liveness without heuristics). They know who is Byzantine. */
final class HostileHeuristics implements HeuristicFilter {
    /** These act during the whole run. The others would make it too slow for its motions, and act only in the timely phase. */
    private static final Set<Heuristic> OF_REPAIR = EnumSet.of(
            Heuristic.COMPACT_PROPOSALS, Heuristic.RESOLVER, Heuristic.STANDING_REQUESTS, Heuristic.REBROADCAST);

    private final World world;
    private final SimulatedNode node;
    private final Fault.StandIns standIns;
    private final SeededRandom random;

    HostileHeuristics(World world, SimulatedNode node, Fault.StandIns standIns) {
        this.world = world;
        this.node = node;
        this.standIns = standIns;
        this.random = SeededRandom.of(world.scenario().seed(), "stand-ins " + node.number());
    }

    private boolean replaces(Heuristic heuristic) {
        return standIns.heuristics().contains(heuristic)
                && (OF_REPAIR.contains(heuristic) || (world.isInTimelyPhase() && viewsTakeTime()));
    }

    /** A validator that is a quorum by itself, and never waits, would pass views without end at one instant. */
    private boolean viewsTakeTime() {
        return node.store()
                .head()
                .filter(head -> head.epoch().set().quorumSize() == 1)
                .isEmpty();
    }

    @Override
    public long choose(Heuristic heuristic, long answer, long least, long most) {
        if (!replaces(heuristic)) {
            return answer;
        }
        world.report(observer -> observer.stoodIn(heuristic));
        if (standIns.erratic()) {
            return random.pick(List.of(answer, least, most, random.between(least, most)));
        }
        return isMostWorst(heuristic) ? most : least;
    }

    /** Returns whether the greatest number, or yes, does the most harm now. */
    private boolean isMostWorst(Heuristic heuristic) {
        return switch (heuristic) {
            case SILENT_LEADERS, IDLE, MORE_TRANSACTIONS -> hasHonestLeader();
            case EPOCH_PROOFS -> true;
            case NULLIFY_AT_ONCE, BLOCK_BUDGET, COMPACT_PROPOSALS, RESOLVER, STANDING_REQUESTS, REBROADCAST -> false;
        };
    }

    private boolean hasHonestLeader() {
        return node.replica()
                .flatMap(replica -> replica.leader(replica.round())
                        .map(leader -> world.nodeOf(replica.round().epoch(), leader)))
                .filter(leader -> leader.isPresent() && world.scenario().isHonest(leader.getAsInt()))
                .isPresent();
    }

    /** The request is lost. An erratic stand-in may instead give it to a Byzantine node, or else to the peer that is furthest behind. */
    @Override
    public Optional<PeerId> route(PeerId answer) {
        if (!replaces(Heuristic.RESOLVER)) {
            return Optional.of(answer);
        }
        if (!decide(Heuristic.RESOLVER, true)) {
            return Optional.empty();
        }
        return world.machines().stream()
                .filter(node::isConnected)
                .min(Comparator.comparing(SimulatedNode::isHonest)
                        .thenComparing(peer -> peer.store().height()))
                .map(worst -> node.routes().to(worst).getFirst());
    }
}
