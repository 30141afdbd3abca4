package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.application.Applications;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.Cli;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.TestPorts;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** architecture.md, Applications: programs with fewer and with more applications than the standard distribution. */
class OtherDistributionsTest {
    private static final Path ESCROW = Path.of("target/examples/escrow").toAbsolutePath();

    @TempDir
    private Path directory;

    @Test
    void thePlatformAloneFinalizesBlocksAndSlashesAValidator() throws Exception {
        Path jar = withoutApplications();

        assertThat(run(jar, "--help")).contains("  kv ").doesNotContain("  vote ", "  approve ", "  gate ");
        assertThat(run(jar, "devnet --free-ports --exit-after-demo"))
                .containsSubsequence("signed by", "dave loses 5 of 100", "go on without dave");
    }

    @Test
    void escrowAddsAMethodACommandAndAGauge() throws Exception {
        Path jar = ESCROW.resolve("plugin/target/quorate-escrow.jar");
        String module = " --module " + ESCROW.resolve("target/escrow.jar");
        Cli.succeed(
                directory,
                "genesis new --development 1 --out DIR/genesis.json" + module
                        + " --module-settings escrow={\"balances\":{\"alice\":100,\"bob\":7}}");
        int rpcPort = TestPorts.free();
        int metricsPort = TestPorts.free();
        String start =
                "--alice --validator --tmp --exit-with-parent --chain %s --port %d --rpc-port %d --prometheus-port %d"
                        .formatted(directory.resolve("genesis.json"), TestPorts.free(), rpcPort, metricsPort);

        try (NodeProcess node = NodeProcess.startCommand(directory, "alice", command(jar, start + module))) {
            Rpc rpc = new Rpc(rpcPort, node);
            rpc.awaitHeight(1);

            assertThat(rpc.result("escrow.balance", Map.of("account", "bob"))
                            .get("amount")
                            .asLong())
                    .isEqualTo(7);
            assertThat(run(jar, "balance bob --rpc " + rpc.url())).isEqualTo("bob has 7\n");
            assertThat(run(jar, "--help")).contains("  balance ", "  vote ");
            Rpc metrics = new Rpc(metricsPort, node);
            metrics.await("the gauge", () -> metrics.get("/metrics").body().contains("\nescrow_own_balance 100.0\n"));
        }
    }

    /** Copies the distribution without the jars and the list that the Maven profile "apps" adds. */
    private Path withoutApplications() throws Exception {
        String copy =
                "cp -r \"$0\"/lib . && cp \"$0\"/dist-*.jar platform.jar && for plugin in lib/*-plugin-*.jar; do rm \"${plugin%-plugin-*}\"-*.jar || exit; done";
        Programs.Ran copied = Programs.run(
                directory,
                "",
                List.of("env", "-C", directory.toString(), "sh", "-c", copy, System.getProperty("distribution")));
        assertThat(copied.status()).as(copied.toString()).isZero();
        Path jar = directory.resolve("platform.jar");
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Files.write(
                    content.getPath(Applications.LIST),
                    Files.readAllBytes(Path.of("../../dist/src/main/resources", Applications.LIST)));
        }
        return jar;
    }

    private List<String> command(Path jar, String words) {
        List<String> command = new ArrayList<>(List.of(
                ChildJava.PROGRAM,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + directory,
                "-jar",
                jar.toString()));
        command.addAll(List.of(words.split(" ")));
        return command;
    }

    private String run(Path jar, String words) throws Exception {
        Programs.Ran ran = Programs.run(directory, "", command(jar, words), 5);
        assertThat(ran.status()).as(ran.toString()).isZero();
        return ran.out();
    }
}
