package io.quorate.storage.state;

import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateRange;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.protocol.types.Height;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The state at one height, read from a snapshot of the database and from the unwritten layers. */
public final class StateView implements StateSnapshot {
    private final Database.View view;
    private final RetainedState recent;
    private final StateChanges newest;
    private final Runnable onClose;
    private boolean closed;
    private boolean hasReadRange;

    /** The recent keys in order, computed at the second range read. */
    private Optional<NavigableSet<StateKey>> sorted = Optional.empty();

    /** @param newest the changes of the last block, whose write may not have ended when {@code view} was opened */
    StateView(Database.View view, RetainedState recent, StateChanges newest, Runnable onClose) {
        this.newest = newest;
        this.view = view;
        this.recent = recent;
        this.onClose = onClose;
    }

    @Override
    public Height height() {
        return new Height(recent.height());
    }

    @Override
    public Optional<byte[]> get(StateKey key) {
        byte[] bytes = key.toBytes();
        return unwritten(bytes)
                .or(() -> key.isWrittenOnce() ? newest.of(key) : Optional.empty())
                .orElseGet(() -> stored(bytes));
    }

    @Override
    public StorageException damaged(String what) {
        return view.damaged(Column.RECORDS, what);
    }

    /** The value of a key in the layers; empty if it is in none. */
    Optional<Optional<byte[]>> unwritten(byte[] key) {
        view.requireOpen();
        return recent.get(key);
    }

    /** The value of a key in the database. */
    Optional<byte[]> stored(byte[] key) {
        return view.get(Column.ofState(key), key);
    }

    @Override
    public <T> T readTree(Function<TreeNode, T> reader) {
        view.requireOpen();
        return recent.readTreeOrFail(reader);
    }

    /** The range must lie in one column, and include neither the transaction index nor a module's index that can change. */
    @Override
    public List<StateEntry> entries(byte[] from, byte[] to, int bytes) {
        if (StateKey.of(from).isWrittenOnce()) {
            return writtenOnce(new StateRange(from, to), bytes);
        }
        NavigableSet<StateKey> left = changed(StateKey.of(from), StateKey.of(to));
        if (left.isEmpty()) {
            return entries(view.range(Column.STATE, from, to, bytes));
        }
        byte[] next = from;
        List<StateEntry> entries = new ArrayList<>();
        long read = 0;
        while (true) {
            List<StateEntry> stored = entries(view.range(Column.STATE, next, to, bytes));
            boolean last = StateEntry.bytes(stored) < bytes;
            TreeMap<StateKey, Optional<byte[]>> merged = new TreeMap<>();
            stored.forEach(entry -> merged.put(entry.key(), Optional.of(entry.value())));
            long added = 0;
            for (StateKey key : last ? left : left.headSet(merged.lastKey(), true)) {
                if (added >= bytes) {
                    break; // the result ends before this key
                }
                recent.get(key.toBytes()).ifPresent(value -> merged.put(key, value));
                added += merged.getOrDefault(key, Optional.empty())
                        .map(value -> key.length() + value.length)
                        .orElse(0);
            }
            List<StateEntry> more = firstOf(merged, bytes - read);
            entries.addAll(more);
            read += StateEntry.bytes(more);
            if (last || read >= bytes) {
                return entries;
            }
            // Some of what was read has been deleted since, or is shorter now.
            left = left.tailSet(merged.lastKey(), false);
            next = merged.lastKey().successor();
        }
    }

    /** It does not look for deletions in the layers, which would take time for all their keys. */
    private List<StateEntry> writtenOnce(StateRange range, int bytes) {
        TreeMap<StateKey, Optional<byte[]>> merged = new TreeMap<>();
        entries(view.range(Column.ofState(range.from()), range.from(), range.to(), bytes))
                .forEach(entry -> merged.put(entry.key(), Optional.of(entry.value())));
        newest.forEach((key, value) -> {
            if (RecentState.bypassesLog(key, value) && range.contains(key)) {
                merged.put(key, value);
            }
        });
        return firstOf(merged, bytes);
    }

    /** A client reads one range, and needs only its keys sorted. An export reads many, and sorts all keys once. */
    private NavigableSet<StateKey> changed(StateKey from, StateKey to) {
        if (!hasReadRange) {
            hasReadRange = true;
            return recent.keys(key -> key.compareTo(from) >= 0 && key.compareTo(to) < 0);
        }
        NavigableSet<StateKey> all = sorted.orElseGet(() -> recent.keys(key -> true));
        sorted = Optional.of(all);
        return all.subSet(from, true, to, false);
    }

    private static List<StateEntry> firstOf(SortedMap<StateKey, Optional<byte[]>> merged, long bytes) {
        List<StateEntry> entries = new ArrayList<>();
        long read = 0;
        for (Map.Entry<StateKey, Optional<byte[]>> entry : merged.entrySet()) {
            if (read >= bytes) {
                break;
            }
            if (entry.getValue().isPresent()) {
                byte[] value = entry.getValue().get();
                entries.add(new StateEntry(entry.getKey(), value));
                read += entry.getKey().length() + value.length;
            }
        }
        return entries;
    }

    public static List<StateEntry> entries(List<Database.Entry> stored) {
        return stored.stream()
                .map(entry -> new StateEntry(StateKey.of(entry.key()), entry.value()))
                .toList();
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            view.close();
            recent.close();
            onClose.run();
        }
    }
}
