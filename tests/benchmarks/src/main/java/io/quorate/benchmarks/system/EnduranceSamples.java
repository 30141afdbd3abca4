package io.quorate.benchmarks.system;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.json.Json;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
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

/** Measures each node once a minute, and keeps {@code samples.tsv} and {@code plot.svg} up to date. Needs Linux. */
final class EnduranceSamples implements AutoCloseable {
    private final List<EnduranceNode> nodes;
    private final Path directory;
    private final Map<EnduranceNode, BlockingQueue<Long>> latencyNanos = new ConcurrentHashMap<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Plot plot = new Plot("minutes", Plot.Scale.LINEAR);
    private final StringBuilder table = new StringBuilder("minute\tnode\tfigure\tvalue\n");
    private int minute;

    EnduranceSamples(List<EnduranceNode> nodes, Path directory) {
        this.nodes = nodes;
        this.directory = directory;
    }

    void start() {
        var unused = thread.scheduleAtFixedRate(this::sample, 1, 1, TimeUnit.MINUTES);
    }

    /** Any thread may call this. */
    void addLatency(EnduranceNode node, long nanos) {
        latencyNanos.computeIfAbsent(node, first -> new LinkedBlockingQueue<>()).add(nanos);
    }

    private void sample() {
        minute++;
        try {
            nodes.forEach(this::sampleLatency);
            for (EnduranceNode node : nodes) {
                sampleResources(node);
            }
            Files.writeString(directory.resolve("samples.tsv"), table);
            Files.writeString(directory.resolve("plot.svg"), plot.svg());
        } catch (IOException | RuntimeException e) {
            System.err.println("The samples of minute " + minute + " are incomplete: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void sampleLatency(EnduranceNode node) {
        BlockingQueue<Long> recent = latencyNanos.get(node);
        if (recent == null) {
            return;
        }
        List<Long> sorted = new ArrayList<>();
        recent.drainTo(sorted);
        Collections.sort(sorted);
        add("acknowledged writes a second", node, sorted.size() / 60.0);
        if (!sorted.isEmpty()) {
            add("median latency, ms", node, sorted.get((sorted.size() - 1) / 2) / 1e6);
            add("longest latency with retries, s", node, sorted.get(sorted.size() - 1) / 1e9);
        }
    }

    private void sampleResources(EnduranceNode node) throws IOException, InterruptedException {
        long pid = node.running().process().pid();
        try {
            Metrics metrics = Metrics.of(node.home());
            JsonNode head = node.call("chain.head", Json.object());
            add("resident memory, MB", node, (double) MeasuredCluster.residentMegabytes(pid));
            add(
                    "old generation of the heap, MB",
                    node,
                    metrics.values("jvm_memory_used_bytes", " Gen").sum() / 1e6);
            add("threads", node, (double) ProcessUsage.procField(pid, "status", "Threads"));
            add("open files and sockets", node, metrics.sum("process_files_open_files"));
            add(
                    "stored blocks",
                    node,
                    head.required("height").asDouble()
                            - head.required("oldestHeight").asDouble());
        } catch (IOException e) {
            return; // The node is down or paused, and has no samples for this minute.
        }
        add("disk, MB", node, diskBytes(node.home().basePath()) / 1e6);
    }

    /** Snapshots consist of hard links, so each file counts only once. One that is deleted meanwhile counts nothing. */
    private static long diskBytes(Path directory) throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        Files.walkFileTree(directory, new SimpleFileVisitor<Path>() {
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

    private void add(String figure, EnduranceNode node, double value) {
        plot.add(figure, node.toString(), minute, value);
        table.append(String.format(Locale.ROOT, "%d\t%s\t%s\t%.1f\n", minute, node, figure, value));
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
