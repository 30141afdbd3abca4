package io.quorate.protocol.types;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A block's header: it commits to the body and to the result of executing it. See consensus.md, Blocks and execution.
 *
 * @param version protocol version
 * @param chain the chain it belongs to
 * @param epoch the epoch it was proposed in
 * @param height its position
 * @param parent the block before it
 * @param proposer the leader of the view of its first proposal
 * @param time block time
 * @param transactionCount number of transactions in the body
 * @param operationCount number of operations in all transactions together
 * @param bodySize length of all transactions together, in bytes
 * @param transactionsRoot Merkle root of the transactions, signatures included
 * @param resultsRoot Merkle root of the transactions' results
 * @param stateRoot root of the state after this block
 * @param validators hash of the validator set of this epoch, which finalizes the block
 * @param nextValidators in the last block of an epoch, the hash of the next epoch's set; otherwise same as {@code
 *     validators}
 */
public record BlockHeader(
        int version,
        ChainId chain,
        Epoch epoch,
        Height height,
        BlockId parent,
        ValidatorIndex proposer,
        BlockTime time,
        int transactionCount,
        int operationCount,
        int bodySize,
        Hash transactionsRoot,
        Hash resultsRoot,
        Hash stateRoot,
        Hash validators,
        Hash nextValidators) {
    /** The protocol version of this code. */
    public static final int VERSION = 1;

    /**
     * Checks the counts.
     *
     * @throws IllegalArgumentException if one is negative
     */
    public BlockHeader {
        if (transactionCount < 0 || operationCount < 0 || bodySize < 0) {
            throw new IllegalArgumentException("a header's counts and body size must not be negative");
        }
    }

    /** Length of the canonical form, in bytes. */
    public static final int BYTES = 5 * Integer.BYTES + 3 * Long.BYTES + 7 * Hash.SIZE;

    private static final byte[] DOMAIN = "quorate.header.v1".getBytes(StandardCharsets.US_ASCII);

    /** The canonical form: all fields in order, big-endian, fixed width. It is hashed for the id and sent to peers. */
    public byte[] toBytes() {
        return ByteBuffer.allocate(BYTES)
                .putInt(version)
                .put(chain.hash().toBytes())
                .putLong(epoch.number())
                .putLong(height.number())
                .put(parent.hash().toBytes())
                .putInt(proposer.number())
                .putLong(time.millis())
                .putInt(transactionCount)
                .putInt(operationCount)
                .putInt(bodySize)
                .put(transactionsRoot.toBytes())
                .put(resultsRoot.toBytes())
                .put(stateRoot.toBytes())
                .put(validators.toBytes())
                .put(nextValidators.toBytes())
                .array();
    }

    /**
     * Reads the canonical form.
     *
     * @throws IllegalArgumentException if the length is wrong or a part is out of range
     */
    public static BlockHeader fromBytes(byte[] bytes) {
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a header has " + BYTES + " bytes, not " + bytes.length);
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new BlockHeader(
                in.getInt(),
                new ChainId(hash(in)),
                new Epoch(in.getLong()),
                new Height(in.getLong()),
                new BlockId(hash(in)),
                new ValidatorIndex(in.getInt()),
                new BlockTime(in.getLong()),
                in.getInt(),
                in.getInt(),
                in.getInt(),
                hash(in),
                hash(in),
                hash(in),
                hash(in),
                hash(in));
    }

    private static Hash hash(ByteBuffer in) {
        byte[] bytes = new byte[Hash.SIZE];
        in.get(bytes);
        return Hash.of(bytes);
    }

    /** The block's id: SHA-256 over the domain tag "quorate.header.v1" and the canonical form. */
    public BlockId id() {
        return new BlockId(Sha256.hash(DOMAIN, toBytes()));
    }
}
