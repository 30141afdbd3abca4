package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** A node that keeps its settings, ports and base path while different releases run it. */
final class ReleaseNode implements AutoCloseable {
    private final String name;
    private final String options;
    private final int rpcPort = TestPorts.free();
    private final int metricsPort = TestPorts.free();
    private ReleaseProgram release;
    private volatile NodeProcess process;

    /** Starts the node, and does not wait for it. */
    ReleaseNode(ReleaseProgram first, String name, String options) throws IOException {
        this.name = name;
        this.options = options + " --listen-addr 127.0.0.1 --exit-with-parent --rpc-port " + rpcPort
                + " --prometheus-port " + metricsPort;
        start(first);
    }

    String name() {
        return name;
    }

    /** A client of the current process. Any thread may call this. */
    Rpc rpc() {
        return new Rpc(rpcPort, process);
    }

    String metrics() throws InterruptedException {
        return scrape(new Rpc(metricsPort, process));
    }

    /** Reads the metrics of a node or signer, which may be starting or too busy to answer at first. */
    static String scrape(Rpc server) throws InterruptedException {
        AtomicReference<Rpc.Answer> answer = new AtomicReference<>();
        server.await("the metrics", () -> {
            answer.set(server.get("/metrics"));
            return answer.get().status() == 200;
        });
        return answer.get().body();
    }

    void start(ReleaseProgram next) throws IOException {
        release = next;
        process = next.start(name, options);
    }

    /** Waits for {@code /ready}, and fails unless the node reports the release that was started. */
    void awaitReady() throws InterruptedException {
        rpc().awaitStatus("/ready", 200);
        JsonNode health = rpc().result("consensus.health", Map.of());
        assertThat(health.required("version").asText() + "+"
                        + health.required("commit").asText())
                .as("the release of %s", name)
                .isEqualTo(release.version());
    }

    void stop() throws InterruptedException {
        assertAccusesNobody();
        process.requestStop();
        process.awaitEnd();
    }

    void kill() throws InterruptedException {
        assertAccusesNobody();
        process.kill();
    }

    /** The counters end with the process, so {@link #stop} and {@link #kill} check them too. */
    void assertAccusesNobody() throws InterruptedException {
        rpc().assertNobodyIsPunished();
        for (String counter : List.of("peer_faults", "byzantine_nodes_detected", "consensus_invalid_proposals")) {
            // A node creates some series only when it first reads the validator set.
            rpc().await(counter, () -> metrics().contains(counter + "_total{"));
            assertThat(metrics().lines().filter(line -> line.startsWith(counter + "_total{")))
                    .as(this::toString)
                    .allMatch(line -> line.endsWith(" 0.0"));
        }
    }

    @Override
    public void close() {
        process.close();
    }

    @Override
    public String toString() {
        return name + " on " + release.version() + ", " + process;
    }
}
