package io.quorate.protocol.types;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;

/**
 * A signed batch of operations, which are applied all or none. See ledger.md, Transactions.
 *
 * <p>A transaction is kept as the exact bytes that were received, and never encoded again:
 *
 * <pre>
 *   chain id 32 | sender 32 | salt 16 | expiry 8 | operation count 2 | (length 4 | operation)* | signature 64
 * </pre>
 *
 * <p>That is the form for Ed25519. A longer key goes on after the expiry, and its length names its scheme. The signature then takes all bytes after the operations:
 *
 * <pre>
 *   chain id 32 | start of key 32 | salt 16 | expiry 8 | 0x8000 + key length 2 | rest of key | operation count 2 | ...
 * </pre>
 *
 * <p>All numbers are big-endian. The signature covers a domain tag and all bytes before the signature. Only the
 * application knows what an operation means. Immutable. The signature is not checked here: see {@code Verified}.
 */
public final class Transaction {
    /** Maximum length of a transaction without evidence, in bytes. */
    public static final int MAX_BYTES = 64 * 1024;

    /**
     * Maximum length of a transaction with evidence, in bytes, for any signature scheme. Evidence may hold two
     * certificates, in a single operation. The application checks that a long transaction really holds evidence. A
     * chain's own limit is lower and depends on its signature scheme: see {@code Limits}.
     */
    public static final int MAX_EVIDENCE_BYTES = 8 * 1024 * 1024;

    public static final int MAX_OPERATIONS = 256;

    /** Length of the salt, in bytes. */
    public static final int SALT_BYTES = 16;

    private static final int FOOTPRINT_BYTES = 512;
    private static final int KEY_BYTES = 32;
    private static final int SIGNATURE_BYTES = 64;
    private static final int LONG_KEY = 0x8000;
    private static final int FIXED_BYTES = Hash.SIZE + KEY_BYTES + SALT_BYTES + Long.BYTES + Short.BYTES;
    private static final byte[] SIGNING_DOMAIN = "quorate.transaction.v1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ID_DOMAIN = "quorate.transaction.id.v1".getBytes(StandardCharsets.US_ASCII);

    private final byte[] bytes;
    private final ChainId chain;
    private final PublicKey key;
    private final PublicKey sender;
    private final BlockTime expiry;
    private final Operations operations;
    private final TransactionId id;

    private Transaction(byte[] bytes, ChainId chain, PublicKey key, BlockTime expiry, Operations operations) {
        this.bytes = bytes;
        this.chain = chain;
        this.key = key;
        this.sender = key.address();
        this.expiry = expiry;
        this.operations = operations;
        this.id = new TransactionId(Sha256.hash(ID_DOMAIN, body()));
    }

    /**
     * Reads a transaction as it is sent.
     *
     * @throws IllegalArgumentException if they are too long, cut short or have bytes left over
     */
    public static Transaction fromBytes(byte[] bytes) {
        if (bytes.length > MAX_EVIDENCE_BYTES) {
            throw tooLong(bytes, MAX_EVIDENCE_BYTES);
        }
        if (bytes.length < FIXED_BYTES + SIGNATURE_BYTES) {
            throw new IllegalArgumentException("a transaction of " + bytes.length + " bytes is cut short");
        }
        byte[] copy = Arrays.copyOf(bytes, bytes.length);
        ByteBuffer in = ByteBuffer.wrap(copy, 0, copy.length - SIGNATURE_BYTES);
        ChainId chain = new ChainId(Hash.of(take(in, Hash.SIZE)));
        byte[] key = take(in, KEY_BYTES);
        take(in, SALT_BYTES);
        BlockTime expiry = new BlockTime(in.getLong());
        int count = Short.toUnsignedInt(in.getShort());
        if (count > LONG_KEY + PublicKey.ADDRESS_BYTES && count <= LONG_KEY + PublicKey.MAX_BYTES) {
            key = concat(key, take(in, count - LONG_KEY - KEY_BYTES));
            checkLength(in, Short.BYTES);
            count = Short.toUnsignedInt(in.getShort());
        }
        if (count > MAX_OPERATIONS) {
            throw new IllegalArgumentException(
                    "a transaction has at most " + MAX_OPERATIONS + " operations, not " + count);
        }
        if (count != 1 && bytes.length > MAX_BYTES) {
            throw tooLong(bytes, MAX_BYTES);
        }
        int start = in.position();
        int[] ends = new int[count];
        for (int i = 0; i < count; i++) {
            if (in.remaining() < Integer.BYTES) {
                throw new IllegalArgumentException("operation " + i + " of a transaction is cut short");
            }
            int length = in.getInt();
            checkLength(in, length);
            ends[i] = in.position() + length;
            in.position(ends[i]);
        }
        if (in.remaining() > (key.length == KEY_BYTES ? 0 : Signature.MAX_BYTES - SIGNATURE_BYTES)) {
            throw new IllegalArgumentException("a transaction has " + in.remaining() + " bytes left over");
        }
        return new Transaction(copy, chain, PublicKey.of(key), expiry, new Operations(copy, start, ends));
    }

