package io.quorate.cli.store;

import io.quorate.cli.options.TrustedOption;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.sync.SnapshotVerifier;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say from which block a snapshot file is verified. */
final class SnapshotTrustOptions {
    @Option(
            names = "--old-base-path",
            paramLabel = "DIR",
            description = "Base path of your own stopped node, opened read-only. The snapshot must descend"
                    + " from its last final block, or from --trusted if that is later.")
    private Optional<Path> own = Optional.empty();

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    SnapshotVerifier verifier(Genesis genesis) {
        return new SnapshotVerifier(
                genesis, Chains.votes(genesis), own.flatMap(path -> head(path, genesis)), trusted.block());
    }

    private Optional<BlockStore.Head> head(Path path, Genesis genesis) {
        try (BasePath base = BasePath.openReadOnly(path);
                RocksBlockStore store = RocksBlockStore.openReadOnly(base, genesis.chain(), RocksLimits.SMALL)) {
            Height head = store.head().map(last -> last.block().height()).orElse(Height.ZERO);
            trusted.block()
                    .filter(trustedBlock -> !trustedBlock.height().isAfter(head))
                    .ifPresent(trustedBlock -> TrustedOption.requireIn(store, path, trustedBlock));
            return store.head();
        } catch (StorageException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
    }
}
