package io.quorate.chain.staking;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.ChainId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The statements that a consensus key signs when a validator joins or rotates its key. They contain the account and the
 * chain, so a signature is useless to another account and on another chain.
 *
 * <pre>
 *   join      tag "quorate.join.v1"    | chain id 32 | account | consensus key
 *   rotation  tag "quorate.rotate.v1"  | chain id 32 | account | old key | new key
 * </pre>
 *
 * <p>The account is named by its address. Each key is prefixed with its 4-byte length.
 */
public final class KeyProofs {
    private static final byte[] JOIN = "quorate.join.v1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ROTATE = "quorate.rotate.v1".getBytes(StandardCharsets.US_ASCII);

    private KeyProofs() {}

    /** The statement that a consensus key signs to serve an account. */
    public static byte[] join(ChainId chain, PublicKey account, PublicKey consensusKey) {
        return statement(JOIN, chain, List.of(account.address(), consensusKey));
    }

    /** The statement that the old and the new key sign to replace the old one. */
    public static byte[] rotation(ChainId chain, PublicKey account, PublicKey oldKey, PublicKey newKey) {
        return statement(ROTATE, chain, List.of(account.address(), oldKey, newKey));
    }

    private static byte[] statement(byte[] tag, ChainId chain, List<PublicKey> keys) {
        int keyBytes =
                keys.stream().mapToInt(key -> Integer.BYTES + key.length()).sum();
        ByteBuffer out = ByteBuffer.allocate(tag.length + Hash.SIZE + keyBytes)
                .put(tag)
                .put(chain.hash().toBytes());
        keys.forEach(key -> out.putInt(key.length()).put(key.toBytes()));
        return out.array();
    }
}
