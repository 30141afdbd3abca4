package io.quorate.node.memory;

import io.quorate.protocol.consensus.BlockMemory;
import io.quorate.protocol.limits.NodeSize;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The setting {@code --memory}, and the shares into which it is divided (limits.md, Memory).
 * All sizes are in bytes.
 *
 * @param total all that the process may take, except for the page cache of the state tree's files
 */
public record MemoryBudget(long total) {
    private static final long MB = 1_000_000;
    private static final long MIN_TOTAL = 512 * MB;
    private static final long MAX_TOTAL = 1_000_000 * MB;
    private static final long FULL_TOTAL = 2_000 * MB;
    private static final long SMALL_STORE = 150 * MB;

    /** The part of the total that does not grow with it, and so says nothing about the room for queues. */
    private static final long FIXED = 215 * MB;

    private static final Pattern SIZE = Pattern.compile("(?i)([0-9]{1,9}(?:\\.[0-9]{1,3})?) ?([MG])(i?)B?");

    /** The least with which a node works. */
    public static final MemoryBudget MINIMUM = new MemoryBudget(MIN_TOTAL);

    /** From this on queues have their full size. In longer ones messages would only wait longer. */
    public static final MemoryBudget FULL_QUEUES = new MemoryBudget(FULL_TOTAL);

    /**
     * Checks the range.
     *
     * @throws IllegalArgumentException with a message that follows the value in an error
     */
    public MemoryBudget {
        if (total < MIN_TOTAL) {
            throw new IllegalArgumentException("is too little for a node: give at least 512MB");
        }
        if (total > MAX_TOTAL) {
            throw new IllegalArgumentException("is too much: give at most 1000GB");
        }
    }

    /**
     * Reads a size in MB, GB, MiB or GiB, rounded down to whole MB. The B may be left out.
     *
     * @throws IllegalArgumentException with a message that follows the value in an error
     */
    public static MemoryBudget parse(String text) {
        Matcher size = SIZE.matcher(text);
        if (!size.matches()) {
            throw new IllegalArgumentException("is not a size: give a number with MB, GB, MiB or GiB, such as 2GB");
        }
        double unit =
                Math.pow(size.group(3).isEmpty() ? 1_000 : 1_024, size.group(2).equalsIgnoreCase("M") ? 2 : 3);
        return new MemoryBudget(Math.round(Double.parseDouble(size.group(1)) * unit) / MB * MB);
    }

    /**
     * The default for each of some nodes that are started together. A container's limit is meant for them, apart from
     * some page cache. A machine also runs other programs, and often three or four nodes.
     */
    public static MemoryBudget byDefault(MachineMemory machine, int nodes) {
        long share = machine.isContainer() ? machine.bytes() * 3 / 4 / nodes : machine.bytes() / Math.max(6, 2 * nodes);
        return new MemoryBudget(Math.max(MIN_TOTAL, Math.min(FULL_TOTAL, share / MB * MB)));
    }

    /** The store's caches and write buffers, outside the heap, which grow only beyond the largest default. Up to half is direct memory. */
    public long store() {
        return total <= FULL_TOTAL
                ? Math.min(total / 6, SMALL_STORE)
                : Math.min(total * 30 / 100, SMALL_STORE + (total - FULL_TOTAL) / 2);
    }

    /** The part of {@link #store} for a snapshot that is being restored, which may happen while the node runs. */
    public long restorer() {
        return scale(48L << 20, 8L << 20);
    }

    /** The part of the heap for blocks that are not final. */
    public BlockMemory blocks() {
        return new BlockMemory(scale(BlockMemory.FULL.bytes(), BlockMemory.MINIMUM.bytes()));
    }

    /** The direct memory of sockets. */
    long network() {
        return Math.min(400 * MB, total * 8 / 100);
    }

    /**
     * The program itself, as measured: 90 MB of classes, 40 of native libraries, 35 of compiled code, and Java's
     * compilers, tables and stacks.
     */
    long runtime() {
        return 190 * MB + total * 4 / 100;
    }

    /** The rest. */
    long heap() {
        return total - store() - network() - runtime();
    }

    /**
     * The size of a queue or cache, which grows with the total.
     *
     * @param full its size with {@link #FULL_QUEUES} or more
     * @param least room for its largest entry
     */
    public long scale(long full, long least) {
        return nodeSize(OptionalInt.empty()).scale(full, least);
    }

    /** Returns the size of a node with this memory, this machine's processors and the uplink in Mbit/s, if known. */
    public NodeSize nodeSize(OptionalInt uplinkMegabits) {
        return new NodeSize(
                Runtime.getRuntime().availableProcessors(),
                (double) (total - FIXED) / (FULL_TOTAL - FIXED),
                uplinkMegabits);
    }

    /**
     * The options that keep Java within this budget.
     *
     * @param given the operator's options, which must follow these. If they set the heap size, these leave the heap
     *     alone
     */
    public List<String> javaOptions(List<String> given) {
        // The budgets of the sockets and the store bound direct memory. At Java's limit, the store's next write would
        // fail too.
        String direct = "-XX:MaxDirectMemorySize=" + mebibytes(total);
        if (given.stream().anyMatch(option -> option.startsWith("-Xmx") || option.startsWith("-XX:MaxHeapSize"))) {
            return List.of(direct);
        }
        // An idle node uses all of its young generation in turn, so that grows only with the old one, as it does under
        // large writes.
        long young = Math.min(48L << 20, heap() / 5);
        return List.of(
                direct,
                "-Xmx" + mebibytes(heap()),
                "-XX:NewSize=" + mebibytes(young),
                "-XX:MaxNewSize=" + mebibytes(Math.clamp(heap() / 8, young, 192L << 20)),
                "-XX:NewRatio=1");
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + "m";
    }

    /**
     * The shares, for the log.
     *
     * @param maxHeap what Java reports, which lacks a survivor space
     */
    public String describe(long maxHeap) {
        boolean overridden = Math.abs(maxHeap - heap()) > heap() / 20;
        return total / MB + " MB: heap " + heap() / MB + ", store " + store() / MB + ", network " + network() / MB
                + ", Java itself " + runtime() / MB
                + (overridden ? "; but Java was started with a heap of " + maxHeap / MB + " MB" : "");
    }

    /** A machine that has less memory than the node may take. The system would kill the node without a message. */
    public record Shortage(MachineMemory machine, long neededBytes) {
        /** One line for the operator. */
        public String warning() {
            return "this " + (machine.isContainer() ? "container" : "machine") + " has " + machine.bytes() / MB
                    + " MB, and the node may take " + neededBytes / MB + " MB: "
                    + (machine.bytes() < MIN_TOTAL ? "provide more memory" : "lower --memory")
                    + ", or the system may kill the node (status 137)";
        }
    }

    /** Empty if this budget fits into the machine. */
    public Optional<Shortage> shortage(MachineMemory machine) {
        return total <= machine.bytes() ? Optional.empty() : Optional.of(new Shortage(machine, total));
    }

    /** As {@link #parse} reads it. */
    @Override
    public String toString() {
        return total / MB + "MB";
    }
}
