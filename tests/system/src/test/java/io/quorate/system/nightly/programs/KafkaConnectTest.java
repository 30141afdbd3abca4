package io.quorate.system.nightly.programs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.network.http.TestAuthority;
import io.quorate.network.http.TlsPaths;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.sdk.Event;
import io.quorate.sdk.Log;
import io.quorate.sdk.LogConsumer;
import io.quorate.sdk.ProvenEntry;
import io.quorate.sdk.Quorate;
import io.quorate.system.support.Cli;
import io.quorate.system.support.KafkaCluster;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** kafka.md: the plugin's jar in distributed workers, on a production chain with TLS and tokens. The tests share the processes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KafkaConnectTest {
    private static final String PRIVATE = "alice/+orders";
    private static final int PARTITIONS = 3;
    private static final int ROUND = 1_500;

    private Path directory;
    private InProcessCluster cluster;
    private MemberProcess alice;
    private KafkaCluster kafka;
    private Quorate quorate;
    private String url;
    private TlsPaths tls;
    private Path authority;
    private int worker;
    private int produced;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws Exception {
        directory = temporary;
        kafka = new KafkaCluster(
                directory,
                Path.of("src/test/kafka"),
                System.getProperty("kafka.version"),
                Path.of(System.getProperty("kafka.plugin")),
                TestPorts::free,
                List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx384m"));
        TestAuthority issuer = new TestAuthority(directory, "ca");
        authority = issuer.file();
        tls = issuer.issue("EC");
        cluster = InProcessCluster.in(directory)
                .validators("alice", "bob", "charlie")
                .production()
                .prepare();
        cluster.start("bob");
        cluster.start("charlie");
        alice = new MemberProcess(cluster, "alice");
        startValidator();
        url = "https://localhost:" + alice.client().url().getPort();
        kafka.ask("create", "dead", "1");
        worker = kafka.startWorker();
        alice.client().awaitStatus("/ready", 200);
        operate("log share +orders --retention 7d");
        operate("log share +odd --writers bob --retention 7d");
        Stream.of("shapes", "first", "second").forEach(log -> operate("log share " + log + " --retention 1ms"));
        operate("token create kafka --scope append:+orders,append:+odd,append:shapes,append:first,append:second --out "
                + directory.resolve("kafka.token"));
        operate("token create reader --scope read:+orders,read:+odd,read:shapes,read:first,read:second --out "
                + directory.resolve("reader.token"));
        quorate = Quorate.builder()
                .urls(url)
                .genesis(cluster.genesisFile())
                .caFile(authority)
                .tokenFile(directory.resolve("kafka.token"))
                .build();
        kafka.awaitWorker(worker);
    }

    private void startValidator() throws IOException {
        alice.start("--rpc-tls-cert=" + tls.certificate(), "--rpc-tls-key=" + tls.key());
    }

    @AfterAll
    void stop() throws Exception {
        try (AutoCloseable _ = cluster;
                AutoCloseable _ = alice;
                AutoCloseable _ = kafka;
                AutoCloseable _ = quorate) {
            assertThat(kafka.log(worker)).doesNotContain(token());
        }
    }

    private String token() throws IOException {
        return Files.readString(directory.resolve("kafka.token")).strip();
    }

    private void operate(String command) {
        Cli.succeed(command + " --rpc " + url + " --rpc-ca-file " + authority + " --rpc-token-file "
                + cluster.tokenFile("alice"));
    }

    private Map<String, String> settings(String direction, String... more) throws IOException {
        Map<String, String> all = new HashMap<>(Map.of(
                "connector.class",
                "io.quorate.kafka.Quorate" + direction + "Connector",
                "key.converter",
                KafkaCluster.BYTES,
                "value.converter",
                KafkaCluster.BYTES,
                "header.converter",
                KafkaCluster.BYTES,
                "quorate.urls",
                url,
                "quorate.genesis",
                cluster.genesisFile().toString(),
                "quorate.ca.file",
                authority.toString()));
        all.putAll(
                direction.equals("Sink")
                        ? Map.of("quorate.token", token(), "consumer.override.isolation.level", "read_committed")
                        : Map.of(
                                "quorate.token.file",
                                directory.resolve("reader.token").toString(),
                                "exactly.once.support",
                                "required"));
        Stream.of(more).map(setting -> setting.split("=", 2)).forEach(pair -> all.put(pair[0], pair[1]));
        return all;
    }

    private String call(String method, String path, Object body) throws InterruptedException {
        return kafka.rest(
                worker,
                method,
                "/connectors/" + path,
                body instanceof String text ? text : Rpc.JSON.writeValueAsString(body));
    }

    private void configure(String name, Map<String, String> settings) throws InterruptedException {
        assertThat(call("PUT", name + "/config", settings)).doesNotContain("error_code");
    }

    private String status(String name) throws InterruptedException {
        return call("GET", name + "/status", "");
    }

    private void await(String what, Await.Condition condition) throws InterruptedException {
        Await.until(what, () -> "the logs are in " + directory, condition);
    }

    private String awaitFailure(String name) throws InterruptedException {
        await(name + " to fail", () -> status(name).contains("FAILED"));
        return Rpc.JSON.readTree(status(name)).at("/tasks/0/trace").asString();
    }

    /** Stops a connector, changes or with {@code DELETE} removes its offsets, and resumes it. */
    private void move(String name, String method, String offsets) throws InterruptedException {
        call("PUT", name + "/stop", "");
        await(
                name + " to stop",
                () -> status(name).contains("STOPPED") && status(name).contains("\"tasks\":[]"));
        await(
                "the offsets to change",
                () -> call(method, name + "/offsets", offsets).contains("successfully"));
        call("PUT", name + "/resume", "");
    }

    private void followAdvice(String name, String failure) throws InterruptedException {
        Matcher offsets = Pattern.compile("\\{\"offsets\".*}]}").matcher(failure);
        assertThat(offsets.find()).as(failure).isTrue();
        move(name, "PATCH", offsets.group());
    }

    private void awaitEntries(String log, long count) throws InterruptedException {
        await(count + " entries in " + log, () -> quorate.log(log).details().newest() >= count);
    }

    private List<String> awaitRecords(String topic, int count) throws InterruptedException {
        await(count + " records in " + topic, () -> kafka.ask("read", topic).size() >= count);
        return kafka.ask("read", topic);
    }

    private List<ProvenEntry> entries(String log) {
        List<ProvenEntry> all = new ArrayList<>();
        LogConsumer consumer = quorate.log(log).follow();
        for (var page = consumer.poll(Duration.ZERO); !page.isEmpty(); page = consumer.poll(Duration.ZERO)) {
            all.addAll(page);
        }
        return all;
    }

    private void produce() {
        Stream<String> records = IntStream.range(produced, produced + ROUND)
                .mapToObj(number -> number % PARTITIONS + "|k" + number + "|" + number + "|n=00" + number);
        kafka.ask(Stream.concat(Stream.of("send", "orders"), records).toArray(String[]::new));
        produced += ROUND;
    }

    /** Returns when the sink is in the middle of a further round, or just behind it. */
    private void produceAndAwaitFirst() throws InterruptedException {
        produce();
        awaitEntries(PRIVATE, produced - ROUND + 1);
    }

    private void signal(String name, int port) throws IOException, InterruptedException {
        assertThat(Programs.run(
                                directory,
                                "",
                                List.of(
                                        "sh",
                                        "-c",
                                        "kill -" + name + " "
                                                + kafka.worker(port).pid()))
                        .status())
                .isZero();
    }

    private int startSecondWorker() throws IOException, InterruptedException {
        int port = kafka.startWorker();
        kafka.awaitWorker(port);
        awaitTaskOn(port);
        return port;
    }

    private void awaitTaskOn(int port) throws InterruptedException {
        await(
                "a task on the worker " + port,
                () -> Stream.of(status("in"), status("out"))
                        .anyMatch(text ->
                                Rpc.JSON.readTree(text).path("tasks").toString().contains(":" + port)));
    }

    @Test
    void eachRecordPassesAPrivateLogOnceAndInOrderThroughKillsAZombieAndARewind() throws Exception {
        kafka.ask("create", "orders", String.valueOf(PARTITIONS));
        kafka.ask("create", "copy", "1");
        configure(
                "in",
                settings(
                        "Sink",
                        "topics=orders",
                        "tasks.max=3",
                        "quorate.log=" + PRIVATE,
                        "quorate.timeout.ms=3000",
                        "consumer.override.max.poll.interval.ms=4000",
                        "transforms=rename",
                        "transforms.rename.regex=.*",
                        "transforms.rename.type=org.apache.kafka.connect.transforms.RegexRouter",
                        "transforms.rename.replacement=other"));
        configure(
                "out", settings("Source", "quorate.logs=" + PRIVATE, "quorate.topics=copy", "quorate.timeout.ms=3000"));
        produceAndAwaitFirst();
        int second = startSecondWorker();

        produceAndAwaitFirst();
        signal("STOP", second);
        produce();
        awaitEntries(PRIVATE, produced);
        signal("CONT", second);
        produceAndAwaitFirst();

        kafka.worker(worker).destroyForcibly();
        worker = second;
        produce();
        awaitEntries(PRIVATE, produced);

        produceAndAwaitFirst();
        int logged = kafka.log(worker).length();
        alice.process().kill();
        produce();
        await(
                "an outage longer than the timeout and the poll interval",
                () -> kafka.log(worker).substring(logged).split("orders-0 begins again", -1).length > 2);
        startValidator();
        awaitEntries(PRIVATE, produced);

        move("in", "DELETE", "");
        produce();
        awaitEntries(PRIVATE, produced);

        List<ProvenEntry> entries = entries(PRIVATE);
        assertThat(entries)
                .hasSize(produced)
                .noneMatch(entry -> entry.producer().orElseThrow().contains("orders"));
        for (int partition = 0; partition < PARTITIONS; partition++) {
            int own = partition;
            assertThat(entries.stream()
                            .map(entry -> Integer.valueOf(entry.text()))
                            .filter(number -> number % PARTITIONS == own)
                            .toList())
                    .isEqualTo(IntStream.iterate(own, number -> number < produced, number -> number + PARTITIONS)
                            .boxed()
                            .toList());
        }
        assertThat(awaitRecords("copy", produced))
                .isEqualTo(entries.stream()
                        .map(entry ->
                                "0|k%1$s|%1$s|n=00%1$s|kafka=%2$s|quorate.log=%3$s|quorate.index=%4$d|quorate.writer=alice"
                                        .formatted(
                                                entry.text(),
                                                entry.headers()
                                                        .getLast()
                                                        .value()
                                                        .orElseThrow(),
                                                PRIVATE,
                                                entry.index()))
                        .toList());
        assertThat(status("in") + status("out")).doesNotContain("FAILED");
        call("DELETE", "in", "");
        call("DELETE", "out", "");
    }

    @Test
    void oddRecordsSurviveBothWaysAndNoneIsDroppedSilently() throws Exception {
        kafka.ask("create", "shapes", "1");
        kafka.ask("create", "shapes-copy", "1");
        String[] records = {
            "send",
            "shapes",
            "0|k|null",
            "0||",
            "0|null|v|a=null|a=|kafka=1 null-value",
            "0|null|" + "x".repeat((56 << 10) - 18),
            "0|null|" + "y".repeat(56 << 10),
            "0|null|last|quorate.writer=bob"
        };
        kafka.ask(records);
        configure("shapes", settings("Sink", "topics=shapes", "quorate.log=alice/shapes"));
        assertThat(awaitFailure("shapes")).contains("offset 4 of shapes-0", "the limit is 57344", "offset to 5");
        assertThat(entries("alice/shapes"))
                .map(entry -> entry.producer().orElseThrow())
                .hasSize(4)
                .containsOnly("shapes.shapes.0");

        configure(
                "shapes",
                settings(
                        "Sink",
                        "topics=shapes",
                        "quorate.log=alice/shapes",
                        "errors.tolerance=all",
                        "errors.deadletterqueue.topic.name=dead"));
        assertThat(awaitRecords("dead", 1)).containsExactly(records[6]);
        configure("shapes-out", settings("Source", "quorate.logs=alice/shapes", "quorate.topics=shapes-copy"));
        assertThat(awaitRecords("shapes-copy", 5))
                .map(record -> record.replaceFirst(
                        "\\|kafka=\\d{13}[^|]*\\|quorate.log=alice/shapes\\|quorate.index=\\d\\|quorate.writer=alice$",
                        ""))
                .containsExactly(
                        records[2], records[3], records[4], records[5], "0|null|last|entry.quorate.writer=bob");
        call("DELETE", "shapes-out", "");

        call("PUT", "shapes/stop", "");
        await("the sink to stop", () -> status("shapes").contains("\"tasks\":[]"));
        kafka.ask("delete", "shapes");
        kafka.ask("create", "shapes", "1");
        kafka.ask(records);
        move("shapes", "DELETE", "");
        assertThat(awaitFailure("shapes")).contains("another record for offset 0", "created again");
        assertThat(entries("alice/shapes")).hasSize(5);
        call("DELETE", "shapes", "");
    }

    @Test
    void theSourceStopsAtAGapAndAtAChangedHistoryUntilItsAdviceIsFollowed() throws Exception {
        kafka.ask("create", "first", "1");
        kafka.ask("create", "second", "1");
        Log log = quorate.log("alice/first");
        log.append("1").join();
        quorate.log("alice/second")
                .append(Event.of("other").key("k".getBytes(UTF_8)))
                .join();
        configure(
                "gap",
                settings(
                        "Source",
                        "quorate.logs=alice/first,alice/second",
                        "quorate.topics=first,second",
                        "tasks.max=4"));
        awaitRecords("first", 1);
        assertThat(awaitRecords("second", 1).getFirst()).startsWith("0|k|other|quorate.log=alice/second");
        call("PUT", "gap/stop", "");
        await("the source to stop", () -> status("gap").contains("\"tasks\":[]"));
        Stream.of("2", "3", "4").forEach(text -> log.append(text).join());
        operate("log trim first --before 4");
        String offsets =
                "{\"offsets\": [{\"partition\": {\"log\": \"alice/first\"}, \"offset\": {\"position\": \"%s\"}}]}";
        assertThat(call("PATCH", "gap/offsets", offsets.formatted("soon"))).contains("CHAIN:INDEX:HASH");
        call("PUT", "gap/resume", "");
        String gap = awaitFailure("gap");
        assertThat(gap).contains("entries 2 to 3 of alice/first were deleted");
        followAdvice("gap", gap);
        awaitRecords("first", 2);

        String position = log.get(4).orElseThrow().position().toString();
        move("gap", "PATCH", offsets.formatted("0".repeat(64) + position.substring(64)));
        log.append("5").join();
        String changed = awaitFailure("gap");
        assertThat(changed).contains("the history of alice/first has changed");
        followAdvice("gap", changed);
        assertThat(awaitRecords("first", 3))
                .map(record -> record.split("\\|")[2])
                .containsExactly("1", "4", "5");
        call("DELETE", "gap", "");
    }

    @Test
    void theSourceEmitsNoCiphertext() throws Exception {
        kafka.ask("create", "odd", "2");
        Log log = quorate.log("alice/+odd");
        log.append(Event.of("x".repeat((56 << 10) - 1)).key("d")).join();
        byte[] envelope = new byte[80];
        envelope[0] = 1; // the version
        envelope[4] = 1; // the generation
        cluster.succeed(cluster.node("bob")
                .submit(BatchCalls.batch(Batch.newBuilder()
                        .setLog(log.name())
                        .setGeneration(1)
                        .addEntries(NewEntry.newBuilder().setData(ByteString.copyFrom(envelope)))
                        .build())));
        log.append("after").join();

        Path outsider = directory.resolve("outsider.token");
        operate("token create outsider --scope read --out " + outsider);
        configure(
                "outsider",
                settings(
                        "Source",
                        "quorate.logs=alice/+odd",
                        "quorate.topics=odd",
                        "errors.tolerance=all",
                        "quorate.token.file=" + outsider));
        assertThat(awaitFailure("outsider")).contains("alice/+odd cannot be read", "token");
        assertThat(kafka.ask("read", "odd")).isEmpty();
        call("DELETE", "outsider", "");

        configure(
                "odd",
                settings(
                        "Source",
                        "quorate.logs=alice/+odd",
                        "quorate.topics=odd",
                        "quorate.order=key",
                        "transaction.boundary=interval",
                        "transaction.boundary.interval.ms=1000"));
        String unreadable = awaitFailure("odd");
        assertThat(unreadable).contains("entry 2 of alice/+odd, by bob, cannot be decrypted");
        followAdvice("odd", unreadable);
        assertThat(awaitRecords("odd", 2))
                .map(record -> record.replaceAll("x{9,}|\\|quorate.*", ""))
                .containsExactlyInAnyOrder("1|d|", "0|null|after");
        call("DELETE", "odd", "");
    }

    @Test
    void validationNamesWhatIsWrong() throws Exception {
        Map<String, String> mistakes = Map.of(
                "quorate.log=alice/+ordres",
                "+ordres",
                "quorate.log=@nothing",
                "@nothing",
                "quorate.genesis=local4",
                "chain",
                "quorate.token=" + token().substring(0, token().length() - 4) + "AAAA",
                "token",
                "consumer.override.isolation.level=",
                "aborted transactions",
                "quorate.url=x",
                "quorate.url is unknown",
                "header.converter=org.apache.kafka.connect.storage.SimpleHeaderConverter",
                "keeps the bytes");
        for (Map.Entry<String, String> mistake : mistakes.entrySet()) {
            assertThat(call(
                            "PUT",
                            "wrong/config",
                            settings("Sink", "topics=dead", "quorate.log=" + PRIVATE, mistake.getKey())))
                    .contains("configuration is invalid", mistake.getValue())
                    .doesNotContain(token());
        }
        assertThat(kafka.log(worker).lines().takeWhile(line -> !line.contains("Kafka Connect started")))
                .anyMatch(line -> line.contains("Added plugin 'io.quorate.kafka.QuorateSinkConnector'"))
                .noneMatch(line -> line.matches(".*(WARN|ERROR).*(io\\.quorate|isolation).*"));
    }
}
