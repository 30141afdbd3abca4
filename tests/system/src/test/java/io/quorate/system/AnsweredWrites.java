package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Keeps writing new keys through each of some validators, which may be down, and records the writes that succeed. */
final class AnsweredWrites implements AutoCloseable {
    /** Nearly every write makes a block, which takes processor time from the nodes that start. */
    private static final long PAUSE_MILLIS = 2_000;

    /** The value is the same as the key. */
    private record Write(ReleaseNode through, String key, int number, long height) {}

    private final Queue<Write> answered = new ConcurrentLinkedQueue<>();
    private final AtomicInteger attempts = new AtomicInteger();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(4);

    void startThrough(ReleaseNode node) {
        threads.scheduleWithFixedDelay(() -> write(node), 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void write(ReleaseNode node) {
        int number = attempts.incrementAndGet();
        String key = node.name() + "/load-" + number;
        try {
            Rpc.Answer answer = node.rpc().post(Rpc.body("kv.put", Map.of("key", key, "value", key)));
            if (answer.status() == 200 && answer.json().has("result")) {
                answered.add(new Write(
                        node,
                        key,
                        number,
                        answer.json().requiredAt("/result/height").asLong()));
            }
        } catch (IOException e) {
            // The node is down, and has promised nothing about this key.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until each of these nodes has answered a write that was sent after this call began. */
    void awaitThrough(List<ReleaseNode> nodes) throws InterruptedException {
        int before = attempts.get();
        for (ReleaseNode node : nodes) {
            Await.until(
                    "a write through " + node.name(),
                    nodes::toString,
                    () -> answered.stream().anyMatch(write -> write.through() == node && write.number() > before));
        }
    }

    /** Fails unless this node has the value of every write that any node has answered so far. */
    void assertStoredBy(ReleaseNode node) throws InterruptedException {
        List<Write> writes = List.copyOf(answered);
        node.rpc().awaitHeight(writes.stream().mapToLong(Write::height).max().orElseThrow());
        List<Map<String, Object>> reads = writes.stream()
                .map(write ->
                        Map.<String, Object>of("key", write.key(), "minHeight", write.height(), "consistency", "stale"))
                .toList();
        assertThat(node.rpc().results("kv.get", reads))
                .as("the values at %s", node.name())
                .map(result -> result.path("value").asText())
                .isEqualTo(writes.stream().map(Write::key).toList());
    }

    /** Stops writing, and waits for the writes in progress. */
    void finish() throws InterruptedException {
        threads.shutdown();
        Await.until("the last writes", threads::toString, threads::isTerminated);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
