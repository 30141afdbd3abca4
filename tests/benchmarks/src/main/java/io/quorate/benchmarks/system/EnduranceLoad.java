package io.quorate.benchmarks.system;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;

/** Two clients at each validator: one writes new keys, and the other appends to the shared log. Thread-safe. */
final class EnduranceLoad implements AutoCloseable {
    private static final int CLIENTS = 2 * EnduranceNetwork.VALIDATORS;

    private interface Write {
        void send(EnduranceNode node, String name) throws IOException, InterruptedException;
    }

    private final List<EnduranceNode> validators;
    private final long intervalNanos;
    private final AcknowledgedWrites writes;
    private final ObjLongConsumer<EnduranceNode> latencyNanos;
    private final List<Client> clients = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicLong failedCalls = new AtomicLong();

    /** @param rate the most writes a second of all clients together; each waits for its answer before the next call */
    EnduranceLoad(
            List<EnduranceNode> validators,
            int rate,
            AcknowledgedWrites writes,
            ObjLongConsumer<EnduranceNode> latencyNanos) {
        this.validators = validators;
        this.intervalNanos = TimeUnit.SECONDS.toNanos(CLIENTS) / rate;
        this.writes = writes;
        this.latencyNanos = latencyNanos;
    }

    /** A failed call may still take effect, so each attempt writes another key. */
    void startPuts() {
        AtomicLong attempts = new AtomicLong();
        start((node, name) -> {
            String key = name + "-" + attempts.incrementAndGet();
            JsonNode result =
                    node.call("kv.put", Json.object().put("key", key).put("value", AcknowledgedWrites.data(key)));
            writes.put(key, result.required("height").asLong());
        });
    }

    /** Every attempt has the same id, so the entry must be appended only once. */
    void startAppends() {
        start((node, id) -> {
            JsonNode result = node.call(
                    "log.append",
                    Json.object()
                            .put("log", AcknowledgedWrites.LOG)
                            .put("id", id)
                            .put("data", AcknowledgedWrites.data(id)));
            // An answer without an index fails the check at the end.
            writes.appended(id, result.path("index").asLong(-1));
        });
    }

    private void start(Write write) {
        for (EnduranceNode node : validators) {
            Client client = new Client(node, write);
            clients.add(client);
            threads.execute(client);
        }
    }

    /** Waits until each client has an acknowledgement of a call that it has sent from now on. */
    void awaitWrites() throws IOException, InterruptedException {
        long now = System.nanoTime();
        for (Client client : clients) {
            try {
                client.node.await("acknowledges no write", () -> client.acknowledgedCall - now > 0);
            } catch (IOException e) {
                throw new IOException(e.getMessage() + "\nThe client's last error was: " + client.lastError, e);
            }
        }
    }

    long failedCalls() {
        return failedCalls.get();
    }

    /** Waits for the calls in progress, and sends no more. */
    void finish() throws InterruptedException {
        threads.shutdown();
        var unused = threads.awaitTermination(1, TimeUnit.MINUTES);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private final class Client implements Runnable {
        private final EnduranceNode node;
        private final Write write;

        /** When the last call that was acknowledged had been sent. */
        private volatile long acknowledgedCall = System.nanoTime();

        private volatile String lastError = "none";

        Client(EnduranceNode node, Write write) {
            this.node = node;
            this.write = write;
        }

        @Override
        public void run() {
            try {
                for (long number = 1; !threads.isShutdown(); number++) {
                    writeUntilAcknowledged(node + "/" + number);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        /** The latency counts from the first attempt, so it includes the time for which the node was unavailable. */
        private void writeUntilAcknowledged(String name) throws InterruptedException {
            long first = System.nanoTime();
            boolean acknowledged = false;
            while (!acknowledged && !threads.isShutdown()) {
                long sent = System.nanoTime();
                try {
                    write.send(node, name);
                    acknowledged = true;
                    acknowledgedCall = sent;
                    latencyNanos.accept(node, System.nanoTime() - first);
                } catch (IOException e) {
                    failedCalls.incrementAndGet();
                    lastError = e.toString();
                }
                TimeUnit.NANOSECONDS.sleep(sent + intervalNanos - System.nanoTime());
            }
        }
    }
}
