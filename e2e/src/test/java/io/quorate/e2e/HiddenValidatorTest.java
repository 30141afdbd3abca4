package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.health.NodeSigning;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs dave behind a sentry, as sentries.md describes it, and watches all nodes with a real Prometheus. */
class HiddenValidatorTest {
    private static final String ALERT = "ALERTS{alertname='ValidatorMissing'}";

    @TempDir
    Path directory;

    private final HttpClient http = HttpClient.newHttpClient();
    private final int port = TestPorts.free();

    @Test
    void aValidatorBehindASentryIsMissingOnlyWhenItIsDown() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("dave", "alice", "bob", "charlie")
                .fullNodes("sentry")
                .absent("dave")
                .genesis(json -> json.put("blockInterval", "100ms").put("epochDuration", "5s"))
                .start()) {
            ClusterNode alice = cluster.node("alice");
            String sentry = cluster.start("sentry").address().toString();
            cluster.awaitConnected();
            ClusterNode dave =
                    cluster.start("dave", Map.of("reserved-nodes", sentry, "reserved-only", "true", "bootnodes", ""));
            cluster.await("dave signs", () -> dave.node().health().signing() == NodeSigning.SIGNING);
            cluster.awaitBlocks(20);

            Process prometheus = startPrometheus(cluster);
            try {
                Await.until(
                        "all nodes to be scraped",
                        this::log,
                        () -> query("up == 1").size() == 5);
                cluster.awaitBlocks(60);

                assertThat(dave.node().peers()).hasSize(1);
                assertThat(query("last_over_time(" + ALERT + "[1h])"))
                        .as("pending and firing alerts")
                        .isEmpty();
                for (ClusterNode node : List.of(alice, dave)) {
                    assertThat(health(node).get("notConnected")).isEmpty();
                    assertThat(health(node).get("quorumConnected").asBoolean()).isTrue();
                    assertThat(diagnose(node)).doesNotContain("missing", "restart");
                }

                cluster.stop("dave");

                String firing = ALERT + " and ALERTS{alertstate='firing'}";
                Await.until("the alert", this::log, () -> !query(firing).isEmpty());
                assertThat(query(firing).findValuesAsText("validator")).containsExactly("dave");
                Await.until(
                        "alice to miss dave",
                        cluster::toString,
                        () -> !health(alice).get("notConnected").isEmpty());
                assertThat(diagnose(alice)).contains("dave");
            } finally {
                prometheus.destroyForcibly().waitFor();
            }
        }
    }

    private static JsonNode health(ClusterNode node) throws InterruptedException {
        return new Rpc(node.rpcPort()).result("consensus.health", Map.of());
    }

    private static String diagnose(ClusterNode node) {
        return CommandResult.of("diagnose", "--rpc", node.rpcUrl()).out();
    }

    /** Starts Prometheus with our alerts, which here fire after 5 s instead of 30 s. */
    private Process startPrometheus(InProcessCluster cluster) throws IOException {
        String alerts = Files.readString(Path.of("..", "config", "prometheus", "alerts.yml"));
        Files.writeString(directory.resolve("alerts.yml"), alerts.replace("for: 30s", "for: 5s"));
        List<String> targets = cluster.nodes().stream()
                .map(node -> "'127.0.0.1:" + node.metricsPort() + "'")
                .toList();
        Path config = Files.writeString(directory.resolve("prometheus.yml"), """
                global: {scrape_interval: 1s, evaluation_interval: 1s}
                rule_files: [alerts.yml]
                scrape_configs: [{job_name: quorate, static_configs: [{targets: %s}]}]
                """.formatted(targets));
        return new ProcessBuilder(
                        Programs.require("prometheus", "apt-get install prometheus")
                                .toString(),
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + directory.resolve("series"),
                        "--web.listen-address=127.0.0.1:" + port)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("prometheus.log").toFile())
                .start();
    }

    /** The series that an expression selects; none while Prometheus is starting. */
    private JsonNode query(String expression) throws InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + port + "/api/v1/query?query="
                + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        try {
            JsonNode answer = Rpc.JSON.readTree(
                    http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                            .body());
            assertThat(answer.path("status").asText()).as("%s", answer).isEqualTo("success");
            return answer.at("/data/result");
        } catch (IOException e) {
            return Rpc.JSON.createArrayNode();
        }
    }

    private String log() {
        try {
            return Files.readString(directory.resolve("prometheus.log"));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
