package io.quorate.simulator.scenario;

import io.quorate.protocol.port.Heuristic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/**
 * A fault that is injected at a time, in milliseconds from the start. A lasting fault ends when the network heals at
 * the latest. Nodes have their numbers in the genesis set.
 */
public sealed interface Fault {
    /** Start time in milliseconds. */
    long startMillis();

    /** A fault that lasts for some time. */
    sealed interface Lasting extends Fault {
        /** When it begins. */
        long fromMillis();

        @Override
        default long startMillis() {
            return fromMillis();
        }
    }

    /** A fault that happens at one moment. */
    sealed interface OneShot extends Fault {
        /** When it happens. */
        long atMillis();

        @Override
        default long startMillis() {
            return atMillis();
        }
    }

    /**
     * Splits the network: messages between nodes on different sides are lost.
     *
     * @param side for each node, the number of its side
     * @param noticed whether connections break; otherwise messages are lost silently
     */
    record Partition(long fromMillis, long untilMillis, List<Integer> side, boolean noticed) implements Lasting {
        /** Copies the list. */
        public Partition {
            side = List.copyOf(side);
        }
    }

    /** A partition whose sides shift: after each period every node is on the side of the node before it. */
    record MovingPartition(long fromMillis, long untilMillis, List<Integer> side, boolean noticed, long periodMillis)
            implements Lasting {
        /**
         * Copies the list.
         *
         * @throws IllegalArgumentException if the period is below 1 ms
         */
        public MovingPartition {
            if (periodMillis < 1) {
                throw new IllegalArgumentException("a partition moves after 1 ms or more, not " + periodMillis);
            }
            side = List.copyOf(side);
        }

        /** The successive partitions that it consists of. */
        public List<Partition> phases() {
            List<Partition> phases = new ArrayList<>();
            List<Integer> sides = new ArrayList<>(side);
            for (long from = fromMillis; from < untilMillis; from += periodMillis) {
                phases.add(new Partition(from, Math.min(untilMillis, from + periodMillis), sides, noticed));
                Collections.rotate(sides, 1);
            }
            return phases;
        }
    }

    /** Messages from one node to another are lost; the opposite direction works. */
    record OneWay(long fromMillis, long untilMillis, int from, int to) implements Lasting {}

    /** A link between two nodes is down in every other period. */
    record Flapping(long fromMillis, long untilMillis, int a, int b, long periodMillis) implements Lasting {}

    /**
     * Only some pairs of nodes connect, during the whole run and also after the network has healed. A scenario has at
     * most one graph. Without it, the validators are the only nodes and form a full mesh.
     *
     * @param fullNodes the member of each full node. These nodes are honest, and are numbered after the validators
     */
    record Graph(List<Integer> fullNodes, List<GraphLink> links) implements Fault {
        /** Copies the lists. */
        public Graph {
            fullNodes = List.copyOf(fullNodes);
            links = List.copyOf(links);
        }

        @Override
        public long startMillis() {
            return 0;
        }

        /** Whether two nodes may connect. */
        public boolean joins(int one, int other) {
            return links.stream().anyMatch(link -> link.joins(one, other));
        }

        /**
         * The most links that one of these nodes needs to reach another without using any further node, and at least 1.
         *
         * @throws ScenarioException if they are not connected
         */
        public int diameter(List<Integer> nodes) {
            int diameter = 1;
            for (int start : nodes) {
                Set<Integer> reached = new TreeSet<>(List.of(start));
                for (int hops = 1; reached.size() < nodes.size(); hops++) {
                    List<Integer> neighbours = nodes.stream()
                            .filter(node -> reached.stream().anyMatch(near -> joins(near, node)))
                            .toList();
                    if (!reached.addAll(neighbours)) {
                        throw new ScenarioException("the links " + links + " do not connect the nodes " + nodes);
                    }
                    diameter = Math.max(diameter, hops);
                }
            }
            return diameter;
        }
    }

    /** A node loses all its connections but the one to {@code relay}. */
    record BehindSentry(long fromMillis, long untilMillis, int node, int relay) implements Lasting {}

    /**
     * Hostile stand-ins replace some heuristics of all honest nodes (simulation.md, Liveness without heuristics).
     *
     * @param erratic whether they answer at random; otherwise they harm the views of honest leaders, and favour the others
     */
    record StandIns(List<Heuristic> heuristics, boolean erratic) implements Fault {
        /** Copies the list. */
        public StandIns {
            heuristics = List.copyOf(heuristics);
        }

        @Override
        public long startMillis() {
            return 0;
        }
    }

    /** A rule of a plan, in its text (attack-plans.md). Every Byzantine validator follows it, after its behaviors. */
    record Move(String rule) implements Fault {
        @Override
        public long startMillis() {
            return 0;
        }
    }

    /**
     * The network is timely from the start, so the run has no phases of healing. After the scenario's views, a client times its writes.
     *
     * @param views for how many views it writes
     * @param pauseMillis the longest pause between two writes
     * @param steadyPerSecond the rate at which another member writes meanwhile
     * @param fullDisks so many nodes, from node 1 on, have reached their disk reserve
     */
    record OnlyTimely(int views, long pauseMillis, int steadyPerSecond, int fullDisks) implements Fault {
        @Override
        public long startMillis() {
            return 0;
        }
    }

