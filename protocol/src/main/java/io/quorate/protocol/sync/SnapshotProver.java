package io.quorate.protocol.sync;

import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.codec.SnapshotContent.TrustedHeader;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.receipt.ReceiptBuilder;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import java.util.List;
import java.util.Optional;

/** Builds the proofs that a {@link TrustAnchor} checks, from a store. For any thread that may read the store. */
public record SnapshotProver(BlockStore store, Genesis genesis) {
    /** The offer of a stored block that has its own finalization; empty if its path from genesis is too long. */
    public Optional<Offer> offer(Block block) {
        EpochStart epoch = epochAfter(block.header()).orElseThrow();
        return new ReceiptBuilder(store, genesis)
                .path(block.header(), epoch)
                .map(path -> new Offer(path, block, epoch.set()));
    }

    /** An offer with its proof from the block at a trusted height, as far as the store has that block and the epochs since. */
    public Reply prove(Offer offer, Optional<Height> trusted) {
        Optional<BlockHeader> pinned = trusted.flatMap(store::header);
        Optional<EpochStart> epoch = pinned.flatMap(this::epochAfter);
        return new Reply(
                store.oldest(),
                store.head().map(last -> last.block().height()).orElse(Height.ZERO),
                Optional.of(offer),
                epoch.map(start -> new TrustedHeader(pinned.orElseThrow(), start.set())),
                epoch.map(start -> new ReceiptBuilder(store, genesis).link(start.epoch(), offer.header()))
                        .orElse(List.of()));
    }

    /** The epoch of a block's child. */
    private Optional<EpochStart> epochAfter(BlockHeader header) {
        return store.epoch(header.epoch().next())
                .filter(start -> start.height().equals(header.height()))
                .or(() -> store.epoch(header.epoch()));
    }
}
