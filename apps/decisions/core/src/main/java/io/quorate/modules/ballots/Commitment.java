package io.quorate.modules.ballots;

import io.quorate.chain.module.Encoding;
import io.quorate.crypto.hash.Blake3;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Computes the commitment to a vote in a secret ballot (ledger.md, Secret ballots): the BLAKE3 hash of
 *
 * <pre>
 *   "quorate.ballot.v1" | chain id | decision | instance id | value | nonce
 * </pre>
 *
 * <p>each prefixed with its 4-byte length. The hash covers the chain, the decision and the instance, so a commitment
 * cannot be copied to another one. The nonce keeps others from guessing the value by hashing the likely ones.
 */
public final class Commitment {
    /** Length of a nonce, in bytes. */
    public static final int NONCE_BYTES = 32;

    private static final byte[] TAG = "quorate.ballot.v1".getBytes(StandardCharsets.US_ASCII);

    private Commitment() {}

    /**
     * The commitment to a vote.
     *
     * @param nonce {@link #NONCE_BYTES} random bytes, never used before, and secret until the vote is revealed
     * @throws IllegalArgumentException if the nonce has another length, or a text is not valid Unicode
     */
    public static Hash of(ChainId chain, String decision, String instanceId, String value, Bytes nonce) {
        requireNonce(nonce);
        List<byte[]> parts = List.of(
                TAG,
                chain.hash().toBytes(),
                Encoding.utf8(decision),
                Encoding.utf8(instanceId),
                Encoding.utf8(value),
                nonce.toBytes());
        ByteBuffer out = ByteBuffer.allocate(
                parts.stream().mapToInt(part -> Integer.BYTES + part.length).sum());
        parts.forEach(part -> out.putInt(part.length).put(part));
        return Blake3.hash(out.array());
    }

    /** Throws {@link IllegalArgumentException} unless a nonce has the right length. */
    public static void requireNonce(Bytes nonce) {
        if (nonce.length() != NONCE_BYTES) {
            throw new IllegalArgumentException("a nonce has " + NONCE_BYTES + " bytes, not " + nonce.length());
        }
    }
}
