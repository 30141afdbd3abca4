package io.quorate.protocol.types;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.protobuf.FieldLimits;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.wire.TransactionWire;
import io.quorate.protocol.types.wire.TransactionWire.TransactionBody;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;

/**
 * A signed batch of operations, which are applied all or none. See ledger.md, Transactions.
 *
 * <p>It is the {@code Transaction} of {@code transaction.proto}, kept as the exact bytes that were received. Only the
 * canonical encoding is accepted, so that a relay can neither alter nor pad what the signature does not cover.
 *
 * <p>Immutable. The signature is not checked here: see {@code Verified}.
 */
public final class Transaction {
    /** Maximum length of a transaction without evidence, in bytes. */
    public static final int MAX_BYTES = 64 * 1024;

    /** Maximum time between a block and the expiry of its transactions. */
    public static final Duration MAX_LIFETIME = Duration.ofHours(1);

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
    private static final FieldLimits FIELDS = new FieldLimits(TransactionWire.getDescriptor())
            .bytes(MAX_EVIDENCE_BYTES, "Transaction.body")
            .bytes(Signature.MAX_BYTES, "Transaction.signature")
            .bytes(Hash.SIZE, "TransactionBody.chain_id")
            .bytes(PublicKey.MAX_BYTES, "TransactionBody.sender")
            .bytes(SALT_BYTES, "TransactionBody.salt")
            .list(MAX_OPERATIONS, MAX_EVIDENCE_BYTES, "TransactionBody.operations");
    private static final StrictReader<TransactionWire.Transaction> WHOLE =
            StrictReader.of(TransactionWire.Transaction.getDefaultInstance(), FIELDS);
    private static final StrictReader<TransactionBody> BODY =
            StrictReader.of(TransactionBody.getDefaultInstance(), FIELDS);

    private static final byte[] SIGNING_DOMAIN = "quorate.transaction.v1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ID_DOMAIN = "quorate.transaction.id.v1".getBytes(StandardCharsets.US_ASCII);

    private final byte[] bytes;
    private final int bodyStart;
    private final int bodyEnd;
    private final int signatureBytes;
    private final ChainId chain;
    private final PublicKey key;
    private final PublicKey sender;
    private final BlockTime expiry;
    private final Operations operations;
    private final TransactionId id;

    /** Computed at the first use. Threads that race compute the same value. */
    private volatile Optional<Hash> leafHash = Optional.empty();

    private Transaction(byte[] bytes) {
        this.bytes = bytes;
        TransactionWire.Transaction whole = WHOLE.read(bytes);
        TransactionBody body = BODY.read(whole.getBody());
        // The encoding is canonical, so the position of each field follows from the lengths.
        bodyEnd = CodedOutputStream.computeBytesSize(TransactionWire.Transaction.BODY_FIELD_NUMBER, whole.getBody());
        bodyStart = bodyEnd - whole.getBody().size();
        signatureBytes = whole.getSignature().size();

        chain = new ChainId(Hash.of(body.getChainId().toByteArray()));
        key = PublicKey.of(body.getSender().toByteArray());
        checkScheme(key.length(), signatureBytes);
        if (body.getSalt().size() != SALT_BYTES) {
            throw new IllegalArgumentException("a transaction's salt must have " + SALT_BYTES + " bytes");
        }
        expiry = new BlockTime(body.getExpiry());
        operations = new Operations(bytes, bodyEnd, body.getOperationsList());
        if (operations.size() != 1 && bytes.length > MAX_BYTES) {
            throw tooLong(bytes, MAX_BYTES);
        }
        sender = key.address();
        id = new TransactionId(Sha256.hash(ID_DOMAIN, ByteBuffer.wrap(bytes, bodyStart, bodyEnd - bodyStart)));
    }

    /**
     * Decodes a transaction.
     *
     * @throws IllegalArgumentException if it is malformed, not canonical or over a limit
     */
    public static Transaction fromBytes(byte[] bytes) {
        return owning(bytes.clone());
    }

    /** Does the same for the content of a Protobuf field. */
    public static Transaction fromField(ByteString bytes) {
        return owning(bytes.toByteArray());
    }

    private static Transaction owning(byte[] bytes) {
        if (bytes.length > MAX_EVIDENCE_BYTES) {
            throw tooLong(bytes, MAX_EVIDENCE_BYTES);
        }
        return new Transaction(bytes);
    }

    /** A key is Ed25519's, or longer than an address, so that no key is mistaken for the address of another. */
    private static void checkScheme(int keyBytes, int signatureBytes) {
        boolean possible = keyBytes == KEY_BYTES
                ? signatureBytes == SIGNATURE_BYTES
                : keyBytes > PublicKey.ADDRESS_BYTES
                        && signatureBytes >= SIGNATURE_BYTES
                        && signatureBytes <= Signature.MAX_BYTES;
        if (!possible) {
            throw new IllegalArgumentException(
                    "no scheme has keys of " + keyBytes + " bytes and signatures of " + signatureBytes);
        }
    }

    /**
     * The operations, copied out of the transaction's bytes on each access. As separate arrays, many small operations
     * would take several times as much memory as bytes on the wire, and an attacker could exhaust it.
     */
    private static final class Operations extends AbstractList<byte[]> implements RandomAccess {
        private static final int TAG_BYTES = CodedOutputStream.computeTagSize(TransactionBody.OPERATIONS_FIELD_NUMBER);

        private final byte[] whole;
        private final int[] offsets;
        private final int bodyEnd;

