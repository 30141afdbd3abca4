package io.quorate.node.runtime;

import io.quorate.api.module.LoadedChain;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.health.DiskMonitor;
import io.quorate.node.health.SnapshotProgress;
import io.quorate.node.snapshot.SnapshotService;
import io.quorate.protocol.sync.SyncConfig;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens what a node has on disk: the base path, the keys, the block store and the signing journal. */
final class StorageWiring {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.storage");

    final BasePath base;
    final NodeKeys keys;
    final SnapshotService.Setup sync;
    final RocksBlockStore store;
    final FileSigningJournal journal;
    final DiskReserve diskReserve;
    final DiskMonitor diskMonitor;

    private volatile boolean flushesOnClose;

    /** Opens the storage. An empty store may first be filled from a snapshot of the peers. */
    StorageWiring(
            NodeContext node,
            LoadedChain loaded,
            SignatureScheme scheme,
            Supplier<NodeKeys> keySource,
            BiConsumer<String, SnapshotProgress> onLongStep,
            Resources resources) {
        NodeConfig config = node.config;
        this.base = resources.add(BasePath.lock(config.storage().basePath()));
        StoreOpener opener = resources.add(new StoreOpener(config, base));
        FileSigningJournal.verify(base, node.genesis.chain());
        opener.check();
        // Loading the keys may create them. That is the first write, so it comes after every other check.
        this.keys = keySource.get();
        this.sync = new SnapshotService.Setup(
                new SyncConfig(
                        node.genesis,
                        config.storage().history(),
                        config.storage().trusted(),
                        config.voting().haltHeight()),
                scheme,
                loaded,
                base,
                config.memory(),
                keys.consensus()::holds,
                new SnapshotProgress(System::nanoTime));
        this.store = resources.add(
                opener.open(sync, () -> PeerNetworks.create(config, keys, scheme, node.limits), onLongStep));
        resources.add(this::flushIfAsked);
        this.journal = resources.add(FileSigningJournal.open(base, node.genesis.chain(), JournalLimits.DEFAULT));
        if (journal.isCopy() && config.identity().validator()) {
            LOG.warn(
                    "the signing journal in {} is a copy, and may lack this validator's latest votes: make sure that the node"
                            + " from which it was copied can never start again (docs/operate/recovery.md#a-disk-is-lost)",
                    base.journal());
        }
        this.diskReserve = DiskReserve.of(base.database(), store::workingBytes);
        this.diskMonitor = new DiskMonitor(store::unfinishedWrite, store::damage);
    }

    /** Makes the store flush when it is closed, after all that writes to it has stopped. */
    void flushOnClose() {
        flushesOnClose = true;
    }

    private void flushIfAsked() {
        if (flushesOnClose) {
            store.flush();
        }
    }

    /** The consensus keys that the final state names for the member to which a key belongs. */
    Optional<ValidatorAccount.Keys> consensusKeysOfMember(PublicKey key) {
        ChainQueries queries = new ChainQueries(store.state());
        return queries.validator(queries.accountOf(key)).flatMap(ValidatorAccount::keys);
    }
}
