package io.quorate.cli.bench;

import io.quorate.cli.bench.Compilation.Reading;
import io.quorate.client.RpcConnection;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import tools.jackson.databind.JsonNode;

/**
 * Asks a node for its compilation time when the measurement begins and ends. A slow answer does not delay the
 * measurement.
 */
record CompilationProbe(RpcConnection connection, Executor loop, CompletableFuture<Optional<Reading>> first) {
    static CompilationProbe begin(RpcConnection.Node node, Executor loop) {
        RpcConnection connection = ChainProbe.connection(node);
        return new CompilationProbe(connection, loop, read(connection, loop));
    }

    /** Completes with an empty result if the node has not answered both times. */
    CompletableFuture<Optional<Compilation>> end() {
        return first.thenCompose(earlier -> earlier.isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : read(connection, loop).thenApply(reading -> reading.flatMap(later -> later.since(earlier.get()))));
    }

    /**
     * Waits for the results, and returns the highest. Nodes may share a process, so a sum would count it repeatedly.
     */
    static Optional<Compilation> highest(List<CompletableFuture<Optional<Compilation>>> results) {
        return results.stream()
                .flatMap(result -> result.join().stream())
                .max(Comparator.comparingDouble(Compilation::percent));
    }

    private static CompletableFuture<Optional<Reading>> read(RpcConnection connection, Executor loop) {
        return connection
                .callAsync("consensus.health", RpcConnection.parameters(), Duration.ZERO, loop)
                .thenApply(health -> Optional.of(health.path("compilationMillis"))
                        .filter(JsonNode::isIntegralNumber)
                        .map(millis -> new Reading(Duration.ofMillis(millis.longValue()), System.nanoTime())))
                .exceptionally(failure -> Optional.empty()); // a run goes on when a node stops
    }
}
