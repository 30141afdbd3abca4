package io.quorate.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.application.Applications;
import io.quorate.api.module.LoadedChain;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.NodeConfig;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.sync.SnapshotVerifier;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.storage.state.StateView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** storage.md, Checking a disk. */
@Tag("full")
class StoreCheckTest {
    private static final int TRANSACTIONS = 5;

    @TempDir
    Path directory;

    private static StoreCheck.Report check(RocksBlockStore store, Genesis genesis)
            throws StoreCheck.InconsistencyException {
        return StoreCheck.run(
                store, LoadedChain.of(genesis), SignatureSchemes.ed25519(), Optional.empty(), progress -> {});
    }

    private NodeConfig stoppedNode() throws Exception {
        return stoppedNode(Duration.ofHours(1));
    }

    private NodeConfig stoppedNode(Duration epoch) throws Exception {
        NodeConfig usual =
                InProcessCluster.in(directory).validators("alice").prepare().config("alice", Map.of());
        // A genesis file cannot state an epoch of less than a second.
        Genesis dev = usual.genesis();
        Genesis genesis = new Genesis(
                        dev.chain(),
                        dev.name(),
                        true,
                        dev.time(),
                        dev.scheme(),
                        dev.delta(),
                        dev.blockInterval(),
                        epoch,
                        dev.limits(),
                        dev.members())
                .withStaking(dev.staking())
                .withModules(Applications.modules().specs());
        NodeConfig config = new NodeConfig(
                genesis,
                usual.modules(),
                usual.identity(),
                usual.storage(),
                usual.network(),
                usual.voting(),
                usual.rpc(),
                usual.metrics(),
                usual.settings(),
                usual.log(),
                usual.memory(),
                usual.storeLimits(),
                OptionalInt.empty());
        try (ClusterNode node = new ClusterNode(config)) {
            for (int i = 0; i < TRANSACTIONS; i++) {
                node.write("key" + i, "value").get(1, TimeUnit.MINUTES);
            }
        }
        return config;
    }

    @Test
    void aGoodStorePassesAndAFalseStateOrBlockIsFound() throws Exception {
        NodeConfig config = stoppedNode();
        Genesis genesis = config.genesis();
        try (BasePath base = BasePath.open(config.storage().basePath());
                RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL)) {
            List<StoreCheck.Progress> told = new ArrayList<>();
            StoreCheck.Report report = StoreCheck.run(
                    store, LoadedChain.of(genesis), SignatureSchemes.ed25519(), Optional.empty(), told::add);
            assertThat(told)
                    .hasSizeGreaterThan(TRANSACTIONS)
                    .last()
                    .extracting(StoreCheck.Progress::done)
                    .isEqualTo(report.entries());
            assertThat(report.transactions()).isEqualTo(TRANSACTIONS);
            assertThat(report.certificates()).isPositive();
            assertThat(report.entries()).isGreaterThan(TRANSACTIONS);

            commit(store, MerkleTree.root(List.of()), changed(store));
            assertThatThrownBy(() -> check(store, genesis)).hasMessageContaining("the state differs from the root");
            commit(store, Sha256.hash(new byte[] {1}), StateChanges.NONE);
            assertThatThrownBy(() -> check(store, genesis)).hasMessageContaining("results that do not match");
        }
    }

    /** With epochs of 1 ms, the snapshot's block is the last of its epoch. */
    @ParameterizedTest
    @ValueSource(longs = {1, 3_600_000})
    void aStoreThatBeganWithASnapshotPasses(long epochMillis) throws Exception {
        NodeConfig config = stoppedNode(Duration.ofMillis(epochMillis));
        Genesis genesis = config.genesis();
        Path file = directory.resolve("state.snapshot");
        try (BasePath base = BasePath.open(config.storage().basePath());
                RocksBlockStore store = readOnly(base, genesis)) {
            SnapshotFile.write(store, genesis, Optional.empty(), file);
        }
        try (BasePath base = BasePath.open(directory.resolve("restored"))) {
            BlockHeader first = SnapshotFile.restore(
                    file, LoadedChain.of(genesis), new SnapshotVerifier(genesis, SignatureSchemes.ed25519()), base);
            try (RocksBlockStore store = readOnly(base, genesis)) {
                assertThat(check(store, genesis).from()).isEqualTo(first.height());
            }
        }
    }

    @Test
    void damageInAnyTableFileIsFound() throws Exception {
        NodeConfig config = stoppedNode();
        Genesis genesis = config.genesis();
        try (BasePath base = BasePath.open(config.storage().basePath())) {
            try (RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL)) {
                store.pruner().reclaimSpace(); // writes all columns to table files
            }
            List<Path> tables;
            try (Stream<Path> files = Files.list(base.root().resolve("db"))) {
                tables = files.filter(file -> file.toString().endsWith(".sst")).toList();
            }
            assertThat(tables).isNotEmpty();
            for (Path table : tables) {
                flipBit(table);
                assertThatThrownBy(() -> {
                            try (RocksBlockStore store = readOnly(base, genesis)) {
                                check(store, genesis);
                            }
                        })
                        .hasMessageContaining("is damaged");
                flipBit(table);
            }
        }
    }

    private static void flipBit(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[4] ^= 1;
        Files.write(file, bytes);
    }

    private static RocksBlockStore readOnly(BasePath base, Genesis genesis) {
        return RocksBlockStore.openReadOnly(base, genesis.chain(), RocksLimits.SMALL);
    }

    /** Another value for one of the proven entries. */
    private static StateChanges changed(RocksBlockStore store) {
        try (StateView view = store.snapshot()) {
            StateEntry entry = view.entries(ChainSnapshots.PROVEN.from(), ChainSnapshots.PROVEN.to(), 1)
                    .get(0);
            return new StateChanges(
                    new TreeMap<StateKey, Optional<byte[]>>(Map.of(entry.key(), Optional.of(new byte[] {7}))));
        }
    }

    /** Adds an empty block, as a faulty disk or program might. */
    private static void commit(RocksBlockStore store, Hash resultsRoot, StateChanges changes) {
        BlockHeader head = store.head().orElseThrow().block().header();
        Block block = Block.of(
                new BlockHeader(
                        head.version(),
                        head.chain(),
                        head.epoch(),
                        head.height().next(),
                        head.id(),
                        head.proposer(),
                        head.time(),
                        0,
                        0,
                        0,
                        MerkleTree.root(List.of()),
                        resultsRoot,
                        head.stateRoot(),
                        head.validators(),
                        head.nextValidators()),
                List.of());
        store.commit(new Commit(block, List.of(), changes, List.of(), Optional.empty(), Optional.empty(), List.of()));
    }
}
