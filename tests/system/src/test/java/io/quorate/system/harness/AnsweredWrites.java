package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Keeps putting new keys through each validator, which may be down, and records the answers. It runs in every test network, and
 * shows whether the chain makes progress. Thread-safe.
 */
public final class AnsweredWrites implements AutoCloseable {
    /**
     * @param clients for each validator
     * @param pauseMillis between the calls of one client
     * @param bytes the length of each value
     */
    record Plan(int clients, int pauseMillis, int bytes) {
        static Plan read(ManifestTable table) {
            return new Plan(
                    table.number("clients", 1, 1, 500),
                    table.number("pause-ms", 500, 0, 60_000),
                    table.number("bytes", 100, 1, 32_768));
        }
    }

    /** A node that is down refuses a call at once. */
    private static final int RETRY_MILLIS = 500;

    private final Plan plan;
    private final List<TestNode> validators;
    private final ConcurrentClients threads = new ConcurrentClients();
    private final AtomicLong attempts = new AtomicLong();
    private final Map<String, Long> heightsByKey = new ConcurrentHashMap<>();

    /** The number of the latest attempt that each validator has answered. */
    private final Map<TestNode, Long> latestAnswered = new ConcurrentHashMap<>();

    private volatile Period period = new Period(Duration.ZERO);
    private volatile boolean finished;
    private long awaitedAfter;

    /** @param latencyNanos counts from a client's first attempt, so it includes the time for which its node was unavailable */
    public AnsweredWrites(TestNetwork network, ObjLongConsumer<TestNode> latencyNanos) {
        this.plan = network.manifest().puts();
        this.validators = network.validators();
        for (TestNode node : validators) {
            for (int client = 0; client < plan.clients(); client++) {
                threads.start(() -> write(node, latencyNanos));
            }
        }
    }

    /** A text of this length that tells which key or id it belongs to. */
    static String data(String name, int bytes) {
        return (name + " ").repeat(1 + bytes / name.length()).substring(0, bytes);
    }

    private void write(TestNode node, ObjLongConsumer<TestNode> latencyNanos) throws InterruptedException {
        long first = System.nanoTime();
        while (!finished) {
            long begin = System.nanoTime();
            Period current = period;
            boolean isAnswered = tryPut(node, begin + current.bound.toNanos());
            current.add(node, isAnswered, System.nanoTime() - begin);
            if (isAnswered) {
                latencyNanos.accept(node, System.nanoTime() - first);
                pauseUnlessAwaited(node);
                first = System.nanoTime();
            } else {
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            }
        }
    }

    /** A long pause saves the processors for nodes that start, and must not delay {@link #awaitThrough}. */
    private synchronized void pauseUnlessAwaited(TestNode node) throws InterruptedException {
        if (!finished && latestAnswered.get(node) > awaitedAfter) {
            TimeUnit.MILLISECONDS.timedWait(this, plan.pauseMillis());
        }
    }

    private synchronized long wakeClients() {
        awaitedAfter = attempts.get();
        notifyAll();
        return awaitedAfter;
    }

    /**
     * A call that fails may still take effect, so each attempt writes another key.
     *
     * @param deadlineNanos until when to repeat a call that a lagging node refuses, as clients do, and to wait for one that has timed out
     */
    private boolean tryPut(TestNode node, long deadlineNanos) throws InterruptedException {
        long number = attempts.incrementAndGet();
        String key = prefix(node) + number;
        try {
            Map<String, Object> put = Map.of("key", key, "value", data(key, plan.bytes()));
            JsonNode answer = call(node, "kv.put", put);
            while (answer.at("/error/data/lagging").asBoolean() && deadlineNanos - System.nanoTime() > 0) {
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
                answer = call(node, "kv.put", put);
            }
            JsonNode pending = answer.at("/error/data/txId");
            long millisLeft = (deadlineNanos - System.nanoTime()) / 1_000_000;
            if (pending.isString() && millisLeft > 0) {
                answer = call(node, "tx.wait", Map.of("id", pending.asString(), "timeoutMillis", millisLeft));
            }
            JsonNode height = answer.at("/result/height");
            if (height.isNumber()) {
                heightsByKey.put(key, height.asLong());
                latestAnswered.merge(node, number, Math::max);
                return true;
            }
        } catch (IOException e) {
            // The node is down, and has promised nothing about this key.
        }
        return false;
    }

