package io.quorate.system.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.node.cluster.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * A Kafka broker and distributed Connect workers with our plugin, as processes on loopback. Kafka's jars are only on their class path.
 * scripts/client-benchmark compiles this class too, so it needs only {@link Await} and the JDK.
 */
public final class KafkaCluster implements AutoCloseable {
    public static final String BYTES = "org.apache.kafka.connect.converters.ByteArrayConverter";

    private final Path directory;
    private final IntSupplier ports;
    private final List<String> java;
    private final String address;
    private final Process broker;
    private final BufferedReader answers;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<Integer, Process> workers = new HashMap<>();

    /**
     * Starts the broker, which {@link #ask} waits for.
     *
     * @param sources the directory of Broker.java
     * @param options those of Java, for the broker and the workers
     */
    public KafkaCluster(
            Path directory, Path sources, String version, Path plugin, IntSupplier ports, List<String> options)
            throws IOException, InterruptedException {
        this.directory = directory;
        this.ports = ports;
        Files.copy(plugin, Files.createDirectories(directory.resolve("plugins")).resolve(plugin.getFileName()));
        Path jars = directory.resolve("kafka.classpath");
        List<String> maven = List.of(
                "mvn",
                "-B",
                "-q",
                "-f",
                sources.resolve("pom.xml").toString(),
                "-Dkafka.version=" + version,
                "-Dmdep.outputFile=" + jars,
                "dependency:build-classpath");
        if (new ProcessBuilder(maven)
                        .redirectOutput(logOf("maven").toFile())
                        .redirectErrorStream(true)
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("Maven cannot get Kafka: " + Files.readString(logOf("maven")));
        }
        java = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                Files.readString(jars),
                "-Djava.io.tmpdir=" + directory,
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-Dorg.slf4j.simpleLogger.log.io.quorate=debug",
                "-Dorg.slf4j.simpleLogger.log.org.apache.kafka.connect=info"));
        java.addAll(options);
        address = "127.0.0.1:" + ports.getAsInt();
        Path settings = Files.writeString(directory.resolve("broker.properties"), """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://%1$s,CONTROLLER://%2$s
                advertised.listeners=PLAINTEXT://%1$s
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@%2$s
                log.dirs=%3$s
                auto.create.topics.enable=false
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                transaction.state.log.num.partitions=1
                group.initial.rebalance.delay.ms=0
                group.min.session.timeout.ms=1000
                log.cleaner.dedupe.buffer.size=4000000
                """.formatted(
                        address, "127.0.0.1:" + ports.getAsInt(), directory.resolve("topics")));
        broker = java("broker", sources.resolve("Broker.java").toString(), settings.toString())
                .start();
        answers = broker.inputReader(UTF_8);
    }

    private ProcessBuilder java(String name, String... arguments) {
        return new ProcessBuilder(
                        Stream.concat(java.stream(), Stream.of(arguments)).toList())
                .redirectError(Redirect.appendTo(logOf(name).toFile()));
    }

    private Path logOf(Object name) {
        return directory.resolve(name + ".log");
    }

    /** What the worker with this port, or the {@code broker}, has logged. */
    public String log(Object name) {
        try {
            return Files.readString(logOf(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a command of Broker.java. */
    public List<String> ask(String... words) {
        try {
            broker.getOutputStream().write((String.join("\t", words) + "\n").getBytes(UTF_8));
            broker.getOutputStream().flush();
            List<String> lines = new ArrayList<>();
            for (String line = answers.readLine(); !".".equals(line); line = answers.readLine()) {
                if (line == null) {
                    throw new IOException("its output has ended");
                }
                lines.add(line);
            }
            return lines;
        } catch (IOException e) {
            throw new UncheckedIOException("the broker has failed: " + log("broker"), e);
        }
    }

    /** Starts a worker, which soon gets the tasks of a dead one, and returns the port of its REST interface. */
    public int startWorker() throws IOException {
        int port = ports.getAsInt();
        Path settings = Files.writeString(
                directory.resolve(port + ".properties"), """
                bootstrap.servers=%s
                listeners=http://127.0.0.1:%d
                plugin.path=%s
                plugin.discovery=service_load
                exactly.once.source.support=enabled
                group.id=workers
                key.converter=org.apache.kafka.connect.json.JsonConverter
                value.converter=org.apache.kafka.connect.json.JsonConverter
                config.storage.topic=configs
                config.storage.replication.factor=1
                offset.storage.topic=offsets
                offset.storage.replication.factor=1
                offset.storage.partitions=1
                status.storage.topic=statuses
                status.storage.replication.factor=1
                status.storage.partitions=1
                scheduled.rebalance.max.delay.ms=0
                session.timeout.ms=4000
                heartbeat.interval.ms=500
                consumer.session.timeout.ms=4000
                consumer.heartbeat.interval.ms=500
                """.formatted(address, port, directory.resolve("plugins")));
        workers.put(
                port,
                java(String.valueOf(port), "org.apache.kafka.connect.cli.ConnectDistributed", settings.toString())
                        .redirectOutput(Redirect.DISCARD)
                        .start());
        return port;
    }

    public void awaitWorker(int port) throws InterruptedException {
        Await.until(
                "the worker to start",
                () -> log(port),
                () -> log(port).contains("Finished starting connectors and tasks"));
    }

    public Process worker(int port) {
        return workers.get(port);
    }

    /** Calls a worker, again while the workers rebalance, and returns the answer's body. */
    public String rest(int port, String method, String path, String json) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", "application/json")
                .timeout(Duration.ofMinutes(2))
                .method(method, HttpRequest.BodyPublishers.ofString(json))
                .build();
        String[] body = {""};
        Await.until(method + " " + path, () -> body[0], () -> {
            try {
                HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
                body[0] = response.body();
                return response.statusCode() != 409;
            } catch (IOException e) {
                body[0] = e.toString();
                return false;
            }
        });
        return body[0];
    }

    @Override
    public void close() {
        Stream.concat(workers.values().stream(), Stream.of(broker))
                .forEach(process -> process.destroyForcibly().onExit().join());
        http.close();
    }
}
