package io.quorate.ledger.values;

import io.quorate.chain.state.Bytes;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.chain.state.Space;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Height;
import java.util.Optional;

/**
 * An entry of the key-value store.
 *
 * @param owner the first writer; only this key may change or delete the entry
 * @param height the block of the last write
 */
public record StoredValue(Bytes value, PublicKey owner, Height height) {
    private static final int FORMAT = 1;

    public static StateKey keyOf(String key) {
        return Space.VALUE.key(RecordWriter.utf8(key));
    }

    public static Optional<StoredValue> find(ReadableState state, String key) {
        return state.get(keyOf(key)).map(StoredValue::fromBytes);
    }

    public void store(Overlay overlay, String key) {
        overlay.put(keyOf(key), toBytes());
    }

    /** The stored form. The state root commits to it. */
    public byte[] toBytes() {
        return new RecordWriter()
                .octet(FORMAT)
                .key(owner)
                .number(height.number())
                .bytes(value.toBytes())
                .toBytes();
    }

    public static StoredValue fromBytes(byte[] bytes) {
        return RecordReader.read(bytes, FORMAT, in -> {
            PublicKey owner = in.key();
            Height height = new Height(in.number());
            return new StoredValue(Bytes.of(in.bytes()), owner, height);
        });
    }
}
