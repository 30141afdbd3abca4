package io.quorate.chain.store;

import io.quorate.chain.builtin.SideScanner;
import io.quorate.chain.builtin.SideTable;
import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The state keys of side tables: the byte of the table's kind, the module's name, a slash, and the key. */
public final class SideKeys {
    private SideKeys() {}

    /**
     * The state key of an entry.
     *
     * @throws IllegalArgumentException if it would be too long
     */
    public static StateKey of(SideTable table, byte[] key) {
        byte prefix = switch (table.kind()) {
            case RECORDS -> StateKey.RECORD;
            case IMMUTABLE_INDEX -> StateKey.IMMUTABLE_INDEX;
            case MUTABLE_INDEX -> StateKey.MUTABLE_INDEX;
        };
        return StateKey.of(ByteBuffer.allocate(prefixLength(table) + key.length)
                .put(prefix)
                .put(table.module().getBytes(StandardCharsets.US_ASCII))
                .put((byte) '/')
                .put(key)
                .array());
    }

    /** The number of bytes in a state key before the table's own key. */
    public static int prefixLength(SideTable table) {
        return 2 + table.module().length();
    }

    /** Scans the side tables of a state. */
    public static SideScanner scanner(SortedState state) {
        return (table, from, to, limit) -> {
            List<Map.Entry<byte[], byte[]>> found = new ArrayList<>();
            byte[] next = of(table, from).toBytes();
            while (found.size() < limit) {
                List<StateEntry> more =
                        state.entries(next, of(table, to).toBytes(), (limit - found.size()) * next.length);
                if (more.isEmpty()) {
                    break;
                }
                for (StateEntry entry : more) {
                    byte[] key = entry.key().toBytes();
                    found.add(Map.entry(Arrays.copyOfRange(key, prefixLength(table), key.length), entry.value()));
                }
                next = more.getLast().key().successor();
            }
            return found.subList(0, Math.min(limit, found.size()));
        };
    }
}
