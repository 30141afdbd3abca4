package io.quorate.chain.snapshot;

import io.quorate.chain.builtin.RecordKeeper;
import io.quorate.chain.builtin.RecordKeeper.Excerpt;
import io.quorate.chain.builtin.SideTable;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Table;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.store.SideKeys;
import io.quorate.chain.store.TableKeys;
import io.quorate.chain.store.TableReader;
import io.quorate.chain.store.TableStore;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The records of one module, under the keys of the state. Stateless and thread-safe. */
record ModuleRecords(ModuleSchema<?, ?, ?, ?> schema, RecordKeeper keeper) {
    private static final int KEYS_BATCH_BYTES = 16 << 10;

    /** Above all keys of a module. */
    private static final byte[] END = {-1};

    private SideTable table() {
        return new SideTable(schema.name(), SideTable.Kind.RECORDS);
    }

    private byte[] stateKey(byte[] key) {
        return SideKeys.of(table(), key).toBytes();
    }

    StateRange range() {
        return new StateRange(stateKey(new byte[0]), stateKey(END));
    }

    /** The module's own key for a state key, or for a bound that may lie outside its range. */
    private byte[] ownKey(byte[] stateKey) {
        if (Arrays.compareUnsigned(stateKey, range().from()) < 0) {
            return new byte[0];
        }
        return Arrays.compareUnsigned(stateKey, range().to()) >= 0
                ? END
                : Arrays.copyOfRange(stateKey, SideKeys.prefixLength(table()), stateKey.length);
    }

    long countGroups(ReadableState state, SortedState sorted) {
        return keeper.countGroups(new Whole(state, sorted));
    }

    List<StateRange> divide(ReadableState state, SortedState sorted, long groupsInEach) {
        List<StateRange> ranges = new ArrayList<>();
        byte[] from = range().from();
        for (byte[] bound : keeper.divide(new Whole(state, sorted), groupsInEach)) {
            ranges.add(new StateRange(from, stateKey(bound)));
            from = stateKey(bound);
        }
        ranges.add(new StateRange(from, range().to()));
        return ranges;
    }

    List<StateEntry> read(ReadableState state, SortedState sorted, StateRange wanted, int bytes) {
        return keeper.read(new Whole(state, sorted), ownKey(wanted.from()), ownKey(wanted.to()), bytes).stream()
                .map(excerpt -> new StateEntry(SideKeys.of(table(), excerpt.key()), excerpt.value()))
                .toList();
    }

    /** See {@link RecordKeeper#restore}. */
    long restore(Overlay state, StateEntry excerpt) {
        return keeper.restore(
                new TableStore(state, schema), new Excerpt(ownKey(excerpt.key().toBytes()), excerpt.value()));
    }

    void derive(ReadableState state, SortedState sorted, BiConsumer<StateKey, byte[]> indexes) {
        keeper.derive(new Whole(state, sorted), (table, key, value) -> indexes.accept(SideKeys.of(table, key), value));
    }

    private static final class Whole extends TableReader implements RecordKeeper.WholeState {
        private final SortedState sorted;

        Whole(ReadableState state, SortedState sorted) {
            super(state);
            this.sorted = sorted;
        }

        @Override
        public Iterator<String> keys(Table<?> table, String from) {
            byte[] end = TableKeys.of(table, "").toBytes();
            end[end.length - 1]++;
            return Stream.iterate(
                            sorted.entries(TableKeys.of(table, from).toBytes(), end, KEYS_BATCH_BYTES),
                            batch -> !batch.isEmpty(),
                            batch -> sorted.entries(batch.getLast().key().successor(), end, KEYS_BATCH_BYTES))
                    .flatMap(List::stream)
                    .map(entry -> TableKeys.path(entry.key()).orElseThrow().substring((table + "/").length()))
                    .iterator();
        }
    }
}
