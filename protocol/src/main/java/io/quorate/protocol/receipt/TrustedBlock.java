package io.quorate.protocol.receipt;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;

/**
 * A block that the reader already knows to be final, from a trusted party or an earlier receipt. It protects against
 * attackers who hold the keys of former validators.
 */
public record TrustedBlock(Height height, BlockId id) {
    /**
     * Reads {@code HEIGHT:ID}.
     *
     * @throws IllegalArgumentException if the text is anything else, or the height is 0
     */
    public static TrustedBlock parse(String text) {
        String[] parts = text.split(":", -1);
        if (parts.length != 2 || !parts[0].matches("[1-9][0-9]{0,17}") || !parts[1].matches("[0-9a-fA-F]{64}")) {
            throw new IllegalArgumentException("a trusted block is HEIGHT:ID, a number and 64 hexadecimal digits");
        }
        return new TrustedBlock(new Height(Long.parseLong(parts[0])), new BlockId(Hash.fromHex(parts[1])));
    }

    public static TrustedBlock of(BlockHeader header) {
        return new TrustedBlock(header.height(), header.id());
    }

    public boolean is(BlockHeader header) {
        return header.height().equals(height) && header.id().equals(id);
    }

    /** Whether a receipt contains this block. That alone proves nothing: see {@link ReceiptVerifier}. */
    public boolean isIn(Receipt receipt) {
        return isIn(BlockProof.of(receipt));
    }

    /** The same for the proof of a block. */
    public boolean isIn(BlockProof proof) {
        return proof.headers().stream().anyMatch(this::is);
    }

    @Override
    public String toString() {
        return height + ":" + id;
    }
}
