package io.quorate.protocol.checkpoint;

import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * Encodes and decodes what a block changed in the state:
 *
 * <pre>
 *   (key length 2 | key | value length 4, or -1 if the entry was deleted | value)*
 * </pre>
 *
 * <p>Stateless and thread-safe.
 */
public final class StateLog {
    private static final int DELETED = -1;

    private StateLog() {}

    /** Leaves out the tree, which follows from the entries. */
    public static byte[] encode(StateChanges changes) {
        return encode(changes, (_, _) -> true);
    }

    /** The same for some of the changes. */
    public static byte[] encode(StateChanges changes, BiPredicate<StateKey, Optional<byte[]>> wanted) {
        List<Map.Entry<StateKey, Optional<byte[]>>> logged = new ArrayList<>();
        changes.forEach((key, value) -> {
            if (wanted.test(key, value)) {
                logged.add(Map.entry(key, value));
            }
        });
        int size = 0;
        for (Map.Entry<StateKey, Optional<byte[]>> change : logged) {
            size += Short.BYTES + change.getKey().length() + Integer.BYTES;
            size += change.getValue().map(value -> value.length).orElse(0);
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        for (Map.Entry<StateKey, Optional<byte[]>> change : logged) {
            out.putShort((short) change.getKey().length()).put(change.getKey().toBytes());
            change.getValue().ifPresentOrElse(value -> out.putInt(value.length).put(value), () -> out.putInt(DELETED));
        }
        return out.array();
    }

    /**
     * Gives each change to {@code changes}.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    static void decode(byte[] bytes, BiConsumer<StateKey, Optional<byte[]>> changes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            while (in.hasRemaining()) {
                StateKey key = StateKey.of(next(in, Short.toUnsignedInt(in.getShort())));
                int length = in.getInt();
                changes.accept(key, length == DELETED ? Optional.empty() : Optional.of(next(in, length)));
            }
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("truncated state log record", e);
        }
    }

    private static byte[] next(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("invalid length in a state log record: " + length);
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
