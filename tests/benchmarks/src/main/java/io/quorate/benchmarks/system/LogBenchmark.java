package io.quorate.benchmarks.system;

import io.quorate.apps.log.client.LogClient;
import io.quorate.chain.module.Operation;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.client.QuorateClient;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.LogCalls;
import io.quorate.node.config.Chains;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/benchmark log}: whether appends become slower as a log grows. */
@Command(
        name = "scripts/benchmark log",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        header = "Measure appends to an empty and to a long shared log, on four validators.",
        description = "Each entry has 100 bytes and a random id.")
public final class LogBenchmark implements Callable<Integer> {
    private static final String LOG = "@shared";
    private static final String WARM_UP = "alice/warm-up";
    private static final Signer ALICE = DevelopmentKeys.ALICE.operator().signer();
    private static final int CLIENTS = 128;
    private static final int BATCH_CLIENTS = 8;
    private static final int BATCH = 200;
    private static final int RUN = 20_000;

    @Option(names = "--build", hidden = true, description = "The source tree of this build.")
    private Path build = Path.of("");

    @Option(names = "--entries", paramLabel = "N", description = "Length of the long log. Default: 1000000.")
    private int entries = 1_000_000;

    private final ChainId chain = Chains.load(MeasuredCluster.CHAIN).chain();

    private LogBenchmark() {}

    public static void main(String[] arguments) {
        Commands.run(new LogBenchmark(), arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        String machine = Figures.machine();
        Figures figures = new Figures(List.of("from 0 entries", "from " + entries + " entries"));
        try (MeasuredCluster cluster = MeasuredCluster.of(ClusterPlan.of(build, MeasuredCluster.CHAIN))) {
            cluster.start();
            RpcClient node = RpcClient.at(cluster.urls().get(0));
            // The entries of the warm-up are deleted again, so that the first runs begin with a small state.
            for (int round = 0; round < 5; round++) {
                append(node, WARM_UP);
                appendBatches(node, WARM_UP, RUN);
                boolean more = true;
                while (more) {
                    more = node.typed(
                            "log.trim",
                            client -> logs(client).trim(WARM_UP, Long.MAX_VALUE).more());
                }
            }
            int written = measure(cluster, node, figures.sink(0));
            appendBatches(node, LOG, entries - written);
            measure(cluster, node, figures.sink(1));
        }
        Commands.print(figures.table() + "\n" + machine);
        return 0;
    }

    /** Returns the number of entries that it has appended. */
    private int measure(MeasuredCluster cluster, RpcClient node, Row.Sink sink)
            throws IOException, InterruptedException {
        cluster.awaitIdle();
        int runs = 3;
        for (int run = 0; run < runs; run++) {
            sink.add(CLIENTS + " clients of log.append: entries a second", append(node, LOG));
            sink.add(BATCH + " appends in a transaction: entries a second", appendBatches(node, LOG, RUN));
            sink.add("resident memory of the largest validator, MB", (double) cluster.residentMegabytes());
        }
        return 2 * runs * RUN;
    }

    private static double append(RpcClient node, String log) throws IOException, InterruptedException {
        return rate(
                CLIENTS,
                RUN,
                ignored -> node.typed(
                        "log.append",
                        client -> logs(client)
                                .append(log, data(), id(), Optional.empty())
                                .index()
                                .orElseThrow()));
    }

    private double appendBatches(RpcClient node, String log, int count) throws IOException, InterruptedException {
        SigningClient writer = new SigningClient(node, ALICE, chain, Optional.empty());
        return BATCH
                * rate(
                        BATCH_CLIENTS,
                        count / BATCH,
                        ignored -> writer.perform(
                                Stream.generate(() -> LogCalls.append(log, data(), id(), Optional.empty()))
                                        .limit(BATCH)
                                        .toArray(Operation[]::new)));
    }

    /** Has the clients make so many calls in all, and returns the calls a second. */
    private static double rate(int clients, int calls, Parallel.Task call) throws IOException, InterruptedException {
        AtomicInteger left = new AtomicInteger(calls);
        long start = System.nanoTime();
        Parallel.run(clients, client -> {
            while (left.getAndDecrement() > 0) {
                call.run(client);
            }
        });
        return calls * 1e9 / (System.nanoTime() - start);
    }

    private static LogClient logs(QuorateClient client) {
        return new LogClient(client, Optional.empty());
    }

    private static Bytes data() {
        byte[] data = new byte[100];
        ThreadLocalRandom.current().nextBytes(data);
        return Bytes.of(data);
    }

    private static Optional<String> id() {
        return Optional.of(Long.toHexString(ThreadLocalRandom.current().nextLong()));
    }
}
