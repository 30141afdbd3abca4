package io.quorate.system.nightly.pages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.Keystore;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.MemberProcess;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs of examples/java, as the build has made them from the installed artifacts, while each validator in turn is killed. */
class JavaExampleTest {
    private static final Path BUILT = Path.of("target/examples/java/target").toAbsolutePath();
    private static final int ORDERS_PER_ROUND = 3_000;

    @TempDir
    private Path directory;

    @AutoClose
    private InProcessCluster cluster;

    private final List<MemberProcess> validators = new ArrayList<>();
    private final List<Process> programs = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        String[] names = {"alice", "bob", "charlie", "dave"};
        cluster = InProcessCluster.in(directory).validators(names).prepare();
        List.of(names).forEach(name -> validators.add(new MemberProcess(cluster, name)));
        for (MemberProcess validator : validators) {
            start(validator);
        }
        for (MemberProcess validator : validators) {
            validator.client().awaitStatus("/ready", 200);
        }
        Keystore.open(directory.resolve("keys"))
                .store("alice", cluster.keys("alice").operator(), Optional.empty());
        String urls = validators.stream()
                .map(validator -> "'" + validator.client().url() + "'")
                .collect(Collectors.joining(", "));
        Files.writeString(directory.resolve("client.toml"), """
                [profiles.token]
                rpc = '%1$s'
                chain = '%3$s'
                [profiles.key]
                rpc = [%2$s]
                chain = '%3$s'
                key-file = 'keys/alice.json'
                """.formatted(
                        validators.get(0).client().url(), urls, cluster.genesisFile()));
    }

    @AfterEach
    void stop() {
        programs.forEach(Process::destroyForcibly);
        validators.forEach(MemberProcess::close);
    }

    private void start(MemberProcess validator) throws IOException {
        validator.start("--bootnodes="
                + validators.stream()
                        .filter(other -> other != validator)
                        .map(MemberProcess::address)
                        .collect(Collectors.joining(",")));
    }

    private Process run(String profile, String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                ChildJava.PROGRAM,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                BUILT.resolve("orders.jar") + ":" + BUILT.resolve("dependency/*"),
                "example.orders." + program));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("output").toFile()));
        builder.environment()
                .put("QUORATE_CLIENT_CONFIG", directory.resolve("client.toml").toString());
        builder.environment().put("QUORATE_PROFILE", profile);
        programs.add(builder.start());
        return programs.get(programs.size() - 1);
    }

    private String output() {
        return String.join("\n", lines("output"));
    }

    private List<String> lines(String file) {
        try {
            return Files.readAllLines(directory.resolve(file));
        } catch (IOException e) {
            return List.of(); // the program has yet to write it
        }
    }

    private void awaitSuccess(Process program) throws InterruptedException {
        assertThat(program.waitFor(5, TimeUnit.MINUTES)).as(this::output).isTrue();
        assertThat(program.exitValue()).as(this::output).isZero();
    }

    private void awaitCopies(int count) throws InterruptedException {
        Await.until(
                count + " orders in both copies",
                this::output,
                () -> lines("token").size() >= count && lines("key").size() >= count);
    }

    /** One producer has alice's node sign, and must wait for it. The other signs itself, and fails over like both consumers. */
    @Test
    void eachOrderArrivesOnceAndInOrderThroughTheKillsOfAllValidators() throws Exception {
        List<Process> producers = new ArrayList<>();
        for (String signer : List.of("token", "key")) {
            producers.add(run(signer, "OrderProducer", "alice/by-" + signer));
            run("key", "OrderConsumer", "alice/by-" + signer, signer);
        }
        List<String> orders = IntStream.range(0, validators.size() * ORDERS_PER_ROUND)
                .mapToObj(number -> number + " chairs")
                .toList();

        for (int round = 0; round < validators.size(); round++) {
            int first = round * ORDERS_PER_ROUND;
            for (Process producer : producers) {
                Writer input = producer.outputWriter(UTF_8);
                input.write(String.join("\n", orders.subList(first, first + ORDERS_PER_ROUND)) + "\n");
                input.flush();
            }
            awaitCopies(first + 1);
            MemberProcess victim = validators.get(round);
            victim.process().kill();
            start(victim);
            victim.client().awaitStatus("/ready", 200);
            awaitCopies(first + ORDERS_PER_ROUND);
        }

        for (Process producer : producers) {
            producer.outputWriter(UTF_8).close();
            awaitSuccess(producer);
        }
        for (String signer : List.of("token", "key")) {
            assertThat(lines(signer).stream().map(line -> line.split(" ", 2)[1]))
                    .isEqualTo(orders);
            assertThat(validators
                            .get(0)
                            .client()
                            .result("log.get", Map.of("log", "alice/by-" + signer, "consistency", "linearizable"))
                            .at("/log/newest")
                            .asInt())
                    .isEqualTo(orders.size());
        }
    }
}
