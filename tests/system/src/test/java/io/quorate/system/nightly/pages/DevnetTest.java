package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.cli.CommandResult;
import io.quorate.system.support.Await;
import io.quorate.system.support.BrowserScript;
import io.quorate.system.support.Document;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.Walkthrough;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code quorate devnet} as a user runs it. */
class DevnetTest {
    private static final Pattern CHILD = Pattern.compile("(?m)^  (\\S+) +process (\\d+), RPC ");
    private static final Pattern RPC = Pattern.compile(", RPC (http://\\S+), ");
    private static final int TERMINATED = 143;

    @TempDir
    private Path directory = Path.of("");

    private NodeProcess start(String... more) throws IOException {
        List<String> words = new ArrayList<>(List.of("devnet"));
        words.addAll(List.of(more));
        return NodeProcess.start(directory, "devnet", words);
    }

    /** Process ids of the validators, from the command's output. */
    private static List<Long> children(NodeProcess devnet) {
        List<Long> pids = new ArrayList<>();
        Matcher matcher = CHILD.matcher(devnet.out());
        while (matcher.find()) {
            pids.add(Long.parseLong(matcher.group(2)));
        }
        return pids;
    }

    /** RPC address of the first validator. */
    private static String rpc(NodeProcess devnet) {
        Matcher matcher = RPC.matcher(devnet.out());
        assertThat(matcher.find()).as(devnet.toString()).isTrue();
        return matcher.group(1);
    }

    private static void awaitLiveView(NodeProcess devnet) throws InterruptedException {
        for (String text : List.of("Crash faults tolerated", "  alice: height ")) {
            Await.until(text, devnet::toString, () -> {
                assertThat(devnet.isAlive()).as(devnet.toString()).isTrue();
                return devnet.out().contains(text);
            });
        }
    }

    /** Numbers, hashes, and how a block became final differ from run to run. */
    private static String withoutVaryingParts(String shown) {
        return shown.replaceAll(
                        "\\S*\\d\\S*|alice|bob|charlie|dave|(?<=finalized ).*(?= with)|(?<=signed by  ).*", "...")
                .replaceAll("\\.{3}(,? \\.{3})+", "...");
    }

    private static boolean isAlive(long pid) {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent();
    }

    @Test
    void theDemonstrationPrintsWhatTheReadmeShows() throws Exception {
        assertThat(Document.of("start.md").blocks("sh")).startsWith("scripts/quorate devnet\n");
        try (NodeProcess devnet = start()) {
            awaitLiveView(devnet);
            devnet.requestStop();

            assertThat(devnet.awaitEnd()).as(devnet.toString()).isEqualTo(TERMINATED);
            assertThat(children(devnet)).hasSize(4).noneMatch(DevnetTest::isAlive);
            Walkthrough.assertShows(
                    devnet.out(),
                    withoutVaryingParts(
                            Document.of("../README.md").blocks("text").get(0)));
            assertThat(devnet.out())
                    .containsSubsequence(
                            "verified offline: entries 1 to 2 of @shared",
                            "dave loses 5 of 100",
                            "go on without dave",
                            "All validators have stopped.")
                    .doesNotContain("Exception");
            assertThat(devnet.err().lines()).allMatch(line -> line.contains(" s  waiting for "));
        }
    }

    @Test
    void aNewcomerApprovesARequestInTheBrowserByThePrintedLink(@TempDir Path scripts) throws Exception {
        BrowserScript.install(scripts);
        Path kept = directory.resolve("kept");
        try (NodeProcess devnet = start("--demo", "approvals", "--base-path", kept.toString())) {
            awaitLiveView(devnet);
            assertThat(devnet.out())
                    .containsSubsequence("approver-2 signs reject", "APPROVED: \"release-", "under policy alice/");
            Matcher link =
                    Pattern.compile("http://localhost:\\d+/#invitation=\\w+").matcher(devnet.out());
            assertThat(link.find()).as(devnet.toString()).isTrue();

            try (BrowserScript script = BrowserScript.start(
                    scripts,
                    "devnet.js",
                    link.group(),
                    kept.resolve("app.tar.gz").toString())) {
                script.awaitSuccess();
            }
            devnet.requestStop();
            assertThat(devnet.awaitEnd()).as(devnet.toString()).isEqualTo(TERMINATED);
        }
    }

