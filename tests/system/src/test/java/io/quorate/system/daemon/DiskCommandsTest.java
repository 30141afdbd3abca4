package io.quorate.system.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.Await;
import io.quorate.system.support.Cli;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.TestPorts;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that work on the disk of a stopped node. */
class DiskCommandsTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void aDiskIsVerifiedCopiedByASnapshotAndInspected() throws Exception {
        try (NodeProcess node = NodeProcess.start(
                directory,
                "node",
                Cli.words(directory, "--chain dev --base-path DIR/old --port 0 --rpc-port 0 --halt-height 1"))) {
            assertThat(node.awaitEnd()).as(node.toString()).isZero();
            assertThat(node.toString()).contains("no keys were named, so this node has those of alice");
        }

        assertThat(Cli.succeed(directory, "verify --chain dev --base-path DIR/old"))
                .startsWith("valid: ");
        assertThat(Cli.succeed(directory, "snapshot list --base-path DIR/old")).startsWith("no snapshots yet");
        Cli.succeed(directory, "snapshot export --chain dev --base-path DIR/old --out DIR/file");
        assertThat(Cli.succeed(directory, "snapshot verify --chain dev --in DIR/file"))
                .startsWith("valid: the complete state of block 1 ");
        Cli.succeed(directory, "snapshot import --chain dev --base-path DIR/new --in DIR/file");

        try (RandomAccessFile journal =
                new RandomAccessFile(directory.resolve("old/journal/current").toFile(), "rw")) {
            journal.seek(1_000);
            journal.writeLong(-1);
        }
        CommandResult damaged = CommandResult.of("verify", "--chain", "dev", "--base-path", directory + "/old");
        assertThat(damaged.status()).isOne();
        assertThat(damaged.err()).contains("the signing journal", "move it away");

        int port = TestPorts.free();
        try (NodeProcess inspect = NodeProcess.start(
                directory,
                "inspect",
                Cli.words(directory, "inspect --chain dev --base-path DIR/new --rpc-port " + port))) {
            Await.until("the server", inspect::toString, () -> inspect.out().contains("serving"));

            assertThat(Cli.succeed(directory, "status --rpc http://127.0.0.1:" + port))
                    .contains("a stopped node", "height      1 final", "waiting for nothing");
            assertThat(CommandResult.of("instance", "register", "alice/one", "--rpc", "http://127.0.0.1:" + port)
                            .err())
                    .contains("STOPPED");

            inspect.requestStop();
            assertThat(inspect.awaitEnd()).as(inspect.toString()).isZero();
        }
    }
}
