package io.quorate.node.snapshot;

import io.quorate.chain.state.TreePages;
import io.quorate.protocol.port.StateIndex;
import io.quorate.protocol.types.Genesis;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import java.util.Optional;

/** Opens the block store of a chain, with the chain's Merkle tree as the index of its state. */
public final class Stores {
    private static final StateIndex INDEX = new TreePages();

    private Stores() {}

    /** Opens it for writing; {@code checked} is the same store, read-only, if it is open. */
    public static RocksBlockStore open(
            BasePath base, Genesis genesis, RocksLimits limits, Optional<RocksBlockStore> checked) {
        return RocksBlockStore.open(base, genesis.chain(), limits, INDEX, checked);
    }

    public static RocksBlockStore open(BasePath base, Genesis genesis, RocksLimits limits) {
        return RocksBlockStore.open(base, genesis.chain(), limits, INDEX);
    }

    public static RocksBlockStore openReadOnly(BasePath base, Genesis genesis, RocksLimits limits) {
        return RocksBlockStore.openReadOnly(base, genesis.chain(), limits, INDEX);
    }

    /** Opens it read-only, if the base path has one. */
    public static Optional<RocksBlockStore> findReadOnly(BasePath base, Genesis genesis, RocksLimits limits) {
        return RocksBlockStore.findReadOnly(base, genesis.chain(), limits, INDEX);
    }
}
