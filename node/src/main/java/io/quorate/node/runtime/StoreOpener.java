package io.quorate.node.runtime;

import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import io.quorate.node.health.SnapshotProgress;
import io.quorate.node.log.PeerLog;
import io.quorate.node.snapshot.SnapshotBootstrap;
import io.quorate.node.snapshot.SnapshotService;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.snapshot.StagingDirectory;
import io.quorate.storage.state.StateView;
import io.quorate.storage.tree.TreeDamageException;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a node's store in two steps. {@link #check} finds the reasons to refuse the base path, and only reads.
 * {@link #open} writes. A verified snapshot replaces the store first: one that is waiting, or one that
 * {@code --sync snapshot} fetches.
 */
final class StoreOpener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    private final NodeConfig config;
    private final Genesis genesis;
    private final BasePath base;
    private final StagingDirectory staging;

    /** The present store, read-only. */
    private Optional<RocksBlockStore> stored;

    StoreOpener(NodeConfig config, BasePath base) {
        this.config = config;
        this.genesis = config.genesis();
        this.base = base;
        this.staging = new StagingDirectory(base, genesis.chain());
        this.stored = read();
    }

    private Optional<RocksBlockStore> read() {
        if (!base.hasDatabase() && staging.sealed().isPresent()) {
            return Optional.empty(); // any files are those of an installation that was interrupted
        }
        return RocksBlockStore.findReadOnly(base, genesis.chain(), config.storeLimits());
    }

    void check() {
        base.requireDisks();
        Height head =
                staging.sealed().filter(snapshot -> snapshot.isAfter(height())).orElseGet(this::height);
        Problems problems = new Problems();
        config.voting().haltHeight().ifPresent(halt -> problems.check(() -> checkHalt(halt, head)));
        if (head.equals(Height.ZERO) && !fetches(head)) {
            problems.check(this::requireInheritedState);
        }
        config.storage().trusted().ifPresent(trustedBlock -> {
            Optional<BlockHeader> own =
                    stored.flatMap(store -> BlockStore.ifReadable(() -> store.header(trustedBlock.height())));
            if (own.isPresent() && !trustedBlock.is(own.get())) {
                problems.add(forked(trustedBlock, own.get().id()));
            }
        });
        problems.requireNone();
    }

    private void checkHalt(Height halt, Height head) {
        if (head.isAfter(halt)) {
            throw OperatorException.failure("--halt-height " + halt + " has been passed: this node is at height " + head
                    + "; raise or remove it");
        }
        if (fetches(head)) {
            throw OperatorException.failure(
                    "--sync snapshot may fetch a state above --halt-height: start without --halt-height until the"
                            + " snapshot is restored, or use --sync blocks");
        }
    }

    static OperatorException forked(TrustedBlock trusted, BlockId found) {
        return OperatorException.failure(
                "this node has block " + found + " at the height of --trusted " + trusted
                        + ": check the value; if it is right, the node has followed a fork, so keep its base path for quorate forensics");
    }

    /** @param network creates a network to fetch a snapshot from */
    RocksBlockStore open(
            SnapshotService.Setup sync,
            Supplier<PeerNetwork> network,
            BiConsumer<String, SnapshotProgress> onLongStep) {
        base.create();
        installSealed();
        if (fetches(height())) {
            onLongStep.accept("fetching a snapshot", sync.progress());
            SnapshotBootstrap.run(sync, network.get(), new PeerLog(System::nanoTime)::refused);
            installSealed();
            sync.progress().reset();
            requireInheritedState();
        }
        Optional<RocksBlockStore> checked = stored;
        stored = Optional.empty();
        checked.flatMap(RocksBlockStore::treeDamage).ifPresent(damage -> {
            logRebuild(damage);
            onLongStep.accept("rebuilding its state tree", sync.progress());
        });
        if (!base.hasDatabase()) {
            LOG.info("{} has no database, so this node begins a new one", base.root());
        }
        RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), config.storeLimits(), checked);
        try {
            base.markDatabase();
            requireRecords(store, sync.chain().snapshots());
        } catch (StorageException | OperatorException e) {
            store.close();
            throw e;
        }
        store.onTreeRebuild(StoreOpener::logRebuild);
        return store;
    }

    /** Release 0.7.0 restores the snapshot of any chain, but knows nothing of records and their indexes. */
    private void requireRecords(RocksBlockStore store, ChainSnapshots layout) {
        if (store.head().isPresent() && !store.hasSideEntries()) {
            try (StateView view = store.snapshot()) {
                if (layout.records(view, view).groups() > 0) {
                    throw lacksRecords();
                }
                layout.deriveIndexes(view, view, (_, _) -> {
                    throw lacksRecords();
                });
            }
        }
    }

    private OperatorException lacksRecords() {
        return OperatorException.failure(
                "an older release has restored " + base.database()
                        + " from a snapshot, and has left out the entries of the logs: move that directory away, and start with --sync snapshot");
    }

    private static void logRebuild(TreeDamageException damage) {
        LOG.warn(
                "the state tree is damaged ({}): rebuilding it from the stored values. The node executes no blocks meanwhile; check the disk",
                damage.getMessage());
    }

    private boolean fetches(Height head) {
        return config.storage().sync() == NodeConfig.Sync.SNAPSHOT && head.equals(Height.ZERO);
    }

    private void installSealed() {
        staging.sealed().ifPresent(snapshot -> {
            // The replica kept running after the snapshot was sealed, and may have passed it. Installing it then would
            // roll back blocks that were already reported as final.
            if (snapshot.isAfter(height())) {
                close();
                staging.install();
                stored = read();
                LOG.info("the database now begins with the snapshot of block {}", snapshot);
            } else {
                staging.discard();
            }
        });
    }

    private Height height() {
        return stored.flatMap(BlockStore::head)
                .map(head -> head.block().height())
                .orElse(Height.ZERO);
    }

    private void requireInheritedState() {
        if (genesis.restart().isPresent() && stored.isEmpty()) {
            throw OperatorException.failure(
                    "chain " + genesis.name() + " begins with the state of an older chain, which " + base.root()
                            + " lacks: run quorate restart apply, or start with --sync snapshot once that chain has a block");
        }
    }

    /** Closes the read-only store, not the one that {@link #open} returned. */
    @Override
    public void close() {
        stored.ifPresent(RocksBlockStore::close);
        stored = Optional.empty();
    }
}
