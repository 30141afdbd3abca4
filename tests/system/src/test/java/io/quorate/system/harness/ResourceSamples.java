package io.quorate.system.harness;

import io.quorate.benchmarks.system.Metrics;
import io.quorate.benchmarks.system.Plot;
import io.quorate.benchmarks.system.ProcessUsage;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/** Measures each node at fixed intervals, and keeps {@code samples.tsv} and {@code plot.svg} up to date. */
final class ResourceSamples implements AutoCloseable {
    /** A run of at least this many minutes has a sample each minute, and a shorter one every ten seconds. */
    private static final int LONG_RUN_MINUTES = 15;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** What one process has counted since its start. */
    private record Totals(long pid, long nanos, double cpuMillis, double transactions, double nullified) {}

    private final List<TestNode> nodes;
    private final Path directory;
    private final boolean isLong;
    private final Plot plot;
    private final Map<TestNode, BlockingQueue<Long>> latencyNanos = new ConcurrentHashMap<>();
    private final Map<TestNode, Totals> previous = new HashMap<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final StringBuilder table = new StringBuilder("second\tnode\tfigure\tvalue\n");
    private long second;

    ResourceSamples(TestNetwork network) {
        this.nodes = network.nodes();
        this.directory = network.files().directory();
        this.isLong = network.manifest().minutes() >= LONG_RUN_MINUTES;
        this.plot = new Plot(isLong ? "minutes" : "seconds", Plot.Scale.LINEAR);
        thread.scheduleAtFixedRate(this::sample, intervalSeconds(), intervalSeconds(), TimeUnit.SECONDS);
    }

    private int intervalSeconds() {
        return isLong ? 60 : 10;
    }

    /** Any thread may call this. */
    void addLatency(TestNode node, long nanos) {
        latencies(node).add(nanos);
    }

    private BlockingQueue<Long> latencies(TestNode node) {
        return latencyNanos.computeIfAbsent(node, first -> new LinkedBlockingQueue<>());
    }

    private void sample() {
        second += intervalSeconds();
        try {
            nodes.stream().filter(node -> node.plan().isValidator()).forEach(this::sampleLatency);
            for (TestNode node : nodes) {
                sampleProcess(node);
            }
            Files.writeString(directory.resolve("samples.tsv"), table);
            Files.writeString(directory.resolve("plot.svg"), plot.svg());
        } catch (IOException | RuntimeException e) {
            System.err.println("The samples of second " + second + " are incomplete: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void sampleLatency(TestNode node) {
        List<Long> sorted = new ArrayList<>();
        latencies(node).drainTo(sorted);
        Collections.sort(sorted);
        add("answered puts a second", node, (double) sorted.size() / intervalSeconds());
        if (!sorted.isEmpty()) {
            add("median latency, ms", node, sorted.get((sorted.size() - 1) / 2) / 1e6);
            add("longest latency with retries, s", node, sorted.get(sorted.size() - 1) / 1e9);
        }
    }

    private void sampleProcess(TestNode node) throws InterruptedException {
        long pid = node.process().pid();
        try {
            Metrics metrics = scrape(node);
            JsonNode head = new RpcConnection(List.of(node.forClient()), TIMEOUT)
                    .call("chain.head", RpcConnection.parameters(), Duration.ZERO);
            add("resident memory, MB", node, ProcessUsage.residentMegabytes(pid));
            add("anonymous memory, MB", node, ProcessUsage.status(pid, "RssAnon") * 1_024 / 1e6);
            add(
                    "old generation of the heap, MB",
                    node,
                    metrics.values("jvm_memory_used_bytes", " Gen").sum() / 1e6);
            add("threads", node, ProcessUsage.status(pid, "Threads"));
            add(
                    "open files and sockets",
                    node,
                    metrics.values("process_files_open_files", "").sum());
            add(
                    "stored blocks",
                    node,
                    head.required("height").asLong()
                            - head.required("oldestHeight").asLong());
            add("disk, MB", node, diskBytes(node.basePath()) / 1e6);
            addRates(
                    node,
                    new Totals(
                            pid,
                            System.nanoTime(),
                            ProcessUsage.cpuWithChildren(pid).toMillis(),
                            metrics.values("transactions_finalized_total", "").sum(),
                            metrics.values(Metrics.NULLIFIED_VIEWS, "").sum()));
        } catch (IOException | RpcErrorException e) {
            // The node is down or paused, and has no samples for this interval.
        }
    }

    private void addRates(TestNode node, Totals now) {
        Totals before = previous.put(node, now);
        if (before == null || before.pid() != now.pid()) {
            return;
        }
        double transactions = now.transactions() - before.transactions();
        add("final transactions a second", node, transactions * 1e9 / (now.nanos() - before.nanos()));
        add("nullified views", node, now.nullified() - before.nullified());
        if (transactions > 0) {
            add("CPU time of a transaction, ms", node, (now.cpuMillis() - before.cpuMillis()) / transactions);
        }
    }

    private static Metrics scrape(TestNode node) throws IOException {
        URLConnection connection = node.metricsUrl().toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout((int) TIMEOUT.toMillis());
        try (InputStream answer = connection.getInputStream()) {
            return new Metrics(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** Snapshots consist of hard links, so each file counts only once. One that is deleted meanwhile counts nothing. */
    private static long diskBytes(Path basePath) throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        // The base path may be a link to a disk that can lose power.
        Files.walkFileTree(basePath.resolve("."), new SimpleFileVisitor<Path>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                sizes.put(String.valueOf(attributes.fileKey()), attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    private void add(String figure, TestNode node, double value) {
        plot.add(figure, node.name(), isLong ? second / 60 : second, value);
        table.append(String.format(Locale.ROOT, "%d\t%s\t%s\t%.3f\n", second, node.name(), figure, value));
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
