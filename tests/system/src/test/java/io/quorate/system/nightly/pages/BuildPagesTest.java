package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.ClientPackages;
import io.quorate.system.support.Document;
import io.quorate.system.support.Machine;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Shell;
import io.quorate.system.support.Walkthrough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the pages for application developers, in docs/build, on three real nodes. */
@TestInstance(Lifecycle.PER_CLASS)
class BuildPagesTest {
    @AutoClose
    private InProcessCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        // The pages name this chain.
        cluster = InProcessCluster.in(directory).developmentChain("local").start();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theExampleInJavaMdRunsOnANetworkWithSecretKeysAndTokens(@TempDir Path directory) throws Exception {
        Path built = Path.of("target/examples/java/target").toAbsolutePath();
        try (Machine machine = Machine.testnet(directory, 1, "").get(0)) {
            machine.start(Map.of());
            machine.client().awaitStatus("/ready", 200);
            machine.succeed(
                    "key generate --purpose instance --name program --base-path my-data --passphrase-file passphrase");
            machine.succeed(
                    "instance register program --prefix deploy --key-file my-data/keystore/program.json --passphrase-file passphrase");
            machine.succeed("token create program --scope submit --out " + machine.file("token"));

            Programs.Ran ran = Shell.in(machine.file(""))
                    .run("QUORATE_RPC_TOKEN=$(cat token) QUORATE_PASSPHRASE=$(cat passphrase) '" + ChildJava.PROGRAM
                            + "' -cp '" + built + "/orders.jar:" + built
                            + "/dependency/*' example.orders.VoteAndVerify "
                            + machine.client().url() + " genesis.json my-data/keystore validator-1");

            assertThat(ran.status()).as(ran.toString()).isZero();
            assertThat(ran.out())
                    .contains("the node says: Final[")
                    .contains("proven: decision \"validator-1/deploy\" is DECIDED: \"yes\" with 1 vote");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void twoMembersShareALogAsItsPageShowsAndThePythonExampleElectsALeader(@TempDir Path directory) throws Exception {
        ClientPackages.withPython(Shell.in(directory));
        Files.copy(cluster.genesisFile(), directory.resolve("genesis.json"));
        for (String name : List.of(
                "../../examples/log/elect.py", "../../examples/log/tally.py", "src/test/python/log_example_test.py")) {
            Files.copy(Path.of(name), directory.resolve(Path.of(name).getFileName()));
        }
        theCommandsOfAPagePrintWhatItShows("build/logs.md", directory);

        // The recipes append to the same log, and the first page shows its indexes.
        theCommandsOfAPagePrintWhatItShows("build/recipes.md", directory);

        Programs.Ran ran = Shell.in(directory)
                .run("ALICE=" + cluster.node("alice").rpcUrl() + " BOB="
                        + cluster.node("bob").rpcUrl() + " python3 log_example_test.py");

        assertThat(ran.status()).as(ran.toString()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../apps/approvals/docs/release-gate.md",
                "../apps/approvals/docs/policies.md",
                "build/privacy.md",
                "build/verifying.md",
                "build/client.md",
                "build/java.md",
                "build/store.md"
            })
    @Execution(ExecutionMode.CONCURRENT)
    void theCommandsOfAPagePrintWhatItShows(String page, @TempDir Path directory) throws Exception {
        Programs.require("curl", "apt-get install curl");
        Programs.require("jq", "apt-get install jq");

        Walkthrough.follow(Document.of(page), Shell.in(directory), cluster.nodes());
    }
}
