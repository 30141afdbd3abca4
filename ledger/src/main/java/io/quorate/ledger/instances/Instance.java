package io.quorate.ledger.instances;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.chain.state.Space;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.Optional;

/**
 * A registered instance.
 *
 * @param key the key that registered the instance; only this key can vote for it
 * @param height the block in which it was registered
 * @param transaction the transaction that registered it
 */
public record Instance(String id, PublicKey key, Height height, TransactionId transaction) {
    private static final int FORMAT = 1;

    public static StateKey keyOf(String id) {
        return Space.INSTANCE.key(RecordWriter.utf8(id));
    }

    public static Optional<Instance> find(ReadableState state, String id) {
        return state.get(keyOf(id)).map(Instance::fromBytes);
    }

    public void store(Overlay overlay) {
        overlay.put(keyOf(id), toBytes());
    }

    /** The stored form. The state root commits to it. */
    public byte[] toBytes() {
        return new RecordWriter()
                .octet(FORMAT)
                .text(id)
                .key(key)
                .number(height.number())
                .hash(transaction.hash())
                .toBytes();
    }

    public static Instance fromBytes(byte[] bytes) {
        return RecordReader.read(
                bytes,
                FORMAT,
                in -> new Instance(in.text(), in.key(), new Height(in.number()), new TransactionId(in.hash())));
    }
}