    /** Uses SIGTERM, because a background process may have to ignore Ctrl-C. Both are handled in the same way. */
    @Test
    void sigtermStopsAllValidatorsAndReportsNoneAsLost() throws Exception {
        try (NodeProcess devnet = start(
                "--validators",
                "4",
                "--demo",
                "none",
                "--base-path",
                directory.resolve("kept").toString())) {
            awaitLiveView(devnet);
            List<Long> children = children(devnet);
            assertThat(children).hasSize(4).allMatch(DevnetTest::isAlive);

            Rpc alice = new Rpc(URI.create(rpc(devnet)).getPort());
            alice.await("alice to sign, with three peers", () -> {
                JsonNode health = alice.result("consensus.health", Map.of());
                return health.path("peers").asInt() == 3
                        && health.path("signing").asText().equals("SIGNING");
            });
            CommandResult status = CommandResult.of("status", "--rpc", rpc(devnet));
            assertThat(status.status()).as(status.toString()).isZero();
            assertThat(status.out())
                    .containsSubsequence(
                            "node        alice, which signs, at ",
                            "chain       local4, id ",
                            " final",
                            "consensus   epoch ",
                            "validators  power ",
                            "  alice ",
                            "  dave ",
                            "peers       3");

            // A held process cannot react to SIGTERM, so the devnet waits for dave after the others have ended, and
            // must not report them as lost.
            long dave = children.get(3);
            Programs.Ran held = Programs.run(directory, "", List.of("bash", "-c", "kill -STOP " + dave));
            try {
                assertThat(held.status()).as(held.toString()).isZero();

                devnet.requestStop();

                assertThat(devnet.awaitEnd()).as(devnet.toString()).isEqualTo(TERMINATED);
                assertThat(children).noneMatch(DevnetTest::isAlive);
            } finally {
                ProcessHandle.of(dave).ifPresent(ProcessHandle::destroyForcibly);
            }
            assertThat(devnet.out())
                    .contains("All validators have stopped; data and logs are in ")
                    .doesNotContain("stopped with exit status", "no answer");
            assertThat(devnet.err().lines()).allMatch(line -> line.contains(" s  waiting for "));
            assertThat(directory.resolve("kept").resolve("alice")).isDirectory();
        }
    }

    @Test
    void aBasePathKeepsItsNumberOfValidatorsForAnotherDemonstration() throws Exception {
        Path kept = directory.resolve("kept");
        for (String options : List.of("--validators=1", "--demo=decisions")) {
            try (NodeProcess devnet = start(options, "--exit-after-demo", "--base-path", kept.toString())) {
                assertThat(devnet.awaitEnd()).as(devnet.toString()).isZero();
                assertThat(devnet.out())
                        .contains(
                                options.endsWith("decisions")
                                        ? "is decided: \"yes\", signed by"
                                        : "entries 1 to 2 of @shared");
                assertThat(kept.resolve("bob")).doesNotExist();
            }
        }
    }

    @Test
    void aKilledDevnetLeavesNoValidatorsBehind() throws Exception {
        try (NodeProcess devnet = start(
                "--validators", "2", "--base-path", directory.resolve("kept").toString())) {
            Await.until(
                    "two validators", devnet::toString, () -> children(devnet).size() == 2);
            List<Long> children = children(devnet);

            devnet.kill();

            Await.until(
                    "the validators to end",
                    () -> "" + children,
                    () -> children.stream().noneMatch(DevnetTest::isAlive));
        }
    }
}
