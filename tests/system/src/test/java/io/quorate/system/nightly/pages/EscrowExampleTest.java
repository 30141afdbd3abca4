package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Document;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The jar of examples/escrow on four validators, with the commands of docs/build/modules.md. Dave runs in a process of
 * his own, because he is killed, and because the faulty module gives that process another result.
 */
class EscrowExampleTest {
    private static final Path JAR =
            Path.of("target/examples/escrow/target/escrow.jar").toAbsolutePath();

    @TempDir
    private Path directory;

    @AutoClose
    private InProcessCluster cluster;

    @AutoClose
    private MemberProcess dave;

    private Shell shell;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void escrowSurvivesRestartsAKillSnapshotSyncAndAFaultyModuleBesideIt() throws Exception {
        shell = Shell.in(directory);
        Path faulty = directory.resolve("faulty.jar");
        Cli.succeed(
                directory,
                "genesis new --development 4 --out DIR/genesis.json --block-interval 200ms --module " + JAR
                        + " --module-settings escrow={\"balances\":{\"alice\":100}}");
        FaultyModule.addTo(directory.resolve("genesis.json"), faulty);
        cluster = InProcessCluster.in(directory)
                .developmentChain(directory.resolve("genesis.json").toString())
                .absent("dave")
                .setting("module", JAR + "," + faulty)
                .start();
        dave = new MemberProcess(cluster, "dave");
        dave.start();

        run(documented("quorate instance register"));
        faultsFailTheirTransactionsOnly();
        restartAllAndRestoreDaveFromASnapshot();

        assertThat(run(documented("quorate vote"))).contains("\"status\":\"PAID\"", "{\"amount\":\"30\"}");
        assertThat(run(documented("quorate receipt")))
                .contains("proven: escrow/holds \"alice/order-1\" is {", "\"status\":\"PAID\"");
        theJavaClientVerifiesThePayoutAtTheRestoredNode();
        aNodeWithAnotherResultStopsAndIsNotSlashed();
    }

    private void faultsFailTheirTransactionsOnly() throws Exception {
        assertThat(failure("escrow", Map.of("settle", "no id"))).isEqualTo("MALFORMED_OPERATION");
        assertThat(failure("escrow", Map.of("settle", "alice/order-1"))).isEqualTo("UNDECIDED");
        assertThat(failure("faulty", "throw")).isEqualTo("MODULE_ERROR");
        assertThat(failure("faulty", "exhaust")).isEqualTo("WORK_LIMIT_EXCEEDED");
        dave.client()
                .await(
                        "the exception in the log",
                        () -> dave.process().out().contains("IllegalStateException: a planted bug"));
    }

    /** Dave gets the held amount only from the snapshot, because he never sees the block that holds it. */
    private void restartAllAndRestoreDaveFromASnapshot() throws Exception {
        long held = alice().height();
        dave.process().kill();
        List<String> others = List.of("alice", "bob", "charlie");
        others.forEach(cluster::stop);
        others.forEach(name -> cluster.start(name, Map.of("snapshot-interval", "5")));
        cluster.awaitBlocks(10);

        Files.move(cluster.basePath("dave").resolve("db"), directory.resolve("lost-db"));
        dave.start("--sync", "snapshot");
        dave.client().awaitStatus("/ready", 200);
        assertThat(dave.client()
                        .result("chain.head", Map.of())
                        .path("oldestHeight")
                        .asLong())
                .isGreaterThanOrEqualTo(held);
    }

    private void theJavaClientVerifiesThePayoutAtTheRestoredNode() throws Exception {
        dave.client().awaitHeight(alice().height());
        Keystore.open(directory.resolve("keys")).store("operator", DevelopmentKeys.DAVE.operator(), Optional.empty());
        assertThat(run("'" + ChildJava.PROGRAM + "' -cp '" + JAR + ":" + Shell.classPath() + "' example.escrow.Settle "
                        + dave.client().url() + " genesis.json alice/order-1 keys/operator.json"))
                .contains("proven: PAID");
    }

    private void aNodeWithAnotherResultStopsAndIsNotSlashed() throws Exception {
        alice().answer(
                        "module.call",
                        Map.of(
                                "module",
                                "faulty",
                                "call",
                                Long.toString(dave.process().pid())));

        assertThat(dave.process().awaitEnd()).isOne();
        assertThat(dave.process().out() + dave.process().err())
                .contains("differs from the certified one", "a module is not deterministic")
                .containsPattern("the state root is \\w{64} in the block, but \\w{64} on this node")
                .contains("calls these modules: faulty.", "on Java " + Runtime.version())
                .doesNotContain("the next validator set is");
        cluster.awaitBlocks(5);
        alice().assertNobodyIsPunished();
    }

    private Rpc alice() {
        return new Rpc(cluster.node("alice"));
    }

    private String failure(String module, Object call) throws IOException, InterruptedException {
        return alice().answer("module.call", Map.of("module", module, "call", call))
                .at("/error/data/code")
                .asString();
    }

    /** The tutorial's block with this command, sent to alice. */
    private String documented(String command) throws IOException {
        List<String> blocks = Document.of("build/modules.md").blocks("sh");
        assertThat(blocks).as("the blocks that this test runs").hasSize(3);
        return blocks.stream()
                .filter(each -> each.contains(command))
                .findFirst()
                .orElseThrow()
                .replace("net/genesis.json", "genesis.json")
                .replaceAll("quorate (?!verify)(decision |instance )?\\w+", "$0 --rpc " + alice().url());
    }

    private String run(String lines) throws IOException, InterruptedException {
        Programs.Ran ran = shell.run(lines);
        assertThat(ran.status()).as("%s%n%s", lines, ran).isZero();
        return ran.out();
    }
}