    /** A step of an honest node that may be slow. */
    enum Step {
        /** Each way to a block other than its leader's proposal. */
        FETCH,
        /** The execution of each block that has transactions. */
        EXECUTION,
        /** Each sync of the signing journal. */
        SYNC,
        /** Each signature of the consensus key. */
        SIGNATURE;

        /** Whether it is slow on all honest nodes. A slow disk or signer is that of node 0 alone. */
        public boolean isOfAll() {
            return this == FETCH || this == EXECUTION;
        }
    }

    /** A step takes a time, from the moment at which a client begins to time its writes. All but a fetch block the replica. */
    record SlowStep(Step step, long millis) implements Fault {
        @Override
        public long startMillis() {
            return 0;
        }
    }

    /** An honest node is killed and started again during each of so many timed writes. */
    record Restarts(int count, long downMillis) implements Fault {
        @Override
        public long startMillis() {
            return 0;
        }
    }

    /** The simulated signatures of votes are as long as those of another scheme, and the block limit is that scheme's default. */
    record LongSignatures(int bytes) implements Fault {
        @Override
        public long startMillis() {
            return 0;
        }
    }

    /** All messages that a node sends are delayed. */
    record SlowPeer(long fromMillis, long untilMillis, int node, long moreMillis) implements Lasting {}

    /**
     * The uplinks of the honest nodes have a finite speed during the whole run. Byzantine nodes send in no time.
     *
     * @param megabits the speeds in Mbit/s, in the order of the nodes; a shorter list is repeated
     */
    record Uplinks(List<Integer> megabits) implements Fault {
        /** Copies the list. */
        public Uplinks {
            megabits = List.copyOf(megabits);
        }

        /** Returns the lowest speed, in Mbit/s. */
        public int slowest() {
            return Collections.min(megabits);
        }

        @Override
        public long startMillis() {
            return 0;
        }
    }

    /** The uplink of an honest node is slower for a while. */
    record BandwidthLimit(long fromMillis, long untilMillis, int node, long bytesPerSecond) implements Lasting {}

    /**
     * A node is killed at a call to its disk or network, and started again.
     *
     * @param effects number of calls after {@code atMillis} before the kill
     * @param powerLoss whether data that was not synced may be lost; otherwise only the process dies
     * @param again number of calls during the following start before the node is killed a second time, if it is
     */
    record Crash(long atMillis, int node, int effects, boolean powerLoss, long downMillis, OptionalInt again)
            implements OneShot {
        /** Creates a crash without a second kill. */
        public Crash(long atMillis, int node, int effects, boolean powerLoss, long downMillis) {
            this(atMillis, node, effects, powerLoss, downMillis, OptionalInt.empty());
        }

        /** The same crash with a second kill during the following start. */
        public Crash andAgain(int calls) {
            return new Crash(atMillis, node, effects, powerLoss, downMillis, OptionalInt.of(calls));
        }
    }

    /**
     * Nodes are restarted one after the other, as for an upgrade.
     *
     * @param powerLoss whether data that was not synced may be lost
     * @param downMillis how long each node is down
     * @param everyMillis time between two stops; if it is shorter than the downtime, two nodes are down at once
     */
    record RollingRestart(long fromMillis, boolean powerLoss, long downMillis, long everyMillis) implements Lasting {}

    /** The power of all nodes fails at once. */
    record PowerCut(long atMillis, long downMillis) implements OneShot {}

    /** A node's clock jumps. */
    record ClockJump(long atMillis, int node, long byMillis) implements OneShot {}

    /** A node's clock runs fast by a number of millionths, or slow if that is negative. */
    record ClockDrift(long atMillis, int node, int perMillion) implements OneShot {}

    /** Each sync of a node's disk takes a given time. */
    record SlowDisk(long fromMillis, long untilMillis, int node, long syncMillis) implements Lasting {}

    /**
     * A sync of a node's disk blocks until a time. Meanwhile the node sends nothing and takes no input, but stays
     * connected.
     */
    record StalledDisk(long fromMillis, long untilMillis, int node) implements Lasting {}

    /**
     * A node cannot read old blocks and finalizations, also after a restart, until the network heals. It must keep
     * running.
     *
     * @param every the distance between two damaged heights; 1 for all
     */
    record DamagedHistory(long fromMillis, int node, int every) implements Lasting {}

    /** A node's disk is full: the node stops at its next write, and starts again once there is space. */
    record DiskFull(long atMillis, int node, long downMillis) implements OneShot {}

    /** A record in a node's journal is damaged while the node is down. The node must refuse every later start. */
    record BitRot(long atMillis, int node) implements OneShot {}

    /**
     * Honest nodes begin to write their state in checkpoints, and do so until the run ends. Other faults then meet
     * these writes. Without checkpoints, a start reads the log of all blocks.
     *
     * @param blocks number of blocks between two checkpoints
     */
    record Checkpoints(long atMillis, int blocks) implements OneShot {}

