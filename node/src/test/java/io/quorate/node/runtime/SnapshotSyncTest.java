package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.module.LoadedChain;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.LedgerQueries;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.daemon.Daemon;
import io.quorate.node.snapshot.SnapshotFile;
import io.quorate.protocol.sync.SnapshotVerifier;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** network.md, Snapshots: a new node starts from a snapshot, of its peers or in a file, and follows the chain from there. */
class SnapshotSyncTest {
    private static final int INTERVAL = 5;
    private static final int BLOCKS = 12;

    @TempDir
    Path directory;

    private LocalNodes nodes;

    @BeforeEach
    void createNodes() {
        nodes = new LocalNodes(directory);
    }

    @Test
    void aNewNodeStartsFromASnapshotOfItsPeersOrOfAFile() throws Exception {
        Path file = directory.resolve("state.snapshot");
        try (Node bob = LocalNodes.start(nodes.config(DevelopmentKeys.BOB, interval()))) {
            Map<String, String> boot = new HashMap<>(LocalNodes.bootnodes(bob));
            boot.putAll(interval());
            try (Node alice = LocalNodes.start(nodes.config(DevelopmentKeys.ALICE, boot))) {
                for (int i = 0; i < BLOCKS; i++) {
                    finalizeValue(alice, i);
                }
                Map<String, String> fast = new HashMap<>(LocalNodes.bootnodes(alice, bob));
                fast.put("sync", "snapshot");
                try (Node dave = LocalNodes.start(follower(DevelopmentKeys.DAVE, fast))) {
                    follows(dave, alice);
                    assertThat(dave.blocks().oldest()).isGreaterThanOrEqualTo(new Height(INTERVAL));
                }
                // It is a node like any other after a restart, too.
                try (Node dave = LocalNodes.start(follower(DevelopmentKeys.DAVE, fast))) {
                    follows(dave, alice);
                }
            }
            Genesis genesis = bob.genesis();
            BlockHeader written = export(directory.resolve("alice"), genesis, file);
            Path eve = directory.resolve("eve");
            assertThat(restore(file, genesis, eve)).isEqualTo(written);
            try (Node alice = LocalNodes.start(nodes.config(DevelopmentKeys.ALICE, boot));
                    Node follower = LocalNodes.start(follower(DevelopmentKeys.EVE, LocalNodes.bootnodes(alice)))) {
                follows(follower, alice);
                assertThat(follower.blocks().oldest()).isEqualTo(written.height());
            }
            refusesDamage(file, genesis);
        }
    }

    @Test
    void withoutASnapshotANewNodeExecutesAllBlocks() throws Exception {
        try (Node bob = LocalNodes.start(nodes.config(DevelopmentKeys.BOB, Map.of()));
                Node alice = LocalNodes.start(nodes.config(DevelopmentKeys.ALICE, LocalNodes.bootnodes(bob)))) {
            finalizeValue(alice, 0);
            Map<String, String> fast = new HashMap<>(LocalNodes.bootnodes(alice, bob));
            fast.put("sync", "snapshot");
            try (Node dave = LocalNodes.start(follower(DevelopmentKeys.DAVE, fast))) {
                follows(dave, alice);
                assertThat(dave.blocks().oldest()).isEqualTo(Height.ZERO);
            }
        }
    }

    /** A snapshot above the halt height may hold the state of the next version. */
    @Test
    void noSnapshotIsFetchedUnderAHaltHeight() {
        Map<String, String> both = Map.of("sync", "snapshot", "halt-height", "10");

        assertThatThrownBy(() -> LocalNodes.start(follower(DevelopmentKeys.DAVE, both)))
                .hasMessageContaining("start without --halt-height");
    }

    @Test
    void aNodeThatHasOnlyGenesisStartsFromASnapshot() throws Exception {
        LocalNodes.start(nodes.config(DevelopmentKeys.CHARLIE, Map.of())).close();
        try (Node bob = LocalNodes.start(nodes.config(DevelopmentKeys.BOB, interval()))) {
            passSnapshotAndHalt(bob);
            startsFromSnapshotOf(bob);
        }
    }

