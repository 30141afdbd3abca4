package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.ClusterNode;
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
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** A real Prometheus that scrapes nodes and evaluates our alerts every second. Its instances have the nodes' names. */
public final class AlertingPrometheus implements AutoCloseable {
    private final HttpClient http = HttpClient.newHttpClient();
    private final int port = TestPorts.free();
    private final Path directory;
    private final Process process;

    /** Starts the server with the text of {@code alerts.yml}, whose waiting times {@code shorten} changes. */
    public AlertingPrometheus(Path directory, List<ClusterNode> nodes, UnaryOperator<String> shorten)
            throws IOException {
        this.directory = directory;
        String alerts = Files.readString(Path.of("../..", "config", "prometheus", "alerts.yml"));
        Files.writeString(directory.resolve("alerts.yml"), shorten.apply(alerts));
        List<String> targets = nodes.stream()
                .map(node ->
                        "{targets: ['127.0.0.1:" + node.metricsPort() + "'], labels: {instance: " + node.name() + "}}")
                .toList();
        Path config = Files.writeString(directory.resolve("prometheus.yml"), """
                global: {scrape_interval: 1s, evaluation_interval: 1s}
                rule_files: [alerts.yml]
                scrape_configs: [{job_name: quorate, static_configs: %s}]
                """.formatted(targets));
        this.process = new ProcessBuilder(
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
    public JsonNode query(String expression) throws InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + port + "/api/v1/query?query="
                + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        try {
            JsonNode answer = Rpc.JSON.readTree(
                    http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                            .body());
            assertThat(answer.path("status").asString()).as("%s", answer).isEqualTo("success");
            return answer.at("/data/result");
        } catch (IOException | JacksonException e) {
            return Rpc.JSON.createArrayNode();
        }
    }

    public String log() {
        try {
            return Files.readString(directory.resolve("prometheus.log"));
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
