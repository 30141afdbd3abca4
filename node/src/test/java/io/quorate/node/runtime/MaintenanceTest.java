package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.runtime.NodeService.Removal;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.storage.snapshot.Snapshots;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** network.md, Snapshots, pruning: takes a snapshot and removes old blocks while real nodes run. */
class MaintenanceTest {
    private static final int BLOCKS = 20;
    private static final int KEPT = 5;

    @TempDir
    Path directory;

    private LocalNodes nodes;

    @BeforeEach
    void createNodes() {
        nodes = new LocalNodes(directory);
    }

    @Test
    void newNodesSyncFromASnapshotOrFromPeersWithAllBlocks() throws Exception {
        try (Node alice = LocalNodes.start(nodes.config(DevelopmentKeys.ALICE, Map.of()));
                Node bob = LocalNodes.start(nodes.config(DevelopmentKeys.BOB, LocalNodes.bootnodes(alice)))) {
            for (int i = 0; i < BLOCKS; i++) {
                finalizeValue(alice, i);
            }
            Snapshots.Taken snapshot = alice.takeSnapshot().get(1, TimeUnit.MINUTES);
            assertThat(snapshot.path().getParent()).isEqualTo(directory.resolve("alice/snapshots"));
            assertThat(alice.blocks().block(snapshot.head().block().height()))
                    .contains(snapshot.head().block());

            Removal removal = alice.removeOld(KEPT).get(1, TimeUnit.MINUTES);
            assertThat(removal.more()).isFalse();
            assertThat(removal.removed()).isGreaterThan(BLOCKS - 2 * KEPT);
            Height removed = new Height(removal.oldest().number() - 1);
            assertThat(alice.blocks().block(removed)).isEmpty();
            assertThat(alice.blocks().block(Height.ZERO)).isPresent();
            Height last = finalizeValue(alice, BLOCKS);

            Map<String, String> copied = new HashMap<>(LocalNodes.bootnodes(alice));
            copied.put("base-path", snapshot.path().toString());
            try (Node follower = LocalNodes.start(follower(DevelopmentKeys.DAVE, copied))) {
                Block block = awaitBlock(follower, last);
                assertThat(alice.blocks().block(last)).contains(block);
                assertThat(follower.blocks().block(removed))
                        .isEqualTo(bob.blocks().block(removed));
            }
            // A new node gets the blocks that alice has removed from bob, although it also asks alice.
            try (Node fresh = LocalNodes.start(follower(DevelopmentKeys.EVE, LocalNodes.bootnodes(alice, bob)))) {
                assertThat(alice.blocks().block(last)).contains(awaitBlock(fresh, last));
                assertThat(fresh.blocks().block(removed)).isEqualTo(bob.blocks().block(removed));
            }
        }
    }

    private NodeConfig follower(DevelopmentKeys keys, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("validator", "false");
        return nodes.config(keys, settings);
    }

    private static Height finalizeValue(Node node, int number) throws Exception {
        Transaction transaction = LocalNodes.value(node, number);
        assertThat(node.submit(transaction).get(1, TimeUnit.MINUTES)).isEmpty();
        return node.whenFinal(transaction.id()).get(1, TimeUnit.MINUTES).height();
    }

    /** Waits until a node has the block at a height. */
    private static Block awaitBlock(Node node, Height height) throws Exception {
        CompletableFuture<Block> arrived = new CompletableFuture<>();
        Runnable check = () -> node.blocks().block(height).ifPresent(arrived::complete);
        node.onFinal(() -> !arrived.isDone(), check);
        check.run();
        return arrived.get(2, TimeUnit.MINUTES);
    }
}
