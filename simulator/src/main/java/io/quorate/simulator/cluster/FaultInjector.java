package io.quorate.simulator.cluster;

import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Injects the faults of a scenario until the network heals. */
final class FaultInjector {
    private static final Duration SLOW_START = Duration.ofSeconds(2);

    private final World world;
    private final SeededRandom random;
    private boolean healed;

    FaultInjector(World world) {
        this.world = world;
        this.random = SeededRandom.of(world.scenario().seed(), "mishaps");
    }

    void plan() {
        Scenario scenario = world.scenario();
        for (Fault fault : scenario.faults()) {
            at(fault.startMillis(), () -> {
                world.report(observer -> observer.fault(world.queue().now(), fault));
                begin(fault);
            });
        }
    }

    private void at(long millis, Runnable action) {
        world.queue().at(millis * 1_000, () -> {
            if (!healed) {
                action.run();
            }
        });
    }

    private void begin(Fault fault) {
        switch (fault) {
            case Fault.Partition partition -> begin(partition);
            case Fault.MovingPartition moving ->
                moving.phases().forEach(phase -> at(phase.fromMillis(), () -> begin(phase)));
            case Fault.RollingRestart rolling -> restart(rolling);
            case Fault.OneWay oneWay -> {
                each(oneWay.from(), oneWay.to(), world.network()::cut);
                at(oneWay.untilMillis(), () -> each(oneWay.from(), oneWay.to(), world.network()::restore));
            }
            case Fault.Flapping flapping -> flap(flapping);
            case Fault.BehindSentry behind -> {
                world.topology().restrictTo(behind.node(), behind.relay());
                at(behind.untilMillis(), () -> world.topology().endRestriction(behind.node()));
            }
            case Fault.SlowPeer slow -> {
                each(slow.node(), node -> world.network().addDelay(node.number(), slow.moreMillis() * 1_000));
                at(
                        slow.untilMillis(),
                        () -> each(slow.node(), node -> world.network().addDelay(node.number(), 0)));
            }
            case Fault.BandwidthLimit narrow -> {
                each(narrow.node(), node -> {
                    world.network().limitBandwidth(node.number(), narrow.bytesPerSecond());
                    node.answers().excuseAll();
                });
                at(
                        narrow.untilMillis(),
                        () -> each(narrow.node(), node -> world.network().limitBandwidth(node.number(), 0)));
            }
            case Fault.Crash crash -> each(crash.node(), node -> node.killSoon(crash));
            case Fault.PowerCut cut -> {
                for (SimulatedNode node : world.machines()) {
                    Duration down = Duration.ofMillis(cut.downMillis()).plusMillis(random.below(SLOW_START.toMillis()));
                    node.kill(true, down, "loses power, as all do");
                }
            }
            case Fault.ClockJump jump -> each(jump.node(), node -> node.clock().jump(jump.byMillis()));
            case Fault.ClockDrift drift ->
                each(
                        drift.node(),
                        node -> node.clock()
                                .drift(drift.perMillion(), world.queue().now()));
            case Fault.SlowDisk slow -> {
                each(slow.node(), node -> node.steps().setSyncTime(slow.syncMillis() * 1_000));
                at(
                        slow.untilMillis(),
                        () -> each(slow.node(), node -> node.steps().setSyncTime(0)));
            }
            case Fault.StalledDisk stalled ->
                each(stalled.node(), node -> node.stallDisk(stalled.untilMillis() * 1_000));
            case Fault.DamagedHistory damaged ->
                each(damaged.node(), node -> node.history().damage(damaged.every()));
            case Fault.DiskFull full -> each(full.node(), node -> node.fillDisk(Duration.ofMillis(full.downMillis())));
            case Fault.BitRot rot -> each(rot.node(), node -> node.diskChanges().corruptJournal());
            case Fault.Checkpoints checkpoints ->
                world.machines().forEach(node -> node.deferredState().checkpointEvery(checkpoints.blocks()));
            case Fault.CorruptCheckpoint rot ->
                each(rot.node(), node -> node.diskChanges().corruptCheckpoint(Duration.ofMillis(rot.downMillis())));
            case Fault.SnapshotJoin join ->
                each(
                        join.node(),
                        node -> node.sync().ifPresent(sync -> sync.rejoin(Duration.ofMillis(join.downMillis()))));
            case Fault.SyncCrash crash -> each(crash.node(), node -> node.sync().ifPresent(sync -> sync.plan(crash)));
            case Fault.SnapshotServerFault faulty ->
                each(
                        faulty.node(),
                        node -> node.sync().ifPresent(sync -> sync.server().behave(faulty.behavior())));
            case Fault.DiskLost lost -> {
                Duration down = Duration.ofMillis(lost.downMillis());
                each(lost.node(), node -> node.diskChanges().replaceDisk(down, "loses its disk", DiskCopy.EMPTY));
            }
            case Fault.StaleCopy stale -> {
                Duration down = Duration.ofMillis(stale.downMillis());
                each(stale.node(), node -> {
                    DiskCopy copy = node.diskChanges().copyDisk();
                    at(
                            stale.atMillis(),
                            () -> node.diskChanges().replaceDisk(down, "is stopped for an old copy of its disk", copy));
                });
            }
            case Fault.Moved moved ->
                each(moved.node(), node -> node.diskChanges().move(Duration.ofMillis(moved.downMillis())));
            case Fault.LateLink late -> {
                world.topology().restrictTo(late.node(), late.node());
                at(late.untilMillis(), () -> world.topology().endRestriction(late.node()));
            }
            case Fault.OfSigner ofSigner ->
                disturb(world.signer(ofSigner.node()).orElseThrow(), ofSigner);
            case Fault.Burst burst -> world.clients().burst(burst.node(), burst.transactions());
            case Fault.OfApplication ofApplication -> world.clients().begin(ofApplication);
            case Fault.Leave leave -> world.agenda().leave(leave.node(), leave.atMillis() + leave.awayMillis());
            case Fault.Rotation rotation -> world.operators().rotate(rotation.node());
            case Fault.Governance governance -> world.agenda().add(governance.motion());
            // These describe the whole run, and are read when it is set up.
            case Fault.Graph _,
                    Fault.StandIns _,
                    Fault.Move _,
                    Fault.OnlyTimely _,
                    Fault.SlowStep _,
                    Fault.Restarts _,
                    Fault.LongSignatures _,
                    Fault.Uplinks _,
                    Fault.Processors _,
                    Fault.Pruning _ -> {}
        }
    }