    @Test
    void aRestartedNodeOfAHaltedChainServesASnapshot() throws Exception {
        try (Node bob = LocalNodes.start(nodes.config(DevelopmentKeys.BOB, interval()))) {
            passSnapshotAndHalt(bob);
        }
        try (Node bob = LocalNodes.start(nodes.config(DevelopmentKeys.BOB, interval()))) {
            startsFromSnapshotOf(bob);
        }
    }

    @Test
    void aNodeThatHasPrunedServesASnapshotBeforeItsIntervalIsOver() throws Exception {
        try (Node bob = LocalNodes.start(nodes.config(DevelopmentKeys.BOB, Map.of()))) {
            passSnapshotAndHalt(bob);
            assertThat(bob.removeOld(1).get(1, TimeUnit.MINUTES).removed()).isPositive();
            passSnapshotAndHalt(bob);
            startsFromSnapshotOf(bob);
        }
    }

    /** The profile exhaustive sets {@code -Dblocks=1000000}. Without the new validator's vote no block becomes final. */
    @Test
    void aValidatorFarBehindVotesWithoutFetchingTheOldBlocks() throws Exception {
        int blocks = Integer.getInteger("blocks", 2_000);
        NodeConfig old = nodes.config(DevelopmentKeys.BOB, interval());
        LongChain.write(old.storage().basePath(), old.genesis(), blocks);
        try (Node bob = LocalNodes.start(old)) {
            Map<String, String> fast = new HashMap<>(LocalNodes.bootnodes(bob));
            fast.put("sync", "snapshot");
            long start = System.nanoTime();
            try (Node alice = LocalNodes.start(nodes.config(DevelopmentKeys.ALICE, fast))) {
                assertThat(finalizeValue(alice, 0)).isGreaterThan(new Height(blocks));
                assertThat(alice.blocks().oldest()).isEqualTo(new Height(blocks));
                System.out.println(
                        blocks + " blocks behind; voted after " + Duration.ofNanos(System.nanoTime() - start));
            }
        }
    }

    /** Without Alice's vote no block becomes final in the end. */
    @Tag("full")
    @Test
    void aValidatorThatIsLeftBehindFetchesASnapshotKeepsItsJournalAndVotesAgain() throws Exception {
        try (Node bob = LocalNodes.start(nodes.config(DevelopmentKeys.BOB, interval()))) {
            passSnapshotAndHalt(bob);
            Height left = bob.durable();
            try (Node charlie = LocalNodes.start(nodes.config(DevelopmentKeys.CHARLIE, unguarded(bob)))) {
                for (int i = 0; i < BLOCKS; i++) {
                    awaitBlock(charlie, finalizeValue(bob, i));
                }
                assertThat(bob.removeOld(1).get(1, TimeUnit.MINUTES).oldest()).isGreaterThan(left.plus(5));
                finalizeValue(bob, 0);
            }
            Map<String, String> pruning = unguarded(bob);
            pruning.put("pruning", "1000");
            NodeConfig config = nodes.config(DevelopmentKeys.ALICE, pruning);
            Height snapshot;
            try (Node alice = LocalNodes.start(config)) {
                snapshot = alice.restored().get(2, TimeUnit.MINUTES);
                assertThat(alice.blocks().block(new Height(1))).isPresent();
                assertThat(alice.health().unhealthy().orElseThrow()).contains("left behind");
            }
            Object journal = Files.getAttribute(directory.resolve("alice/journal"), "fileKey");
            try (Node alice = LocalNodes.start(config)) {
                assertThat(alice.blocks().oldest()).isEqualTo(snapshot);
                follows(alice, bob);
            }
            assertThat(Files.getAttribute(directory.resolve("alice/journal"), "fileKey"))
                    .isEqualTo(journal);
            assertThat(directory.resolve("alice/restoring")).doesNotExist();
        }
    }

