package io.quorate.cli.bench;

import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.cli.bench.Compilation.Reading;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.RpcConnection;
import io.quorate.node.config.OperatorException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Asks a node for its compilation time when the measurement begins and ends. A slow answer does not delay the
 * measurement.
 */
record CompilationProbe(RpcClient client, Executor callers, CompletableFuture<Optional<Reading>> first) {
    static CompilationProbe begin(RpcConnection.Node node, Executor callers) {
        RpcClient client = ChainProbe.client(node);
        return new CompilationProbe(client, callers, CompletableFuture.supplyAsync(() -> read(client), callers));
    }

    /** Completes with an empty result if the node has not answered both times. */
    CompletableFuture<Optional<Compilation>> end() {
        return first.thenApplyAsync(
                reading -> reading.flatMap(earlier -> read(client).flatMap(later -> later.since(earlier))), callers);
    }

    /**
     * Waits for the results, and returns the highest. Nodes may share a process, so a sum would count it repeatedly.
     */
    static Optional<Compilation> highest(List<CompletableFuture<Optional<Compilation>>> results) {
        return results.stream()
                .flatMap(result -> result.join().stream())
                .max(Comparator.comparingDouble(Compilation::percent));
    }

    private static Optional<Reading> read(RpcClient client) {
        try {
            return client.call("consensus.health", Health.class)
                    .compilationMillis()
                    .map(millis -> new Reading(Duration.ofMillis(millis), System.nanoTime()));
        } catch (OperatorException e) {
            return Optional.empty(); // a run goes on when a node stops
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
