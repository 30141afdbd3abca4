package io.quorate.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/start.md, except for the devnet, which {@link DevnetTest} runs. */
class FirstStepsTest {
    private static final Pattern METRICS = Pattern.compile("serving metrics on http://127\\.0\\.0\\.1:(\\d+)/metrics");
    private static final Pattern CURL = Pattern.compile("curl -sS localhost:(\\d+) -d '([^']*)'");
    private static final Pattern PIN = Pattern.compile("with the pin (\\p{XDigit}{64})");
    private static final Pattern PORT = Pattern.compile("\\b(?:(3033[3-5])|994[4-6])\\b");

    @TempDir
    private Path directory = Path.of("");

    private final List<Member> members = List.of(Member.of(ALICE), Member.of(BOB), Member.of(CHARLIE));
    private final List<NodeProcess> processes = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(NodeProcess::close);
    }

    /** Bob starts before his bootnode Alice. */
    @Test
    void theDocumentedCommandLinesWorkInAnyOrderAndTheThirdValidatorCatchesUp() throws Exception {
        Document page = Document.of("start.md");
        List<List<String>> blocks = page.blocks("sh").stream()
                .map(block -> withFreePorts(block, members).lines().toList())
                .toList();
        assertThat(blocks).hasSize(9);

        Rpc bob = start(1, blocks.get(1));
        Rpc alice = start(0, blocks.get(1));
        alice.awaitHeight(2);
        Rpc charlie = start(2, blocks.get(1));
        charlie.awaitHeight(alice.height());
        // No metrics port was given, so each node picked the next free one and logged it.
        Await.until(
                "the metrics ports",
                processes::toString,
                () -> processes.stream()
                        .allMatch(process -> METRICS.matcher(process.out()).find()));
        assertThat(processes.stream().map(FirstStepsTest::metricsPort)).doesNotHaveDuplicates();

        assertThat(post(blocks.get(2))).contains("instance-1", "instance-2", "instance-3");
        assertThat(post(blocks.get(3))).contains("\"finalDecision\":\"yes\"");
        Rpc.assertSameChain(List.of(alice, bob, charlie));
        assertThat(post(blocks.get(4))).contains("DECIDED", "instance-1", "instance-2");

        List<String> proof = blocks.get(5);
        assertThat(proof).hasSize(2);
        run(proof.get(0));

        Matcher pin = PIN.matcher(run(blocks.get(6), ""));
        assertThat(pin.find()).as("policy create prints the pin").isTrue();
        run(blocks.get(7), pin.group(1));
        Walkthrough.assertShows(
                run(blocks.get(8), pin.group(1)), page.blocks("text").get(1));

        assertAllStopCleanly();
        Walkthrough.assertShows(run(proof.get(1)), page.blocks("text").get(0));
    }

    private static String withFreePorts(String block, List<Member> members) {
        return PORT.matcher(block).replaceAll(match -> {
            int port = Integer.parseInt(match.group());
            return String.valueOf(
                    match.group(1) == null
                            ? members.get(port - 9944).rpc()
                            : members.get(port - 30333).peers());
        });
    }

    private List<String> arguments(String line) {
        assertThat(line).startsWith("scripts/quorate ");
        return Stream.of(line.split(" "))
                .skip(1)
                .map(word -> word.replace("/tmp/", directory + "/").replace("LICENSE", "../LICENSE"))
                .toList();
    }

    private Rpc start(int index, List<String> lines) throws IOException {
        Member member = members.get(index);
        NodeProcess process =
                NodeProcess.start(directory, member.name(), arguments(lines.get(index) + " --exit-with-parent"));
        processes.add(process);
        return new Rpc(member.rpc(), process);
    }

    private String run(List<String> lines, String pin) {
        return lines.stream().map(line -> run(line.replace("PIN", pin))).collect(Collectors.joining());
    }

    private String run(String line) {
        CommandResult result = CommandResult.of(arguments(line).toArray(String[]::new));
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    /** Sends the requests of these curl lines from Java, because the default tier needs no other program. */
    private static String post(List<String> lines) throws IOException, InterruptedException {
        StringBuilder results = new StringBuilder();
        for (String line : lines) {
            Matcher curl = CURL.matcher(line);
            assertThat(curl.matches()).as(line).isTrue();
            Rpc.Answer answer = new Rpc(Integer.parseInt(curl.group(1))).post(curl.group(2));
            assertThat(answer.json().has("result")).as("%s: %s", line, answer).isTrue();
            results.append(answer.json().get("result"));
        }
        return results.toString();
    }

    private static String metricsPort(NodeProcess process) {
        Matcher matcher = METRICS.matcher(process.out());
        assertThat(matcher.find()).as(process.out()).isTrue();
        return matcher.group(1);
    }

    /** Stops all three at once, like a machine that shuts down. */
    private void assertAllStopCleanly() throws InterruptedException {
        processes.forEach(NodeProcess::requestStop);
        for (NodeProcess process : processes) {
            assertThat(process.awaitEnd()).as(process.toString()).isZero();
            assertThat(process.err()).isEmpty();
            assertThat(process.out()).doesNotContain("Exception", "DEBUG").contains("stopping");
        }
    }

    @Test
    @Tag("full")
    void theDevChainRunsWithOneValidator() throws Exception {
        int port = TestPorts.free();
        List<String> words = List.of("--chain=dev", "--tmp", "--port=0", "--rpc-port=" + port, "--exit-with-parent");
        try (NodeProcess process = NodeProcess.start(directory, "dev", words)) {
            new Rpc(port, process).awaitHeight(1);
            assertThat(process.err()).isEmpty();
            assertThat(temporaryBasePaths(process)).hasSize(1);

            process.requestStop();

            assertThat(process.awaitEnd()).as(process.toString()).isZero();
            assertThat(temporaryBasePaths(process)).isEmpty();
        }
    }

    private List<Path> temporaryBasePaths(NodeProcess process) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> entry.getFileName().toString().startsWith("quorate-" + process.pid() + "-"))
                    .toList();
        }
    }
}