        /** Finds the length prefix of each operation, backwards: the operations are the body's last field. */
        Operations(byte[] whole, int bodyEnd, List<ByteString> operations) {
            this.whole = whole;
            this.bodyEnd = bodyEnd;
            this.offsets = new int[operations.size()];
            int end = bodyEnd;
            for (int index = offsets.length - 1; index >= 0; index--) {
                offsets[index] = end - CodedOutputStream.computeBytesSizeNoTag(operations.get(index));
                end = offsets[index] - TAG_BYTES;
            }
        }

        @Override
        public byte[] get(int index) {
            return view(index).toByteArray();
        }

        ByteString view(int index) {
            // The last byte of a length prefix is the first whose highest bit is clear.
            int lastOfPrefix = offsets[index];
            while (whole[lastOfPrefix] < 0) {
                lastOfPrefix++;
            }
            int from = lastOfPrefix + 1;
            int end = index + 1 < offsets.length ? offsets[index + 1] - TAG_BYTES : bodyEnd;
            return UnsafeByteOperations.unsafeWrap(whole, from, end - from);
        }

        @Override
        public int size() {
            return offsets.length;
        }
    }

    private static IllegalArgumentException tooLong(byte[] bytes, int limit) {
        return new IllegalArgumentException("a transaction has at most " + limit + " bytes, not " + bytes.length);
    }

    /** 16 bytes that distinguish transactions of the same content. */
    public record Salt(long high, long low) {}

    /** A transaction that is not signed yet. {@code sender} is the whole key, not its address. */
    public record Draft(ChainId chain, PublicKey sender, Salt salt, BlockTime expiry, List<byte[]> operations) {
        private TransactionBody body() {
            TransactionBody.Builder body = TransactionBody.newBuilder()
                    .setChainId(ByteString.copyFrom(chain.hash().toBytes()))
                    .setSender(ByteString.copyFrom(sender.toBytes()))
                    .setSalt(ByteString.copyFrom(ByteBuffer.allocate(SALT_BYTES)
                            .putLong(salt.high())
                            .putLong(salt.low())
                            .array()))
                    .setExpiry(expiry.millis());
            operations.forEach(operation -> body.addOperations(UnsafeByteOperations.unsafeWrap(operation)));
            return body.build();
        }

        /** What the sender must sign: domain tag and body. */
        public byte[] signingBytes() {
            byte[] body = body().toByteArray();
            return toSign(body, 0, body.length);
        }

        /**
         * The transaction with its signature.
         *
         * @throws IllegalArgumentException if a limit is exceeded
         */
        public Transaction signed(Signature signature) {
            return owning(TransactionWire.Transaction.newBuilder()
                    .setBody(body().toByteString())
                    .setSignature(ByteString.copyFrom(signature.toBytes()))
                    .build()
                    .toByteArray());
        }
    }

    private static byte[] toSign(byte[] bytes, int bodyStart, int bodyEnd) {
        byte[] joined = Arrays.copyOf(SIGNING_DOMAIN, SIGNING_DOMAIN.length + bodyEnd - bodyStart);
        System.arraycopy(bytes, bodyStart, joined, SIGNING_DOMAIN.length, bodyEnd - bodyStart);
        return joined;
    }

    /** All bytes, signature included. The array is shared for speed: never change it. */
    public byte[] bytes() {
        return bytes;
    }

    /** Length in bytes, signature included. */
    public int size() {
        return bytes.length;
    }

    /** Upper bound of the memory it takes, in bytes: its content, its fields, and the offset of each operation. */
    public long footprint() {
        // An offset takes 4 bytes, and an operation at least 2 on the wire.
        return FOOTPRINT_BYTES + 2L * (bytes.length + operations.size());
    }

    /** What the sender signed: domain tag and body. */
    public byte[] signingBytes() {
        return toSign(bytes, bodyStart, bodyEnd);
    }

    /** The sender's signature. */
    public Signature signature() {
        return Signature.of(Arrays.copyOfRange(bytes, bytes.length - signatureBytes, bytes.length));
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

    /** Why its expiry excludes it from a block of this time; empty if it does not. See ledger.md, Transactions. */
    public Optional<Rejection> checkExpiry(BlockTime time) {
        if (time.isAfter(expiry)) {
            return Rejection.because(RejectionCode.EXPIRED, this + " expired before the time of the block");
        }
        return expiry.isAfter(time.plus(MAX_LIFETIME))
                ? Rejection.because(
                        RejectionCode.EXPIRY_TOO_FAR, this + " expires more than an hour after the time of the block")
                : Optional.empty();
    }

    /** Each an encoded {@code quorate.chain.Operation} of {@code chain.proto}. Every {@code get} makes a copy. */
    public List<byte[]> operations() {
        return operations;
    }

    /** The only operation, without a copy; no bytes if there are several operations, or none. */
    public ByteString onlyOperation() {
        return operations.size() == 1 ? operations.view(0) : ByteString.EMPTY;
    }

    /** The hash of the signed bytes. */
    public TransactionId id() {
        return id;
    }

    /**
     * The hash of all its bytes as a leaf of a block's Merkle tree. Unlike the id, it also covers the signature, so it is the name of
     * the transaction in a compact proposal.
     */
    public Hash leafHash() {
        Optional<Hash> known = leafHash;
        if (known.isPresent()) {
            return known.get();
        }
        Hash hash = MerkleTree.leafHash(bytes);
        leafHash = Optional.of(hash);
        return hash;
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