    /**
     * The operations, copied out of the transaction's bytes on each access. As separate arrays, many small operations
     * would take several times as much memory as bytes on the wire, and an attacker could exhaust it.
     */
    private static final class Operations extends AbstractList<byte[]> implements RandomAccess {
        private final byte[] whole;
        private final int start;
        private final int[] ends;

        Operations(byte[] whole, int start, int[] ends) {
            this.start = start;
            this.whole = whole;
            this.ends = ends;
        }

        @Override
        public byte[] get(int index) {
            int before = index == 0 ? start : ends[index - 1];
            return Arrays.copyOfRange(whole, before + Integer.BYTES, ends[index]);
        }

        @Override
        public int size() {
            return ends.length;
        }

        /** Where the signature begins. */
        int end() {
            return ends.length == 0 ? start : ends[ends.length - 1];
        }
    }

    private static IllegalArgumentException tooLong(byte[] bytes, int limit) {
        return new IllegalArgumentException("a transaction has at most " + limit + " bytes, not " + bytes.length);
    }

    private static void checkLength(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("a part of a transaction is cut short");
        }
    }

    private static byte[] take(ByteBuffer in, int length) {
        checkLength(in, length);
        byte[] part = new byte[length];
        in.get(part);
        return part;
    }

    /** 16 bytes that distinguish transactions of the same content. */
    public record Salt(long high, long low) {}

    /** A transaction that is not signed yet. {@code sender} is the whole key, not its address. */
    public record Draft(ChainId chain, PublicKey sender, Salt salt, BlockTime expiry, List<byte[]> operations) {
        /** The body's bytes, before the signature. */
        private byte[] body() {
            byte[] key = sender.toBytes();
            if (key.length != KEY_BYTES && key.length <= PublicKey.ADDRESS_BYTES) {
                throw new IllegalArgumentException("no scheme has keys of " + key.length + " bytes");
            }
            int rest = key.length - KEY_BYTES;
            int size = FIXED_BYTES + (rest == 0 ? 0 : Short.BYTES + rest);
            for (byte[] operation : operations) {
                size = Math.addExact(size, Integer.BYTES + operation.length);
            }
            ByteBuffer out = ByteBuffer.allocate(size)
                    .put(chain.hash().toBytes())
                    .put(key, 0, KEY_BYTES)
                    .putLong(salt.high())
                    .putLong(salt.low())
                    .putLong(expiry.millis());
            if (rest > 0) {
                out.putShort((short) (LONG_KEY + key.length)).put(key, KEY_BYTES, rest);
            }
            out.putShort((short) operations.size());
            for (byte[] operation : operations) {
                out.putInt(operation.length).put(operation);
            }
            return out.array();
        }

        public byte[] signingBytes() {
            return concat(SIGNING_DOMAIN, body());
        }

        /**
         * The transaction with its signature.
         *
         * @throws IllegalArgumentException if a limit is broken
         */
        public Transaction signed(Signature signature) {
            return fromBytes(concat(body(), signature.toBytes()));
        }
    }

    private static byte[] concat(byte[] first, byte[] second) {
        byte[] joined = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, joined, first.length, second.length);
        return joined;
    }

    private byte[] body() {
        return Arrays.copyOf(bytes, operations.end());
    }

    /** All bytes, signature included. The array is shared for speed: never change it. */
    public byte[] bytes() {
        return bytes;
    }

    /** Length in bytes, signature included. */
    public int size() {
        return bytes.length;
    }

    /** Upper bound of the memory it takes, in bytes: its content, its fields, and the end offset of each operation. */
    public long footprint() {
        return FOOTPRINT_BYTES + 2L * bytes.length;
    }

    /** What the sender signed: domain tag and body. */
    public byte[] signingBytes() {
        return concat(SIGNING_DOMAIN, body());
    }

    /** The sender's signature. */
    public Signature signature() {
        return Signature.of(Arrays.copyOfRange(bytes, operations.end(), bytes.length));
    }

    public ChainId chain() {
        return chain;
    }

    /** The key that signed it. */
    public PublicKey key() {
        return key;
    }

    /** Whether the key is longer than one of Ed25519. It must then be of the scheme of the chain's votes. */
    public boolean hasLongKey() {
        return key.length() > KEY_BYTES;
    }

    /** The {@link PublicKey#address} of the key that signed it. */
    public PublicKey sender() {
        return sender;
    }

    /** The last block time at which it may execute. */
    public BlockTime expiry() {
        return expiry;
    }

    /** The operations, encoded by the application. Each call of {@code get} makes a copy. */
    public List<byte[]> operations() {
        return operations;
    }

    /** The hash of the signed bytes. */
    public TransactionId id() {
        return id;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Transaction transaction && Arrays.equals(bytes, transaction.bytes);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    @Override
    public String toString() {
        return "transaction " + id.shortHex();
    }
}
