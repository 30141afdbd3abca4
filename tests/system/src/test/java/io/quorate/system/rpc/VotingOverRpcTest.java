package io.quorate.system.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Document;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.Shell;
import io.quorate.system.support.Walkthrough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests the commands in apps/decisions/docs/voting.md, and other uses of voting on the command line. */
@TestInstance(Lifecycle.PER_CLASS)
class VotingOverRpcTest {
    @AutoClose
    private InProcessCluster cluster;

    private String url = "";
    private Shell shell = new Shell(Path.of(""), Path.of(""));

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        shell = Shell.in(directory);
        cluster = InProcessCluster.in(directory).developmentChain("dev").start();
        url = cluster.node("alice").rpcUrl();
    }

    private Programs.Ran runScript(String lines) throws Exception {
        return shell.run("NODE=" + url + "\n" + lines);
    }

    private String scriptSucceeds(String lines) throws Exception {
        Programs.Ran ran = runScript(lines);
        assertThat(ran.status()).as("%s: %s", lines, ran).isZero();
        assertThat(ran.err()).as(lines).isEmpty();
        return ran.out();
    }

    /** Runs a command in this process, which is much faster than a script. */
    private CommandResult run(String command) {
        return CommandResult.of((command + " --rpc " + url).split(" "));
    }

    private String succeeds(String command) {
        CommandResult result = run(command);
        assertThat(result.status()).as("%s: %s", command, result).isZero();
        assertThat(result.err()).as(command).isEmpty();
        return result.out();
    }

    private String fails(String command) {
        return assertFailed(run(command));
    }

    private static String assertFailed(CommandResult result) {
        assertThat(result.status()).as(result.toString()).isEqualTo(1);
        assertThat(result.err().lines()).as(result.toString()).hasSize(1);
        return result.err();
    }

    private Path file(String name) {
        return shell.directory().resolve(name);
    }

    /** Only the node's address and the time for commitments differ from the page. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theCommandsInVotingMdWork() throws Exception {
        String printed = Walkthrough.follow(
                new Document(Document.of("../apps/decisions/docs/voting.md")
                        .text()
                        .replace("--commits-until 45s", "--commits-until 30s")
                        .replace("sleep 46", "sleep 31")),
                shell,
                cluster.nodes());

        assertThat(printed)
                .containsSubsequence(
                        "decided: \"soup\"",
                        "commitment 1 on \"chair\"",
                        "commitment 2 on \"chair\"",
                        "decided: \"red\"",
                        "registered alice/dora",
                        "final in block",
                        "registered alice/ci",
                        "by member \"alice\"",
                        "decided: \"approve\"",
                        "registered alice/eva in block",
                        "revoked alice/ci");
        assertBallotsArePrivate();
    }

    /** verifying.md, The trusted block. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void clientsVerifyFromTheTrustedBlock(@TempDir Path keys) throws Exception {
        Keystore.open(keys).store("own", DevelopmentKeys.ALICE.operator(), Optional.empty());
        succeeds("instance register pinning");
        succeeds("vote --instance pinning --decision pinned --value yes --total-instances 1");
        JsonNode head = new Rpc(cluster.node("alice")).result("chain.head", Map.of());
        String height = " --trusted " + head.path("height").asString() + ":";
        String right = height + head.path("id").asString();
        String forked = height + head.path("parentId").asString();
        String gate = "gate pinned --any-rules --expect yes --chain dev";
        String put = "kv put pinned value --chain dev --key-file " + keys.resolve("own.json");

        assertThat(succeeds(gate + right)).contains("(proven from the trusted block ");
        assertThat(run(gate + forked).status()).isEqualTo(4);
        assertThat(fails("receipt --decision pinned" + forked)).contains("does not include the trusted block");
        assertThat(fails(put + forked)).contains("receipt for its state failed verification");
        succeeds(put + right);
    }

    private void assertBallotsArePrivate() throws IOException {
        Path ballots = shell.directory().resolve(".local/share/quorate/ballots");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(ballots)))
                .isEqualTo("rwx------");
        try (Stream<Path> files = Files.list(ballots)) {
            List<Path> kept = files.toList();
            assertThat(kept).hasSize(2);
            for (Path file : kept) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo("rw-------");
            }
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aCommitmentNeverChangesAndItsNonceIsNeverShown() throws Exception {
        succeeds("instance register kept");
        succeeds("decision open sealed --secret --total-instances 2 --commits-until 30m --reveals-until 1h");
        String ballot = " --instance kept --decision sealed --ballots " + file("mine");
        String out = succeeds("decision commit --json --value red" + ballot);
        Path file;
        try (Stream<Path> files = Files.list(file("mine"))) {
            file = files.findFirst().orElseThrow();
        }
        JsonNode kept = Rpc.JSON.readTree(Files.readString(file));
        assertThat(kept.path("value").asString()).isEqualTo("red");
        assertThat(kept.path("nonce").asString()).hasSize(64);
        assertThat(out).doesNotContain(kept.path("nonce").asString()).doesNotContain("\"red\"");
        assertThat(Rpc.JSON.readTree(out).path("decision").path("commitCount").asInt())
                .isEqualTo(1);

        // The same commitment again is refused, because it is already on the chain.
        assertThat(fails("decision commit --json --value red" + ballot)).contains("ALREADY_VOTED");
        assertThat(fails("decision commit --json --value blue" + ballot))
                .contains("a different value")
                .contains("cannot be changed");
        assertThat(Rpc.JSON.readTree(Files.readString(file))).isEqualTo(kept);

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(fails("decision reveal" + ballot)).contains("open to others");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThat(fails("decision reveal" + ballot)).contains("TOO_EARLY").contains(" min ");
        assertThat(fails("decision reveal --instance kept --decision sealed --ballots " + file("elsewhere")))
                .contains("NO_COMMITMENT")
                .contains("without its nonce");
    }

    /** The development chain starts anew with the same id each time, but ballots from an earlier run remain on disk. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aBallotFromAnEarlierRunOfTheChainIsRefused(@TempDir Path directory) throws Exception {
        String register = "instance register anew";
        String open = "decision open again --secret --total-instances 2 --commits-until 30m --reveals-until 1h";
        String commit = "decision commit --instance anew --decision again --value red --ballots " + file("anew");
        succeeds(register);
        succeeds(open);
        succeeds(commit);
        Path kept;
        try (Stream<Path> files = Files.list(file("anew"))) {
            kept = files.findFirst().orElseThrow();
        }

        try (InProcessCluster second =
                InProcessCluster.in(directory).developmentChain("dev").start()) {
            String there = " --rpc " + second.node("alice").rpcUrl();
            for (String command : List.of(register, open)) {
                assertThat(CommandResult.of((command + there).split(" ")).status())
                        .isZero();
            }
            assertThat(assertFailed(CommandResult.of((commit + there).split(" "))))
                    .contains("chain was recreated")
                    .contains("rename " + kept);
            Files.delete(kept);
            assertThat(CommandResult.of((commit + there).split(" ")).out()).contains("commitment 1 on \"again\"");
        }
    }

    /** Signs locally, so that the node never sees the key. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aSecretBallotWorksWithLocalSigning() throws Exception {
        CommandResult generated = CommandResult.of(
                ("key generate --purpose instance --name own --no-passphrase --base-path " + file("own")).split(" "));
        assertThat(generated.status()).as(generated.toString()).isZero();
        String own = " --key-file " + file("own/keystore/own.json");
        succeeds("instance register owned" + own);
        succeeds("instance register tardy");
        succeeds("decision open vault --secret --total-instances 1 --commits-until 20s --reveals-until 10m" + own);
        String ballot = " --instance owned --decision vault" + own + " --ballots ";
        assertThat(succeeds("decision commit --value gold" + ballot + file("kept")))
                .contains("commitment 1 on \"vault\"");
        succeeds("decision open brief --secret --total-instances 2 --commits-until 20s --reveals-until 21s" + own);
        String brief = " --instance owned --decision brief" + own + " --ballots " + file("briefs");
        succeeds("decision commit --value gold" + brief);
        scriptSucceeds("cp -rp kept forged; sed -i s/gold/lead/ forged/*");
        Rpc node = new Rpc(cluster.node("alice"));
        node.await(
                "the end of the brief ballot",
                () -> node.result("system.get_state", Map.of("decision", "brief"))
                        .at("/decision/status")
                        .asString()
                        .equals("EXPIRED"));

        assertThat(fails("decision reveal" + brief)).contains("DECISION_CLOSED");
        assertThat(fails("decision commit --instance tardy --decision vault --value gold --ballots " + file("late")))
                .contains("TOO_LATE");
        // A reveal must have the committed value.
        assertThat(fails("decision reveal" + ballot + file("forged"))).contains("INVALID_REVEAL");
        assertThat(succeeds("decision reveal" + ballot + file("kept"))).contains("decided: \"gold\"");
    }

    /** Only on a terminal does the command ask for the value, without showing it. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void onATerminalTheValueIsPromptedWithoutEcho() throws Exception {
        Programs.require("script", "apt-get install bsdutils");
        succeeds("instance register asked");
        succeeds("decision open hidden --secret --total-instances 2 --commits-until 30m --reveals-until 1h");
        String commit = "decision commit --instance asked --decision hidden --ballots " + file("asked");

        CommandResult unasked = run(commit);
        assertThat(unasked.status()).isEqualTo(2);
        assertThat(unasked.err().lines()).hasSize(1);
        assertThat(unasked.err()).contains("--value-file");

        // Text typed before the prompt would be echoed by the terminal.
        String shown = scriptSucceeds("""
            mkfifo keys
            touch shown.txt
            script -qefc "quorate COMMIT --rpc $NODE" shown.txt <keys >/dev/null &
            exec 3>keys
            until grep -q 'Value (hidden)' shown.txt; do sleep 0.1; done
            echo aubergine >&3
            wait $!
            cat shown.txt
            """.replace("COMMIT", commit));

        assertThat(shown).contains("Value (hidden): ").contains("commitment 1 on \"hidden\"");
        assertThat(shown)
                .contains("reveal it after ")
                .contains("quorate decision reveal --instance alice/asked --decision hidden");
        assertThat(shown).doesNotContain("aubergine");
        try (Stream<Path> files = Files.list(file("asked"))) {
            Path file = files.findFirst().orElseThrow();
            assertThat(Rpc.JSON.readTree(Files.readString(file)).path("value").asString())
                    .isEqualTo("aubergine");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void wrongUsesAreReportedInOneLine() throws Exception {
        assertThat(fails("decision show nowhere")).contains("no decision \"nowhere\"");
        assertThat(fails("decision commit --instance a --decision nowhere --value x"))
                .contains("no decision");
        Programs.Ran ran = runScript("quorate call quorum '{\"fly\":{}}' --rpc $NODE");
        assertThat(ran.status()).isNotZero();
        assertThat(ran.err()).contains("fly").contains("vote");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theExitStatusOfAGateTellsTheOutcome() {
        succeeds("instance register gatekeeper");
        CommandResult unopened = run("gate ship --any-rules --expect yes --timeout 0s");
        succeeds("vote --instance gatekeeper --decision ship --value no --total-instances 2");
        CommandResult open = run("gate ship --any-rules --expect yes --timeout 0s");
        succeeds("vote --instance gatekeeper --decision sink --value no --total-instances 1");
        CommandResult refused = run("gate sink --any-rules --expect yes");
        CommandResult failed = run("gate sink --any-rules --expect no --receipt /no/such/directory/decision.receipt");

        assertThat(unopened.status()).as(unopened.toString()).isEqualTo(3);
        assertThat(unopened.err()).isEqualTo("quorate: waiting: \"ship\" has not been opened yet\n");
        assertThat(open.status()).as(open.toString()).isEqualTo(3);
        assertThat(open.out())
                .startsWith("TIMED OUT: no outcome of \"ship\" is known after 0s: \"ship\" is OPEN, votes: 1\n")
                .containsPattern("vote +alice/gatekeeper +\"no\"");
        assertThat(failed.status()).as(failed.err()).isEqualTo(4);
        assertThat(refused.status()).as(refused.toString()).isEqualTo(1);
        assertThat(refused.out()).startsWith("NOT PASSED: \"sink\" is decided: \"no\", not \"yes\"\n");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aGateFailsIfItsDecisionClosesWithoutAResult() {
        succeeds("instance register undecided");
        succeeds("instance register opposed");
        succeeds("decision open split --total-instances 2 --quorum supermajority");
        succeeds("vote --instance undecided --decision split --value yes");
        succeeds("vote --instance opposed --decision split --value no");

        CommandResult closed = run("gate split --any-rules --expect yes --timeout 1m");

        assertThat(closed.status()).as(closed.toString()).isEqualTo(1);
        assertThat(closed.out()).startsWith("NOT PASSED").contains("undecided", "opposed");
    }

    /** These errors need no node. */
    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @CsvSource({
        "--secret, must be used together",
        "--until soon, 2030-01-01T12:00:00Z",
        "--secret --commits-until 1m --reveals-until 2m --until 3m, --until is only valid for an open ballot",
        "--instances a --total-instances 3, --total-instances",
        "--weighting stake, requires --instances",
        "--quorum most, majority or supermajority",
        "--per-group 2, require --group",
        "--group a --secret, cannot be combined"
    })
    void contradictingRulesAreReportedInOneLine(String options, String message) {
        CommandResult result =
                CommandResult.of(("decision open x " + options + " --rpc http://127.0.0.1:1").split(" "));
        assertThat(result.status()).as(result.toString()).isEqualTo(2);
        assertThat(result.err().lines()).hasSize(1).first().asString().contains(message);
    }
}
