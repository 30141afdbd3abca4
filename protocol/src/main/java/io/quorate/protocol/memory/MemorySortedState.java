package io.quorate.protocol.memory;

import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/** Reads a sorted map as a state. */
public record MemorySortedState(NavigableMap<StateKey, byte[]> map) implements SortedState {
    @Override
    public List<StateEntry> entries(byte[] from, byte[] to, int bytes) {
        List<StateEntry> entries = new ArrayList<>();
        long read = 0;
        for (Map.Entry<StateKey, byte[]> entry :
                map.subMap(StateKey.of(from), StateKey.of(to)).entrySet()) {
            if (read >= bytes) {
                break;
            }
            entries.add(new StateEntry(entry.getKey(), entry.getValue()));
            read += entry.getKey().length() + entry.getValue().length;
        }
        return entries;
    }

    @Override
    public void close() {}
}
