package io.quorate.simulator.cluster;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.simulator.byzantine.Adversaries;
import io.quorate.simulator.byzantine.Adversary;
import io.quorate.simulator.byzantine.AdversaryContext;
import io.quorate.simulator.byzantine.ByzantineBehavior;
import io.quorate.simulator.byzantine.StaleEvidenceSender;
import io.quorate.simulator.plan.Rule;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Makes a node Byzantine: runs the adversaries of its validator, and lets them see and use the node. */
final class ByzantineRole {
    private static final long ADVERSARY_TICK_MICROS = 100_000;

    /** network.md, Shares: a member can open 40 connections a second. */
    private static final long RECONNECT_MICROS = 25_000;

    private final World world;
    private final SimulatedNode node;
    private final Application application;
    private final LeaderState leaderState;
    private final ByzantineBehavior behavior;
    private final Optional<LinkFlood> flood;

    ByzantineRole(
            World world,
            SimulatedNode node,
            Connections connections,
            Application application,
            LeaderState leaderState,
            List<BehaviorKind> behaviors) {
        this.world = world;
        this.node = node;
        this.application = application;
        this.leaderState = leaderState;
        this.behavior = newBehavior(behaviors, adversaryContext(connections));
        this.flood = node.behaves(BehaviorKind.FLOOD)
                ? Optional.of(new LinkFlood(world, node, behavior.self()))
                : Optional.empty();
    }

    ByzantineBehavior behavior() {
        return behavior;
    }

    void tickAdversaries() {
        behavior.tick();
        flood.ifPresent(LinkFlood::tick);
        node.after(ADVERSARY_TICK_MICROS, this::tickAdversaries);
    }

    private ByzantineBehavior newBehavior(List<BehaviorKind> behaviors, AdversaryContext self) {
        List<Adversary> adversaries = new ArrayList<>();
        behaviors.forEach(kind -> adversaries.add(Adversaries.of(kind, self)));
        adversaries.add(Adversaries.of(
                world.scenario().moves().stream().map(Rule::parse).toList(), self));
        if (world.hasMotions()) {
            adversaries.add(new StaleEvidenceSender(self));
        }
        return new ByzantineBehavior(self, adversaries);
    }

    private AdversaryContext adversaryContext(Connections connections) {
        return new AdversaryContext(
                node.validator(),
                world.genesis().chain(),
                world.genesis().validators(),
                node::set,
                node.keys().signer(),
                world.keys().of(node.validator()).operator(),
                SeededRandom.of(world.scenario().seed(), "liar " + node.number()),
                connections::sendForged,
                new OwnNode());
    }

    private final class OwnNode implements AdversaryContext.OwnNode {
        @Override
        public OptionalInt leader(Round round) {
            return node.replica()
                    .flatMap(running -> running.leader(round))
                    .map(index -> world.nodeOf(round.epoch(), index))
                    .orElse(OptionalInt.empty());
        }

        @Override
        public int blockLimit() {
            return world.genesis().limits().bytes();
        }

        @Override
        public void submit(Transaction transaction) {
            world.clients().submitSoon(transaction, node);
        }

        @Override
        public Optional<Application.Execution> execute(BlockHeader header, List<Transaction> body) {
            return leaderState.execute(application, node.store(), header, body);
        }

        @Override
        public BlockTime now() {
            return node.clock().at(world.queue().now());
        }

        @Override
        public Optional<Round> round() {
            return node.replica().map(Replica::round);
        }

        @Override
        public boolean isAlly(int other) {
            return !world.scenario().isHonest(other);
        }

        @Override
        public void reconnect(int to) {
            world.machinesOf(to)
                    .forEach(other -> node.after(0, () -> {
                        if (node.isConnected(other)) {
                            node.disconnect(other);
                            other.disconnect(node);
                            node.after(RECONNECT_MICROS, () -> world.topology().connect(node, other));
                        }
                    }));
        }
    }
}
