package io.quorate.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.storage.snapshot.Snapshots;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class SnapshotCommandTest {
    @Test
    void aRunningNodeCreatesListsAndOffersASnapshot(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("alice").start()) {
            ClusterNode alice = cluster.node("alice");
            assertThat(snapshot("list", alice)).startsWith("no snapshots yet").hasLineCount(1);

            String created = snapshot("create", alice);

            String path = Snapshots.in(cluster.basePath("alice")).get(0).toString();
            String offer = "offers the state of block "
                    + alice.node().offeredSnapshot().orElseThrow() + " ";
            assertThat(created).contains(path, offer);
            assertThat(snapshot("list", alice)).contains(path, offer);
            assertThat(snapshot("list", cluster.restart("alice"))).contains(path, "offers no snapshot");
        }
    }

    private static String snapshot(String command, ClusterNode node) {
        CommandResult result = CommandResult.of("snapshot", command, "--rpc", node.rpcUrl());
        assertThat(result.status()).as(result.toString()).isZero();
        return result.out();
    }
}
