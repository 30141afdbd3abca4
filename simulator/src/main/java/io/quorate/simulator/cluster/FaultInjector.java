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
        if (fault instanceof Fault.Partition partition) {
            begin(partition);
        } else if (fault instanceof Fault.MovingPartition moving) {
            moving.phases().forEach(phase -> at(phase.fromMillis(), () -> begin(phase)));
        } else if (fault instanceof Fault.RollingRestart rolling) {
            restart(rolling);
        } else if (fault instanceof Fault.OneWay oneWay) {
            each(oneWay.from(), oneWay.to(), world.network()::cut);
            at(oneWay.untilMillis(), () -> each(oneWay.from(), oneWay.to(), world.network()::restore));
        } else if (fault instanceof Fault.Flapping flapping) {
            flap(flapping);
        } else if (fault instanceof Fault.BehindSentry behind) {
            world.topology().restrictTo(behind.node(), behind.relay());
            at(behind.untilMillis(), () -> world.topology().endRestriction(behind.node()));
        } else if (fault instanceof Fault.SlowPeer slow) {
            each(slow.node(), node -> world.network().addDelay(node.number(), slow.moreMillis() * 1_000));
            at(
                    slow.untilMillis(),
                    () -> each(slow.node(), node -> world.network().addDelay(node.number(), 0)));
        } else if (fault instanceof Fault.BandwidthLimit narrow) {
            each(narrow.node(), node -> {
                world.network().limitBandwidth(node.number(), narrow.bytesPerSecond());
                node.answers().excuseAll();
            });
            at(
                    narrow.untilMillis(),
                    () -> each(narrow.node(), node -> world.network().limitBandwidth(node.number(), 0)));
        } else if (fault instanceof Fault.Crash crash) {
            each(crash.node(), node -> node.killSoon(crash));
        } else if (fault instanceof Fault.PowerCut cut) {
            for (SimulatedNode node : world.machines()) {
                Duration down = Duration.ofMillis(cut.downMillis()).plusMillis(random.below(SLOW_START.toMillis()));
                node.kill(true, down, "loses power, as all do");
            }
        } else if (fault instanceof Fault.ClockJump jump) {
            each(jump.node(), node -> node.clock().jump(jump.byMillis()));
        } else if (fault instanceof Fault.ClockDrift drift) {
            each(
                    drift.node(),
                    node -> node.clock().drift(drift.perMillion(), world.queue().now()));
        } else if (fault instanceof Fault.SlowDisk slow) {
            each(slow.node(), node -> node.steps().setSyncTime(slow.syncMillis() * 1_000));
            at(slow.untilMillis(), () -> each(slow.node(), node -> node.steps().setSyncTime(0)));
        } else if (fault instanceof Fault.StalledDisk stalled) {
            each(stalled.node(), node -> node.stallDisk(stalled.untilMillis() * 1_000));
        } else if (fault instanceof Fault.DamagedHistory damaged) {
            each(damaged.node(), node -> node.history().damage(damaged.every()));
        } else if (fault instanceof Fault.DiskFull full) {
            each(full.node(), node -> node.fillDisk(Duration.ofMillis(full.downMillis())));
        } else if (fault instanceof Fault.BitRot rot) {
            each(rot.node(), node -> node.diskChanges().corruptJournal());
        } else if (fault instanceof Fault.Checkpoints checkpoints) {
            world.machines().forEach(node -> node.deferredState().checkpointEvery(checkpoints.blocks()));
        } else if (fault instanceof Fault.CorruptCheckpoint rot) {
            each(rot.node(), node -> node.diskChanges().corruptCheckpoint(Duration.ofMillis(rot.downMillis())));
        } else if (fault instanceof Fault.SnapshotJoin join) {
            each(join.node(), node -> node.sync().ifPresent(sync -> sync.rejoin(Duration.ofMillis(join.downMillis()))));
        } else if (fault instanceof Fault.SyncCrash crash) {
            each(crash.node(), node -> node.sync().ifPresent(sync -> sync.plan(crash)));
        } else if (fault instanceof Fault.SnapshotServerFault faulty) {
            each(
                    faulty.node(),
                    node -> node.sync().ifPresent(sync -> sync.server().behave(faulty.behavior())));
        } else if (fault instanceof Fault.DiskLost lost) {
            Duration down = Duration.ofMillis(lost.downMillis());
            each(lost.node(), node -> node.diskChanges().replaceDisk(down, "loses its disk", DiskCopy.EMPTY));
        } else if (fault instanceof Fault.StaleCopy stale) {
            Duration down = Duration.ofMillis(stale.downMillis());
            each(stale.node(), node -> {
                DiskCopy copy = node.diskChanges().copyDisk();
                at(
                        stale.atMillis(),
                        () -> node.diskChanges().replaceDisk(down, "is stopped for an old copy of its disk", copy));
            });
        } else if (fault instanceof Fault.Moved moved) {
            each(moved.node(), node -> node.diskChanges().move(Duration.ofMillis(moved.downMillis())));
        } else if (fault instanceof Fault.LateLink late) {
            world.topology().restrictTo(late.node(), late.node());
            at(late.untilMillis(), () -> world.topology().endRestriction(late.node()));
        } else if (fault instanceof Fault.OfSigner ofSigner) {
            disturb(world.signer(ofSigner.node()).orElseThrow(), ofSigner);
        } else if (fault instanceof Fault.Burst burst) {
            world.clients().burst(burst.node(), burst.transactions());
        } else if (fault instanceof Fault.OfApplication ofApplication) {
            world.clients().begin(ofApplication);
        } else if (fault instanceof Fault.Leave leave) {
            world.agenda().leave(leave.node(), leave.atMillis() + leave.awayMillis());
        } else if (fault instanceof Fault.Rotation rotation) {
            world.operators().rotate(rotation.node());
        } else if (fault instanceof Fault.Governance governance) {
            world.agenda().add(governance.motion());
        }
    }

    private void disturb(SimulatedSigner signer, Fault.OfSigner fault) {
        if (fault instanceof Fault.SlowSigner slow) {
            signer.slowDown(1_000 * slow.maxMillis());
            at(slow.untilMillis(), () -> signer.slowDown(0));
        } else if (fault instanceof Fault.SignerCrash crash) {
            signer.killSoon(crash);
        } else if (fault instanceof Fault.SignerTakeovers takeovers) {
            for (long time = takeovers.fromMillis(); time < takeovers.untilMillis(); time += takeovers.periodMillis()) {
                at(time, signer::disconnect);
            }
        } else if (fault instanceof Fault.HostileNode hostile
                && !world.scenario().isHonest(hostile.node())) {
            new SignerIntruder(world, world.machine(hostile.node()), signer).attack(hostile.floods());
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