    private static JsonNode call(TestNode node, String method, Map<String, Object> parameters)
            throws IOException, InterruptedException {
        Rpc.Answer answer = node.rpc().post(Rpc.body(method, parameters));
        return answer.status() == 200 ? answer.json() : MissingNode.getInstance();
    }

    private static String prefix(TestNode validator) {
        return validator.name() + "/put-";
    }

    /** Waits until each of these validators has answered a write that was sent after this call began. */
    public void awaitThrough(List<TestNode> nodes) throws InterruptedException {
        awaitThrough(nodes, Await.MAX_POLLS);
    }

    public void awaitThrough(List<TestNode> nodes, int maxPolls) throws InterruptedException {
        long before = wakeClients();
        for (TestNode node : nodes) {
            Await.until("a write through " + node.name(), validators::toString, maxPolls, () -> {
                threads.checkEnded();
                node.checkAlive();
                return latestAnswered.getOrDefault(node, 0L) > before;
            });
        }
    }

    /** The calls that began after some moment. Thread-safe. */
    public static final class Period {
        private record Call(NodeReader node, boolean isAnswered, long nanos) {}

        private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
        private final Duration bound;

        /** @param bound how long a client waits for its write, if that is longer than a call waits */
        public Period(Duration bound) {
            this.bound = bound;
        }

        public void add(NodeReader node, boolean isAnswered, long nanos) {
            calls.add(new Call(node, isAnswered, nanos));
        }

        /** Fails unless these nodes have reported each write as final in time. Returns a summary. */
        public String check(List<? extends NodeReader> nodes) {
            List<Call> own = calls.stream()
                    .filter(call -> nodes.contains(call.node()))
                    .sorted(Comparator.comparingLong(Call::nanos))
                    .toList();
            assertThat(own.stream().filter(call -> !call.isAnswered()).count())
                    .as("the writes that were not final in time, of %d", own.size())
                    .isZero();
            return "All " + own.size() + " writes were final in time: the median in "
                    + own.get(own.size() / 2).nanos() / 1_000_000 + " ms, and the slowest in "
                    + own.get(own.size() - 1).nanos() / 1_000_000 + " ms.";
        }
    }

    Period beginPeriod(Duration bound) {
        period = new Period(bound);
        return period;
    }

    /** Stops writing, and waits for the calls in progress. */
    public void finish() throws InterruptedException {
        finished = true;
        wakeClients();
        threads.awaitAll();
    }

    /** Fails unless each node has every value that was answered so far, from the answered height. Returns a summary. */
    public String check(List<NodeReader> nodes) throws InterruptedException {
        Map<String, Long> answered = Map.copyOf(heightsByKey);
        long newest =
                answered.values().stream().mapToLong(Long::longValue).max().orElseThrow();
        for (NodeReader node : nodes) {
            Map<String, Long> stored = new HashMap<>();
            for (TestNode validator : validators) {
                readHeights(node, prefix(validator), newest, stored);
            }
            answered.forEach((key, height) -> assertThat(stored.get(key))
                    .as("the height of the answered write %s at %s", key, node.name())
                    .isEqualTo(height));
        }
        return "All nodes have the " + answered.size() + " values that were answered, of " + attempts + " attempts.";
    }

    private void readHeights(NodeReader node, String prefix, long minHeight, Map<String, Long> heights)
            throws InterruptedException {
        Map<String, Object> query = new HashMap<>(Map.of("prefix", prefix, "minHeight", minHeight));
        JsonNode page;
        do {
            page = node.read("kv.list", query);
            for (JsonNode entry : page.required("entries")) {
                String key = entry.required("key").asString();
                assertThat(entry.path("value").asString())
                        .as("the value of %s at %s", key, node.name())
                        .isEqualTo(data(key, plan.bytes()));
                heights.put(key, entry.required("height").asLong());
            }
            query.put("after", page.path("next").asString());
        } while (page.hasNonNull("next"));
    }

    @Override
    public void close() {
        threads.close();
    }
}
