package io.quorate.node.runtime;

import io.quorate.ledger.state.TreePages;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.OperatorException;
import io.quorate.node.p2p.PeerNetwork;
import io.quorate.node.snapshot.SnapshotBootstrap;
import io.quorate.node.snapshot.SnapshotService;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.storage.RocksBlockStore;
import io.quorate.storage.RocksLimits;
import io.quorate.storage.StagingDirectory;
import io.quorate.storage.StoreRestorer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens a node's store. A verified snapshot replaces it first: one that is waiting, or one that {@code --sync snapshot} fetches. */
record StoreOpener(NodeConfig config, SnapshotService.Setup sync) {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    /** @param network creates a network to fetch a snapshot from */
    RocksBlockStore open(Supplier<PeerNetwork> network) {
        installSealed();
        if (config.storage().sync() == NodeConfig.Sync.SNAPSHOT) {
            if (!StoreRestorer.isPossible(sync.base())) {
                RocksBlockStore present = open();
                if (height(present).isAfter(Height.ZERO)) {
                    return present;
                }
                present.close();
            }
            if (config.voting().haltHeight().isPresent()) {
                throw OperatorException.failure("--sync snapshot may fetch a state above --halt-height: start without"
                        + " --halt-height until the snapshot is here, or use --sync blocks");
            }
            SnapshotBootstrap.run(sync, network.get());
            installSealed();
        }
        return open();
    }

    private void installSealed() {
        StagingDirectory staging =
                new StagingDirectory(sync.base(), config.genesis().chain());
        staging.sealed().ifPresent(snapshot -> {
            // The replica ran on after the seal. What it has reported as final must not be rolled back.
            if (snapshot.isAfter(storedHeight())) {
                staging.install();
                LOG.info("the database now begins with the snapshot of block {}", snapshot);
            } else {
                staging.discard();
            }
        });
    }

    private Height storedHeight() {
        if (StoreRestorer.isPossible(sync.base())) {
            return Height.ZERO;
        }
        try (RocksBlockStore store = open()) {
            return height(store);
        }
    }

    private static Height height(BlockStore store) {
        return store.head().map(head -> head.block().height()).orElse(Height.ZERO);
    }

    private RocksBlockStore open() {
        Genesis genesis = config.genesis();
        if (genesis.restart().isPresent() && StoreRestorer.isPossible(sync.base())) {
            throw OperatorException.failure(
                    "chain " + genesis.name() + " begins with the state of an older chain, which "
                            + sync.base().root()
                            + " lacks: run quorate restart apply, or start with --sync snapshot once that chain has a block");
        }
        return RocksBlockStore.open(sync.base(), genesis.chain(), RocksLimits.DEFAULT, new TreePages());
    }
}
