package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.runtime.NodeService.Removal;
import io.quorate.protocol.types.Height;
import io.quorate.storage.snapshot.Snapshots;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** network.md, Snapshots, pruning: takes a snapshot and removes old blocks while real nodes run. */
class MaintenanceTest {
    private static final int BLOCKS = 20;
    private static final int KEPT = 5;

    @TempDir
    Path directory;

    @Test
    void newNodesSyncFromASnapshotOrFromPeersWithAllBlocks() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("alice", "bob")
                .fullNodes("dave", "eve")
                .start()) {
            Node alice = cluster.node("alice").node();
            Node bob = cluster.node("bob").node();
            for (int i = 0; i < BLOCKS; i++) {
                cluster.write("alice", "key" + i);
            }
            Snapshots.Taken snapshot = alice.takeSnapshot().get(1, TimeUnit.MINUTES);
            assertThat(snapshot.path().getParent())
                    .isEqualTo(cluster.basePath("alice").resolve("snapshots"));
            assertThat(alice.blocks().block(snapshot.head().block().height()))
                    .contains(snapshot.head().block());

            Removal removal = alice.removeOld(KEPT).get(1, TimeUnit.MINUTES);
            assertThat(removal.more()).isFalse();
            assertThat(removal.removed()).isGreaterThan(BLOCKS - 2 * KEPT);
            Height removed = new Height(removal.oldest().number() - 1);
            assertThat(alice.blocks().block(removed)).isEmpty();
            assertThat(alice.blocks().block(Height.ZERO)).isPresent();
            cluster.write("alice", "last");

            Files.move(
                    NodeKeys.directory(cluster.basePath("dave")),
                    NodeKeys.directory(snapshot.path()),
                    StandardCopyOption.REPLACE_EXISTING);
            Node copy = cluster.start(
                            "dave", Map.of("base-path", snapshot.path().toString()))
                    .node();
            cluster.assertSameChain();
            assertThat(copy.blocks().block(removed)).isEqualTo(bob.blocks().block(removed));
            cluster.stop("dave");

            // A new node gets the blocks that alice has removed from bob, although it also asks alice.
            Node fresh = cluster.start("eve").node();
            cluster.assertSameChain();
            assertThat(fresh.blocks().block(removed)).isEqualTo(bob.blocks().block(removed));
        }
    }
}
