package io.quorate.modules.values;

import io.quorate.chain.module.StateReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.proto.KvProto;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import java.util.Optional;

/**
 * An entry of the key-value store.
 *
 * @param owner the address of the key that wrote it last
 * @param height the block of the last write
 */
public record StoredValue(Bytes value, PublicKey owner, Height height) {
    public static Optional<StoredValue> find(StateReader state, String key) {
        return state.get(KvModule.VALUES, key).map(StoredValue::of);
    }

    /**
     * Decodes the entry in a receipt.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static StoredValue fromBytes(byte[] bytes) {
        return of(KvModule.VALUES.decode(bytes));
    }

    private static StoredValue of(KvProto.Entry entry) {
        return new StoredValue(
                Bytes.of(entry.getValue().toByteArray()),
                PublicKey.of(entry.getOwner().toByteArray()),
                new Height(entry.getHeight()));
    }
}