    /**
     * Computing takes time on every honest node, during the whole run. Byzantine nodes compute in no time.
     *
     * @param cores the cores that the threads of a node share
     * @param signatureMicros the time to verify a signature
     * @param nanosPerWorkUnit the time of a unit of execution (ledger.md, Work)
     */
    record Processors(int cores, long signatureMicros, long nanosPerWorkUnit) implements Fault {
        /** Returns processors that are about as fast as those of a small virtual machine. */
        public static Processors of(int cores) {
            return new Processors(cores, 100, 1);
        }

        @Override
        public long startMillis() {
            return 0;
        }
    }

    /**
     * A node's checkpoint, if it has one, is damaged while the node is down. The next start finds the damage. The
     * operator then moves the database away, and keeps the signing journal.
     */
    record CorruptCheckpoint(long atMillis, int node, long downMillis) implements OneShot {}

    /**
     * Nodes run snapshot sync throughout, and prune from this time until the run ends. A scenario has at most one.
     * Without it, the other faults of snapshots do nothing.
     *
     * @param kept number of newest blocks that a node keeps
     * @param snapshotInterval number of heights between two snapshots
     * @param archives the nodes that keep all blocks
     * @param waitsForValidators whether a node keeps more blocks while a validator lags
     */
    record Pruning(long atMillis, int kept, int snapshotInterval, List<Integer> archives, boolean waitsForValidators)
            implements OneShot {
        /** Copies the list. */
        public Pruning {
            archives = List.copyOf(archives);
        }
    }

    /** A node's database is deleted, and the node starts from a snapshot of its peers. It keeps its signing journal. */
    record SnapshotJoin(long atMillis, int node, long downMillis) implements OneShot {}

    /** A {@link Crash} whose calls are counted from the start of the node's next snapshot download. */
    record SyncCrash(long atMillis, int node, int effects, boolean powerLoss, long downMillis) implements OneShot {}

    /** A node serves snapshots badly: an honest one until the network heals, and never in a Byzantine way. */
    record SnapshotServerFault(long atMillis, int node, ServerBehavior behavior) implements OneShot {}

    /** A node loses its disk with the chain and the signing journal. It starts again with only its keys. */
    record DiskLost(long atMillis, int node, long downMillis) implements OneShot {}

    /** A node is started from an older copy of its whole disk. */
    record StaleCopy(long copiedMillis, long atMillis, int node, long downMillis) implements Fault {
        /**
         * Checks the order.
         *
         * @throws IllegalArgumentException if it is started before the copy is made
         */
        public StaleCopy {
            if (atMillis < copiedMillis) {
                throw new IllegalArgumentException("a copy is made before it is started");
            }
        }

        @Override
        public long startMillis() {
            return copiedMillis;
        }
    }

    /** A node is moved to an empty disk, into which the exported signing history is imported. */
    record Moved(long atMillis, int node, long downMillis) implements OneShot {}

    /** A node runs without any connection until a given time. */
    record LateLink(long fromMillis, long untilMillis, int node) implements Lasting {}

    /** A client submits many transactions to a node at once. */
    record Burst(long atMillis, int node, int transactions) implements OneShot {}

    /**
     * A fault that an application defines and carries out. It must be a record, because scenarios are compared and
     * stored by their components, and reports show its text and count it by the name of its class.
     */
    non-sealed interface OfApplication extends OneShot {}

    /**
     * An owner takes its validator out of the set. Later the members let it return by a proposal, and it joins again.
     */
    record Leave(long atMillis, int node, long awayMillis) implements OneShot {}

    /** A validator replaces its key. Its node is restarted with the new key as soon as that is in the set. */
    record Rotation(long atMillis, int node) implements OneShot {}

    /**
     * The members carry out a motion, when all earlier ones are done. They go on after the network has healed.
     */
    record Governance(long atMillis, Motion motion) implements OneShot {}

    /** A fault of a validator's signer. With any of these, the validator has its keys at a signer for the whole run. */
    sealed interface OfSigner extends Fault {
        /** The validator. */
        int node();
    }

    /**
     * Requests and answers take up to a given time, so they overtake each other. Some are lost, and some come twice.
     */
    record SlowSigner(long fromMillis, long untilMillis, int node, long maxMillis) implements Lasting, OfSigner {}

    /** A signer loses power after a number of calls to its disk, and is started again. */
    record SignerCrash(long atMillis, int node, int effects, long downMillis) implements OneShot, OfSigner {}

    /**
     * A signer's connection breaks after each period. Twins share their signer, so they take it over from each other.
     */
    record SignerTakeovers(long fromMillis, long untilMillis, int node, long periodMillis)
            implements Lasting, OfSigner {}

    /**
     * An intruder takes the signer over, asks for each pair of conflicting votes, and sends what it gets to all. Only
     * for a Byzantine validator, since these votes follow no other rule.
     *
     * @param floods whether it first tries to make the signer forget, by more votes of later rounds than that stores
     */
    record HostileNode(long atMillis, int node, boolean floods) implements OneShot, OfSigner {}
}
