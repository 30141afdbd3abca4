package io.quorate.system.tour;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static io.quorate.crypto.keystore.DevelopmentKeys.DAVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.Await;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Document;
import io.quorate.system.support.Member;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.TestPorts;
import io.quorate.system.support.Walkthrough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/start.md, except for the devnet, which {@code DevnetTest} runs. */
class FirstStepsTest {
    private static final Pattern METRICS = Pattern.compile("serving metrics on http://127\\.0\\.0\\.1:(\\d+)/metrics");
    private static final Pattern SCRAPE = Pattern.compile("curl -sS localhost:(\\d+)/metrics \\| grep \\^(\\w+)");
    private static final Pattern PORT = Pattern.compile("\\b(?:(3033[3-6])|994[4-7])\\b");
    private static final int FIRST_METRICS_PORT = 9615;

    @TempDir
    private Path directory = Path.of("");

    private final List<Member> members = List.of(Member.of(ALICE), Member.of(BOB), Member.of(CHARLIE), Member.of(DAVE));
    private final Map<Integer, NodeProcess> processes = new TreeMap<>();

    @AfterEach
    void stop() {
        processes.values().forEach(NodeProcess::close);
    }

    /** Bob starts before his bootnode Alice. */
    @Test
    void theTourWorksFromThreeValidatorsToTheSlashingOfAFourth() throws Exception {
        Document page = Document.of("start.md");
        Iterator<List<String>> steps = page.blocks("sh").stream()
                .skip(1)
                .map(block -> withFreePorts(block, members).lines().toList())
                .iterator();
        Iterator<String> shown = page.blocks("text").iterator();

        List<String> founders = steps.next();
        Rpc bob = start(1, founders.get(1));
        Rpc alice = start(0, founders.get(0));
        alice.awaitHeight(2);
        Rpc charlie = start(2, founders.get(2));
        charlie.awaitHeight(alice.height());
        Walkthrough.assertShows(run(steps.next()), shown.next());
        assertThat(run(steps.next())).startsWith("finality_");

        Walkthrough.assertShows(run(steps.next()), shown.next());
        assertThat(run(steps.next())).contains("alice", "bob", "log.append");
        List<String> proof = steps.next();
        String proven = shown.next();
        run(proof.get(0));
        assertThat(run(steps.next())).contains(directory.resolve("alice").toString());

        Rpc.assertSameChain(List.of(alice, bob, charlie));

        Rpc dave = start(3, steps.next().get(0));
        List<String> admission = steps.next();
        awaitLog(3, String.join(" && ", admission).replace("scripts/", ""));
        run(admission);
        dave.await(
                "dave to sign",
                () -> dave.result("consensus.health", Map.of())
                        .path("signing")
                        .asString()
                        .equals("SIGNING"));
        Rpc.assertSameChain(List.of(alice, dave));
        Walkthrough.assertShows(run(steps.next()), shown.next());

        Walkthrough.assertShows(run(steps.next()), shown.next());
        awaitLog(1, "slashes dave");
        Walkthrough.assertShows(run(steps.next()), shown.next());
        dave.await(
                "dave to say why he does not vote",
                () -> Cli.run("diagnose --rpc " + dave.url()).out().contains("tombstoned"));

        assertThat(Cli.run("forensics --chain local --rpc " + alice.url()).out())
                .contains("Misbehaviour: dave");

        assertThat(steps).isExhausted();
        assertAllStopCleanly();
        Walkthrough.assertShows(run(proof.get(1)), proven);
    }

    @Test
    void theReadmeShowsOnlyCommandsOfTheTour() throws IOException {
        List<String> tour = Document.of("start.md").blocks("sh").stream()
                .flatMap(String::lines)
                .toList();

        assertThat(Document.of("../README.md").blocks("shell").stream()
                        .flatMap(String::lines)
                        .map(line -> line.replaceFirst(" +#.*", ""))
                        .filter(line -> !line.startsWith("mvn ")))
                .isNotEmpty()
                .isSubsetOf(tour);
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
                .map(word -> word.replace("/tmp/", directory + "/").replace("dave.json", directory + "/dave.json"))
                .toList();
    }

    private Rpc start(int index, String line) throws IOException {
        Member member = members.get(index);
        NodeProcess process = NodeProcess.start(directory, member.name(), arguments(line + " --exit-with-parent"));
        processes.put(index, process);
        return new Rpc(member.rpc(), process);
    }

    private void awaitLog(int index, String text) throws InterruptedException {
        NodeProcess process = processes.get(index);
        Await.until(text, process::toString, () -> process.out().contains(text));
    }

    private String run(List<String> lines) throws IOException, InterruptedException {
        StringBuilder output = new StringBuilder();
        for (String line : lines) {
            output.append(line.startsWith("curl ") ? curl(line) : run(line));
        }
        return output.toString();
    }

    private String run(String line) {
        List<String> words = new ArrayList<>(arguments(line));
        // The defaults of these options name the standard ports and the current directory.
        if (line.contains(" member new ")) {
            words.add("--dir=" + directory);
        } else if (!words.contains("--rpc") && !words.contains("verify")) {
            words.add("--rpc=http://127.0.0.1:" + members.get(0).rpc());
        }
        if (words.contains("equivocate")) {
            words.add("--peer=" + members.get(0).address());
        }
        CommandResult result = CommandResult.of(words.toArray(String[]::new));
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    /** Sends the request of a curl line from Java, because the default tier needs no other program. */
    private String curl(String line) throws IOException, InterruptedException {
        Matcher scrape = SCRAPE.matcher(line);
        assertThat(scrape.matches()).as(line).isTrue();
        return new Rpc(metricsPort(Integer.parseInt(scrape.group(1)) - FIRST_METRICS_PORT))
                .get("/metrics")
                .body()
                .lines()
                .filter(sample -> sample.startsWith(scrape.group(2)))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** The port that the node has logged. Another network on this machine may hold the one of its name. */
    private int metricsPort(int index) throws InterruptedException {
        awaitLog(index, "/metrics");
        Matcher matcher = METRICS.matcher(processes.get(index).out());
        assertThat(matcher.find()).isTrue();
        return Integer.parseInt(matcher.group(1));
    }

    /** Stops all nodes at once, like a machine that shuts down. */
    private void assertAllStopCleanly() throws InterruptedException {
        processes.values().forEach(NodeProcess::requestStop);
        for (NodeProcess process : processes.values()) {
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
