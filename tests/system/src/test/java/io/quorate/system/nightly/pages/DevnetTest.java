package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.Await;
import io.quorate.system.support.BrowserScript;
import io.quorate.system.support.Document;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.Walkthrough;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests {@code quorate devnet} as a user runs it. */
class DevnetTest {
    private static final Pattern CHILD = Pattern.compile("(?m)^  (\\S+) +process (\\d+), RPC ");
    private static final Pattern RPC = Pattern.compile(", RPC (http://\\S+), ");
    private static final int TERMINATED = 143;

    @TempDir
    private Path directory = Path.of("");

    private NodeProcess start(String... more) throws IOException {
        List<String> words = new ArrayList<>(List.of("devnet", "--free-ports"));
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
                        "\\S*\\d\\S*|alice|bob|charlie|dave|notarize(?= vote)|(?<=finalized ).*(?= with)|(?<=signed by  ).*",
                        "...")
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
    void startedAgainItShowsThePresentToleranceAndHasTheVotesThatItNamedAsEvidence() throws Exception {
        String kept = directory.resolve("kept").toString();
        List<String> named;
        try (NodeProcess devnet = start("--base-path", kept, "--exit-after-demo")) {
            Await.until("the end of the demonstration", devnet::toString, () -> !devnet.isAlive());
            assertThat(devnet.out()).contains("Crash faults tolerated: 1. Byzantine faults tolerated: 1.");
            named = Pattern.compile("vote for block (\\w+)")
                    .matcher(devnet.out())
                    .results()
                    .map(found -> found.group(1))
                    .toList();
        }
        List<String> again = List.of("devnet", "--free-ports", "--base-path", kept, "--demo", "none");
        try (NodeProcess devnet = NodeProcess.start(directory, "again", again)) {
            awaitLiveView(devnet);
            List<String> proven = new Rpc(URI.create(rpc(devnet)).getPort())
                    .result("consensus.evidence", Map.of("proofs", true))
                    .at("/penalties/0/votes")
                    .findValuesAsString("blockId");
            devnet.requestStop();
            assertThat(devnet.awaitEnd()).as(devnet.toString()).isEqualTo(TERMINATED);

            assertThat(devnet.out()).contains("Crash faults tolerated: 1. Byzantine faults tolerated: 0.");
            assertThat(named)
                    .isNotEmpty()
                    .isEqualTo(proven.stream().map(id -> id.substring(0, 8)).toList());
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
                        && health.path("signing").asString().equals("SIGNING");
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

    /** The first base path has been used before, so its nodes have known other addresses. */
    @Test
    void twoDevnetsRunSideBySideAndOneGoesOnWithoutAValidator() throws Exception {
        try (NodeProcess earlier = forTest("one", "--validators=3", "--exit-after-demo")) {
            assertThat(earlier.awaitEnd()).as(earlier.toString()).isZero();
        }
        assertThat(directory.resolve("one.toml")).doesNotExist();
        try (NodeProcess one = forTest("one");
                NodeProcess two = forTest("two", "--validators=3")) {
            Await.until(
                    "both files of profiles",
                    () -> one + "\n" + two,
                    () -> Files.exists(directory.resolve("one.toml")) && Files.exists(directory.resolve("two.toml")));

            assertThat(output("one", "log append @shared first")).contains("appended entry 1 ");
            assertThat(output("two", "log append @shared other --profile charlie"))
                    .contains("appended entry 1 ");
            assertThat(output("two", "profile list")).containsSubsequence("alice", rpc(two), "(default)", "bob");

            long alice = Long.parseLong(
                    Files.readString(directory.resolve("one/alice.pid")).strip());
            assertThat(alice).isEqualTo(children(one).get(0));
            ProcessHandle.of(alice).orElseThrow().destroyForcibly();
            Await.until("the report", one::toString, () -> one.out().contains("alice stopped with exit status 137"));
            assertThat(output("one", "log append @shared second --profile bob")).contains("appended entry 2 ");
            new Rpc(URI.create(rpc(two)).getPort()).assertNobodyIsPunished();

            output("two", "profile set mine --chain dev");
            for (NodeProcess devnet : List.of(one, two)) {
                devnet.requestStop();
                assertThat(devnet.awaitEnd()).as(devnet.toString()).isEqualTo(TERMINATED);
                assertThat(children(devnet)).noneMatch(DevnetTest::isAlive);
            }
            assertThat(directory.resolve("one.toml")).doesNotExist();
            assertThat(directory.resolve("one/bob.pid")).doesNotExist();
            assertThat(directory.resolve("two.toml")).content().contains("[profiles.mine]");
        }
    }

    private NodeProcess forTest(String name, String... more) throws IOException {
        Path base = directory.resolve(name);
        List<String> words = new ArrayList<>(List.of(
                "devnet", "--demo=none", "--free-ports", "--base-path=" + base, "--write-profiles=" + base + ".toml"));
        words.addAll(List.of(more));
        return NodeProcess.start(directory, name + more.length, words);
    }

    /** Runs a command with the profiles of a devnet. */
    private String output(String devnet, String line) {
        Map<String, String> environment = Map.of(
                "QUORATE_CLIENT_CONFIG", directory.resolve(devnet + ".toml").toString());
        CommandResult result = CommandResult.of((config, keys, reload) -> {}, environment, false, line.split(" "));
        assertThat(result.status()).as(result.toString()).isZero();
        return result.out();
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
