package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.module.LoadedChain;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.values.StoredValue;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestKeyCost;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.daemon.Daemon;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.node.snapshot.SnapshotFile;
import io.quorate.protocol.sync.SnapshotVerifier;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * network.md, Snapshots: a new node starts from a snapshot, of its peers or in a file, and follows the chain from
 * there.
 */
@Execution(ExecutionMode.CONCURRENT) // the tests mostly wait for the timeouts of snapshot sync
@Tag("full")
class SnapshotSyncTest {
    private static final int INTERVAL = 5;
    private static final int BLOCKS = 12;

    private static final Map<String, String> FROM_SNAPSHOT = Map.of("sync", "snapshot");
    private static final Map<String, String> WITH_SNAPSHOTS = Map.of("snapshot-interval", Integer.toString(INTERVAL));

    @TempDir
    Path directory;

    private InProcessCluster cluster;

    /** Prepares a chain of these validators, and the full nodes dave and eve. One of two validators cannot finalize. */
    private void prepare(String... validators) throws IOException {
        cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators(validators)
                .fullNodes("dave", "eve")
                .genesis(json -> json.put("delta", "100ms"))
                .prepare();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aNewNodeStartsFromASnapshotOfItsPeersOrOfAFile() throws Exception {
        prepare("alice");
        cluster.start("alice", WITH_SNAPSHOTS);
        writeBlocks("alice", BLOCKS);

        Node dave = cluster.start("dave", FROM_SNAPSHOT).node();
        assertFollows(dave, "alice");
        assertThat(dave.blocks().oldest()).isGreaterThanOrEqualTo(new Height(INTERVAL));
        // It is a node like any other after a restart, too.
        assertFollows(cluster.restart("dave").node(), "alice");
        cluster.stop("dave");

        Path file = directory.resolve("state.snapshot");
        BlockHeader written = export(cluster.basePath("dave"), cluster.genesis(), file);
        assertThat(restore(file, cluster.genesis(), cluster.basePath("eve"))).isEqualTo(written);
        Node eve = cluster.start("eve").node();
        assertFollows(eve, "alice");
        assertThat(eve.blocks().oldest()).isEqualTo(written.height());
        cluster.close();

        refusesDamage(file, cluster.genesis());
    }

    @Test
    void withoutASnapshotANewNodeExecutesAllBlocks() throws Exception {
        prepare("alice");
        cluster.start("alice");
        writeBlocks("alice", 1);

        Node dave = cluster.start("dave", FROM_SNAPSHOT).node();

        assertFollows(dave, "alice");
        assertThat(dave.blocks().oldest()).isEqualTo(Height.ZERO);
    }

    /** A snapshot above the halt height may hold the state of the next version. */
    @Test
    void noSnapshotIsFetchedUnderAHaltHeight() throws IOException {
        prepare("alice");

        assertThatThrownBy(() -> cluster.start("dave", Map.of("sync", "snapshot", "halt-height", "10")))
                .hasMessageContaining("start without --halt-height");
    }

    @Test
    void aNodeThatHasOnlyGenesisStartsFromASnapshot() throws Exception {
        prepare("alice", "bob");
        cluster.start("dave");
        cluster.stop("dave");
        cluster.start("bob", WITH_SNAPSHOTS);
        passSnapshotAndHalt();

        assertDaveStartsFromASnapshot();
    }

    @Test
    void aRestartedNodeOfAHaltedChainServesASnapshot() throws Exception {
        prepare("alice", "bob");
        cluster.start("bob", WITH_SNAPSHOTS);
        passSnapshotAndHalt();
        cluster.restart("bob");

        assertDaveStartsFromASnapshot();
    }

    /** The chain has halted, so the offer cannot wait for a further block. */
    @Test
    void aSnapshotThatTheOperatorRequestsIsOfferedToPeers() throws Exception {
        prepare("alice", "bob");
        Node bob = cluster.start("bob").node();
        passSnapshotAndHalt();

        bob.takeSnapshot().get(1, TimeUnit.MINUTES);

        assertDaveStartsFromASnapshot();
    }

    @Test
    void aNodeThatHasPrunedServesASnapshotBeforeItsIntervalIsOver() throws Exception {
        prepare("alice", "bob");
        Node bob = cluster.start("bob").node();
        passSnapshotAndHalt();
        assertThat(bob.removeOld(1).get(1, TimeUnit.MINUTES).removed()).isPositive();
        passSnapshotAndHalt();

        assertDaveStartsFromASnapshot();
    }

    /** Without the new validator's vote no block becomes final. */
    @Test
    @Tag("sweep")
    void aValidatorFarBehindVotesWithoutFetchingTheOldBlocks() throws Exception {
        int blocks = 2_000 * Integer.getInteger("sweep.depth", 1);
        cluster = InProcessCluster.in(directory)
                .validators("alice", "bob")
                .genesis(json -> json.put("epochDuration", "20s"))
                .prepare();
        LongChain.write(cluster.basePath("bob"), cluster, blocks);
        cluster.start("bob", WITH_SNAPSHOTS);

        Node alice = cluster.start("alice", FROM_SNAPSHOT).node();

        assertThat(cluster.write("alice", "key").height()).isGreaterThan(new Height(blocks));
        assertThat(alice.blocks().oldest()).isEqualTo(new Height(blocks));
    }

    /** Without Alice's vote no block becomes final in the end. */
    @Test
    void aValidatorThatIsLeftBehindFetchesASnapshotKeepsItsJournalAndVotesAgain() throws Exception {
        prepare("alice", "bob", "charlie");
        Node bob = cluster.start("bob", WITH_SNAPSHOTS).node();
        passSnapshotAndHalt();
        Height left = bob.durable();
        cluster.start("charlie");
        writeBlocks("bob", BLOCKS);
        assertThat(bob.removeOld(1).get(1, TimeUnit.MINUTES).oldest()).isGreaterThan(left.plus(5));
        writeBlocks("bob", 1);
        cluster.stop("charlie");

        Node behind = cluster.start("alice", Map.of("pruning", "1000")).node();
        Height snapshot = behind.restored().get(2, TimeUnit.MINUTES);
        assertThat(behind.blocks().block(new Height(1))).isPresent();
        assertThat(behind.health().unhealthy().orElseThrow().text()).contains("left behind");
        Path journal = cluster.basePath("alice").resolve("journal");
        Object before = Files.getAttribute(journal, "fileKey");

        Node alice = cluster.restart("alice").node();
        assertThat(alice.blocks().oldest()).isEqualTo(snapshot);
        assertFollows(alice, "bob");
        assertThat(Files.getAttribute(journal, "fileKey")).isEqualTo(before);
        assertThat(cluster.basePath("alice").resolve("restoring")).doesNotExist();
    }

    @Test
    @Timeout(300)
    void theDaemonRestartsFromTheSnapshotByItselfAndFollowsTheChain() throws Exception {
        // Blocks come slowly, so that the snapshot for dave lies below the halt height.
        cluster = InProcessCluster.in(directory)
                .validators("alice")
                .fullNodes("dave")
                .genesis(json -> json.put("blockInterval", "1s"))
                .prepare();
        Node alice = cluster.start("alice").node();
        writeBlocks("alice", BLOCKS);
        assertThat(alice.removeOld(1).get(1, TimeUnit.MINUTES).removed()).isPositive();
        Height halt = cluster.write("alice", "last").height().plus(3);
        NodeConfig config = cluster.config("dave", Map.of("pruning", "1000", "halt-height", halt.toString()));

        Daemon.run(config, () -> NodeKeys.load(config, Map.of(), TestKeyCost.CHEAP), () -> config);

        cluster.awaitHeight(halt);
        try (StoppedNode dave = StoppedNode.open(LoadedChain.of(cluster.genesis()), cluster.basePath("dave"))) {
            assertThat(dave.blocks().oldest()).isGreaterThan(new Height(BLOCKS));
            assertThat(dave.blocks().block(halt)).isEqualTo(alice.blocks().block(halt));
        }
    }

    @Test
    void aSealedSnapshotThatBlocksHaveOvertakenIsNotInstalled() throws Exception {
        prepare("alice");
        Path staged = cluster.basePath("dave").resolve("restoring");
        LongChain.write(cluster.basePath("dave"), cluster, 10);
        LongChain.write(staged, cluster, 9);
        Files.writeString(staged.resolve("sealed"), "9\n");

        assertThat(cluster.start("dave").node().blocks().block(new Height(10))).isPresent();
        assertThat(staged).doesNotExist();
    }

    private void writeBlocks(String member, int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            cluster.write(member, "key" + i);
        }
    }

    /** Runs alice beside bob for more than one interval, and stops her, so that bob's chain halts. */
    private void passSnapshotAndHalt() throws InterruptedException {
        cluster.start("alice");
        writeBlocks("alice", INTERVAL + 1);
        cluster.stop("alice");
    }

    private void assertDaveStartsFromASnapshot() {
        assertThat(cluster.start("dave", FROM_SNAPSHOT).node().blocks().oldest())
                .isGreaterThanOrEqualTo(new Height(INTERVAL));
    }

    /** Checks that a node executes a new block, and knows the values of old ones. */
    private void assertFollows(Node follower, String leader) throws InterruptedException {
        FinalTransaction last = cluster.write(leader, "last");
        assertThat(follower.blocks().block(last.height())).contains(last.block());
        assertThat(StoredValue.find(new TableReader(follower.blocks().state()), "alice/key0"))
                .isPresent();
        assertThat(follower.blocks().block(Height.ZERO))
                .isEqualTo(cluster.node(leader).node().blocks().block(Height.ZERO));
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
}
