package io.quorate.system.harness;

import java.util.List;
import java.util.function.Function;

/**
 * Clients of the test network, and the check of what they were answered. They work in bursts. One begins shortly before each
 * fault, so that the fault hits calls in progress. The clients repeat what is safe to repeat until the nodes have recovered.
 */
public interface BurstLoad extends AutoCloseable {
    /** Runs before the first fault, while all nodes are ready. */
    default void prepare() throws Exception {}

    /** Starts the clients of a burst. Bursts are numbered from 0, and do not overlap. */
    default void burst(int number, ConcurrentClients threads) {}

    /** Starts further clients just after one validator was cut off from a quorum that includes another. */
    default void whileIsolated(TestNode isolated, TestNode connected, ConcurrentClients threads) {}

    /**
     * Compares what the clients were answered with what the nodes hold, and returns a sentence for the report.
     *
     * @param height of a block that all nodes have, and that is not older than any answer
     * @throws AssertionError if they differ
     */
    String check(List<NodeReader> nodes, long height) throws InterruptedException;

    @Override
    default void close() {}

    /** Reads the table of one kind of load in a manifest. */
    static Function<TestNetwork, BurstLoad> read(String kind, ManifestTable loads, List<NodePlan> nodes) {
        ManifestTable table = loads.table(kind);
        return switch (kind) {
            case "appends" -> AppendLoad.read(table, nodes);
            case "expiring" -> ExpiringEntries.read(table);
            case "votes" -> VoteLoad.read(table);
            case "sessions" -> SessionLoad::new;
            case "shared-writes" -> SharedWriteLoad.read(table);
            case "commands" -> CommandLoad::new;
            case "bench" -> BenchLoad.read(table);
            default ->
                throw new IllegalArgumentException(
                        "loads." + kind
                                + " is unknown: choose from puts, appends, expiring, votes, sessions, shared-writes, commands and bench");
        };
    }
}