    private void disturb(SimulatedSigner signer, Fault.OfSigner fault) {
        switch (fault) {
            case Fault.SlowSigner slow -> {
                signer.slowDown(1_000 * slow.maxMillis());
                at(slow.untilMillis(), () -> signer.slowDown(0));
            }
            case Fault.SignerCrash crash -> signer.killSoon(crash);
            case Fault.SignerTakeovers takeovers -> {
                for (long time = takeovers.fromMillis();
                        time < takeovers.untilMillis();
                        time += takeovers.periodMillis()) {
                    at(time, signer::disconnect);
                }
            }
            case Fault.HostileNode hostile
            when !world.scenario().isHonest(hostile.node()) ->
                new SignerIntruder(world, world.machine(hostile.node()), signer).attack(hostile.floods());
            case Fault.HostileNode _ -> {}
        }
    }

    private void restart(Fault.RollingRestart rolling) {
        Duration down = Duration.ofMillis(rolling.downMillis());
        for (int validator = 0; validator < world.scenario().allNodes(); validator++) {
            int next = validator;
            at(
                    rolling.fromMillis() + validator * rolling.everyMillis(),
                    () -> each(next, node -> node.kill(rolling.powerLoss(), down, "is restarted in its turn")));
        }
    }

    private void each(int validator, Consumer<SimulatedNode> action) {
        world.machinesOf(validator).forEach(action);
    }

    private void each(int from, int to, BiConsumer<Integer, Integer> action) {
        for (SimulatedNode one : world.machinesOf(from)) {
            for (SimulatedNode other : world.machinesOf(to)) {
                action.accept(one.number(), other.number());
            }
        }
    }

    private void begin(Fault.Partition partition) {
        acrossSides(partition, (one, other) -> {
            world.network().cut(one.number(), other.number());
            if (partition.noticed()) {
                one.disconnect(other);
            }
        });
        at(
                partition.untilMillis(),
                () -> acrossSides(partition, (one, other) -> {
                    world.network().restore(one.number(), other.number());
                    world.topology().connect(one, other);
                }));
    }

    private void acrossSides(Fault.Partition partition, BiConsumer<SimulatedNode, SimulatedNode> action) {
        List<SimulatedNode> machines = world.machines();
        for (SimulatedNode one : machines) {
            for (SimulatedNode other : machines) {
                int here = partition.side().get(one.member());
                int there = partition.side().get(other.member());
                if (here != there) {
                    action.accept(one, other);
                }
            }
        }
    }

    private void flap(Fault.Flapping flapping) {
        long now = world.queue().now() / 1_000;
        if (now >= flapping.untilMillis()) {
            return;
        }
        each(flapping.a(), flapping.b(), world.network()::cut);
        each(flapping.b(), flapping.a(), world.network()::cut);
        at(now + flapping.periodMillis(), () -> {
            each(flapping.a(), flapping.b(), world.network()::restore);
            each(flapping.b(), flapping.a(), world.network()::restore);
            at(now + 2 * flapping.periodMillis(), () -> flap(flapping));
        });
    }

    /** Ends all faults except Byzantine behavior, and starts the nodes that are down. */
    void heal() {
        healed = true;
        world.network().heal();
        world.report(observer -> observer.healed(world.queue().now()));
        for (SimulatedNode node : world.machines()) {
            world.signer(node.validator()).ifPresent(SimulatedSigner::endFaults);
            node.endFaults();
            node.start();
        }
        world.topology().heal();
    }
}
