package io.quorate.chain.state;

import com.google.protobuf.Message;
import io.quorate.chain.module.Encoding;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import java.util.Optional;

/** Reads and writes the entries of the state that hold a message of {@code records.proto}. */
public final class StateRecords {
    private StateRecords() {}

    /** Returns the record under a key. The prototype is any message of its type. */
    public static <M extends Message> Optional<M> find(ReadableState state, StateKey key, M prototype) {
        return state.get(key).map(bytes -> Encoding.decode(prototype, bytes));
    }

    /** Returns the record under a key, or {@code absent} if there is none. */
    public static <M extends Message> M getOrDefault(ReadableState state, StateKey key, M absent) {
        return find(state, key, absent).orElse(absent);
    }

    /** Stores a record in its canonical encoding. */
    public static void put(Overlay overlay, StateKey key, Message.Builder record) {
        overlay.put(key, Encoding.encode(record.build()));
    }
}
