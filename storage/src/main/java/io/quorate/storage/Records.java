package io.quorate.storage;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * Encodes and decodes the keys and small values of the {@code Column}s. Decoders throw {@code IllegalArgumentException}
 * for malformed bytes.
 */
public final class Records {
    private Records() {}

    public static byte[] key(Height height) {
        return ByteBuffer.allocate(Long.BYTES).putLong(height.number()).array();
    }

    public static byte[] key(Epoch epoch) {
        return ByteBuffer.allocate(Long.BYTES).putLong(epoch.number()).array();
    }

    /** The key of an epoch's proof. It follows that of the epoch's start. */
    public static byte[] proofKey(Epoch epoch) {
        return ByteBuffer.allocate(Long.BYTES + 1)
                .putLong(epoch.number())
                .put((byte) 1)
                .array();
    }

    /** A lower bound for the keys of certificates from this round on. It is greater than all keys of earlier rounds. */
    public static byte[] key(Round round) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(round.epoch().number())
                .putLong(round.view().number())
                .array();
    }

    public static byte[] key(Certificate certificate) {
        return ByteBuffer.allocate(2 * Long.BYTES + 1)
                .put(key(certificate.round()))
                .put((byte) certificate.kind().code())
                .array();
    }

    /** The key of a block that is not final. Several may have one height. */
    public static byte[] key(Block block) {
        return ByteBuffer.allocate(Long.BYTES + Hash.SIZE)
                .put(key(block.height()))
                .put(block.id().hash().toBytes())
                .array();
    }

    public static Height height(byte[] bytes) {
        return new Height(exactly(bytes, Long.BYTES).getLong());
    }

    /** The head's height, and the epoch that the next block belongs to. */
    public record HeadMark(Height height, Epoch epoch) {}

    public static byte[] encode(HeadMark mark) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(mark.height().number())
                .putLong(mark.epoch().number())
                .array();
    }

    public static HeadMark headMark(byte[] bytes) {
        ByteBuffer in = exactly(bytes, 2 * Long.BYTES);
        return new HeadMark(new Height(in.getLong()), new Epoch(in.getLong()));
    }

    public static byte[] encode(EpochStart start) {
        byte[] set = StoredForms.encode(start.set());
        return ByteBuffer.allocate(2 * Hash.SIZE + 2 * Long.BYTES + set.length)
                .put(start.block().hash().toBytes())
                .putLong(start.height().number())
                .putLong(start.time().millis())
                .put(start.stateRoot().toBytes())
                .put(set)
                .array();
    }

    public static EpochStart epochStart(Epoch epoch, byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            BlockId block = new BlockId(hash(in));
            Height height = new Height(in.getLong());
            BlockTime time = new BlockTime(in.getLong());
            Hash stateRoot = hash(in);
            byte[] set = new byte[in.remaining()];
            in.get(set);
            return new EpochStart(epoch, block, height, time, stateRoot, StoredForms.validatorSet(set));
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("an epoch's start of " + bytes.length + " bytes", e);
        }
    }

    private static Hash hash(ByteBuffer in) {
        byte[] bytes = new byte[Hash.SIZE];
        in.get(bytes);
        return Hash.of(bytes);
    }

    public static ByteBuffer exactly(byte[] bytes, int length) {
        if (bytes.length != length) {
            throw new IllegalArgumentException("a value of " + bytes.length + " bytes, not " + length);
        }
        return ByteBuffer.wrap(bytes);
    }
}
