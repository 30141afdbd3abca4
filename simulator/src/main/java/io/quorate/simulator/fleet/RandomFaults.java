package io.quorate.simulator.fleet;

import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Draws the faults of a {@link RandomMix}. All times are milliseconds. */
final class RandomFaults {
    /** Upper bound of the calls to disk and network during a start. */
    private static final int MAX_START_CALLS = 16;

    private final SeededRandom random;
    private final boolean dense;
    private final FaultBudget budget;
    private final int nodes;

    /** Faults begin before this time, which is about when the network heals at the earliest. */
    private final long horizon;

    private final List<Fault> faults = new ArrayList<>();

    /** The budget already counts the Byzantine validators. */
    RandomFaults(long seed, long views, boolean dense, FaultBudget budget) {
        this.random = SeededRandom.of(seed, "faults");
        this.dense = dense;
        this.budget = budget;
        this.nodes = budget.nodes();
        this.horizon = views * (dense ? 80 : 30);
    }

    long horizon() {
        return horizon;
    }

    List<Fault> all() {
        for (int count = random.happens(0.15) ? 0 : random.between(1, dense ? 7 : 13); count > 0; count--) {
            faults.add(random.happens(0.5) ? networkFault() : machineFault());
        }
        if (random.happens(0.2)) {
            long down = random.between(10L, 1_500L);
            faults.add(new Fault.RollingRestart(
                    time(), random.happens(0.4), down, random.between(down / 2 + 1, 3 * down)));
        }
        if (nodes > 2 && random.happens(0.3)) {
            long from = time();
            int node = random.below(nodes);
            int sentry = (node + random.between(1, nodes - 1)) % nodes;
            faults.add(new Fault.BehindSentry(from, from + random.between(1_000L, 20_000L), node, sentry));
        }
        // A checkpoint syncs the store, so only scenarios without them lose many blocks in a power cut.
        boolean checkpoints = random.happens(0.5);
        if (checkpoints) {
            faults.add(new Fault.Checkpoints(0, random.between(1, 12)));
        }
        for (int node : budget.untouched(random)) {
            addOperatorFaults(node, checkpoints);
        }
        return faults;
    }

    private Fault networkFault() {
        long from = time();
        long until = from + duration();
        int node = random.below(nodes);
        int other = random.below(nodes);
        return switch (random.below(8)) {
            case 0 -> new Fault.MovingPartition(from, until, sides(), random.happens(0.4), random.between(50L, 2_000L));
            case 1 -> new Fault.OneWay(from, until, node, other);
            case 2 -> new Fault.Flapping(from, until, node, other, scaled(20, 1_200));
            case 3 -> new Fault.SlowPeer(from, until, node, scaled(50, 2_000));
            case 4 -> new Fault.BandwidthLimit(from, until, node, random.between(2_000L, 200_000L));
            default -> new Fault.Partition(from, until, sides(), random.happens(0.4));
        };
    }

    private Fault machineFault() {
        long at = time();
        int node = random.below(nodes);
        return switch (random.below(15)) {
            case 0, 1 -> new Fault.PowerCut(at, scaled(10, 3_000));
            case 2 -> new Fault.ClockJump(at, node, scaled(0, 10_000) * (random.happens(0.5) ? 1 : -1));
            case 3 -> new Fault.ClockDrift(at, node, random.between(-50_000, 50_000));
            case 4 -> new Fault.SlowDisk(at, at + duration(), node, scaled(5, 800));
            case 5 -> new Fault.DiskFull(at, node, scaled(100, 5_000));
            case 6 -> new Fault.Burst(at, node, random.between(10, 300));
            case 7 -> new Fault.StalledDisk(at, at + duration(), node);
            case 8, 9 -> new Fault.DamagedHistory(at, node, random.between(1, 8));
            default -> {
                Fault.Crash crash = new Fault.Crash(at, node, random.below(40), random.happens(0.5), scaled(5, 8_000));
                yield random.happens(0.4) ? crash.andAgain(random.below(MAX_START_CALLS)) : crash;
            }
        };
    }

    /** What an honest node's operator does or suffers, as far as the budget allows. */
    private void addOperatorFaults(int node, boolean checkpoints) {
        if (random.happens(0.1)) {
            faults.add(new Fault.Rotation(time(), node));
        }
        if (random.happens(0.2) && budget.tryLeave(node)) {
            faults.add(new Fault.Leave(time(), node, random.between(200L, 10_000L)));
        } else if (random.happens(0.1) && budget.tryFail(node)) {
            faults.add(new Fault.BitRot(time(), node));
        } else if (random.happens(0.5) && budget.tryFail(node)) {
            addDiskLoss(node);
            // A damaged checkpoint costs a node its chain, so it hits only a node that may lose its whole disk.
            if (checkpoints && random.happens(0.5)) {
                faults.add(new Fault.CorruptCheckpoint(time(), node, random.between(10L, 3_000L)));
            }
        }
    }

    /** Faults around one node at about the same time: a power cut, a lost, old or moved disk, and late connections. */
    private void addDiskLoss(int node) {
        long at = time();
        long down = random.between(10L, 3_000L);
        if (random.happens(0.5)) {
            faults.add(new Fault.PowerCut(at, random.between(10L, 3_000L)));
        }
        faults.add(
                switch (random.below(4)) {
                    case 0 -> new Fault.StaleCopy(Math.max(0, at - random.between(0L, 5_000L)), at, node, down);
                    case 1 -> new Fault.Moved(at, node, down);
                    default -> new Fault.DiskLost(at, node, down);
                });
        boolean all = random.happens(0.2);
        for (int late = 0; late < nodes; late++) {
            if (all || (late == node && random.happens(0.5))) {
                faults.add(new Fault.LateLink(at, at + down + random.between(10L, 15_000L), late));
            }
        }
    }

    private long time() {
        return random.below(horizon);
    }

    /** Some faults last long enough to reveal a node that does not rebroadcast. */
    private long duration() {
        return random.happens(0.15) ? 30_000 : scaled(50, 12_000);
    }

    /** A time in a range, of which dense scenarios use the first quarter. */
    private long scaled(long minimum, long maximum) {
        return random.between(minimum, dense ? maximum / 4 : maximum);
    }

    /** Puts each node on one side of a partition. */
    private List<Integer> sides() {
        int count = random.happens(0.25) ? 3 : 2;
        return IntStream.range(0, nodes).mapToObj(node -> random.below(count)).toList();
    }
}