    @Tag("full")
    @Test
    @Timeout(300)
    void theDaemonRestartsFromTheSnapshotByItselfAndFollowsTheChain() throws Exception {
        try (Node alice = LocalNodes.start(nodes.config(DevelopmentKeys.ALICE, Map.of("chain", "dev")))) {
            for (int i = 0; i < BLOCKS; i++) {
                finalizeValue(alice, i);
            }
            assertThat(alice.removeOld(1).get(1, TimeUnit.MINUTES).removed()).isPositive();
            Height halt = finalizeValue(alice, 0).plus(3);
            Map<String, String> settings = new HashMap<>(LocalNodes.bootnodes(alice));
            settings.putAll(Map.of(
                    "chain",
                    "dev",
                    "pruning",
                    "1000",
                    "halt-height",
                    halt.toString(),
                    "rpc-port",
                    "0",
                    "prometheus-port",
                    "0"));
            NodeConfig config = follower(DevelopmentKeys.DAVE, settings);

            Daemon.run(config, () -> NodeKeys.load(config, Map.of()), () -> config);

            try (StoppedNode dave = StoppedNode.open(
                    LoadedChain.of(config.genesis()), config.storage().basePath())) {
                assertThat(dave.blocks().oldest()).isGreaterThan(new Height(BLOCKS));
                assertThat(dave.blocks().block(halt)).contains(awaitBlock(alice, halt));
            }
        }
    }

    @Test
    void aSealedSnapshotThatBlocksHaveOvertakenIsNotInstalled() throws Exception {
        NodeConfig config = follower(DevelopmentKeys.DAVE, Map.of());
        Path staged = config.storage().basePath().resolve("restoring");
        LongChain.write(config.storage().basePath(), config.genesis(), 10);
        LongChain.write(staged, config.genesis(), 9);
        Files.writeString(staged.resolve("sealed"), "9\n");

        try (Node dave = LocalNodes.start(config)) {
            assertThat(dave.blocks().block(new Height(10))).isPresent();
        }
        assertThat(staged).doesNotExist();
    }

    private static Map<String, String> unguarded(Node bootnode) {
        Map<String, String> settings = new HashMap<>(LocalNodes.bootnodes(bootnode));
        settings.put("doppelganger-check", "false");
        return settings;
    }

    private void passSnapshotAndHalt(Node bob) throws Exception {
        try (Node alice = LocalNodes.start(nodes.config(DevelopmentKeys.ALICE, LocalNodes.bootnodes(bob)))) {
            for (int i = 0; i <= INTERVAL; i++) {
                awaitBlock(bob, finalizeValue(alice, i));
            }
        }
    }

    /** A validator joins: on a busy machine, the peer of a halted chain would shed most requests of a follower. */
    private void startsFromSnapshotOf(Node peer) throws Exception {
        Map<String, String> fast = new HashMap<>(LocalNodes.bootnodes(peer));
        fast.put("sync", "snapshot");
        try (Node charlie = LocalNodes.start(nodes.config(DevelopmentKeys.CHARLIE, fast))) {
            assertThat(charlie.blocks().oldest()).isGreaterThanOrEqualTo(new Height(INTERVAL));
        }
    }

    private static Map<String, String> interval() {
        return Map.of("snapshot-interval", Integer.toString(INTERVAL));
    }

    private NodeConfig follower(DevelopmentKeys keys, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("validator", "false");
        return nodes.config(keys, settings);
    }

    /** Checks that a node executes a new block, and knows the values of old ones. */
    private static void follows(Node follower, Node leader) throws Exception {
        Height last = finalizeValue(leader, BLOCKS);
        assertThat(leader.blocks().block(last)).contains(awaitBlock(follower, last));
        assertThat(new LedgerQueries(follower.blocks().state()).value("key0")).isPresent();
        assertThat(follower.blocks().block(Height.ZERO))
                .isEqualTo(leader.blocks().block(Height.ZERO));
    }

    private static BlockHeader export(Path basePath, Genesis genesis, Path file) throws IOException {
        try (BasePath base = BasePath.open(basePath);
                RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL)) {
            return SnapshotFile.write(store, genesis, Optional.empty(), file);
        }
    }

    private static BlockHeader restore(Path file, Genesis genesis, Path basePath) throws IOException {
        try (BasePath base = BasePath.open(basePath)) {
            return SnapshotFile.restore(
                    file, LoadedChain.of(genesis), new SnapshotVerifier(genesis, SignatureSchemes.ed25519()), base);
        }
    }

    private void refusesDamage(Path file, Genesis genesis) throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int at = 0; at < whole.length; at += whole.length / 40) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 4;
            Files.write(file, damaged);
            assertThatThrownBy(() -> restore(file, genesis, directory.resolve("damaged")))
                    .as("byte %d of %d", at, whole.length)
                    .isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(directory.resolve("damaged/restoring")).doesNotExist();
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
