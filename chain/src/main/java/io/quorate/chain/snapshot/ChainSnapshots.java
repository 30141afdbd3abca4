package io.quorate.chain.snapshot;

import io.quorate.chain.ModuleSource;
import io.quorate.chain.builtin.RecordKeeper;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.staking.PastSets;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.StateAudit;
import io.quorate.chain.state.TreePages;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.SnapshotLayout;
import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StagingStore;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateRange;
import io.quorate.protocol.tree.LeafChange;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The chain's state as snapshots carry it: the pages of its tree (key 0, level, path), then the proven entries, then the records of its modules. */
public final class ChainSnapshots implements SnapshotLayout {
    /** All proven entries. */
    public static final StateRange PROVEN = range("20", "ff");
    /** All records. */
    public static final StateRange RECORDS =
            new StateRange(new byte[] {StateKey.RECORD}, new byte[] {StateKey.RECORD + 1});

    /** The maximum number of levels of the tree. */
    public static final int LEVELS = 64;

    /**
     * Where the proven entries are divided. Tables (4d, then the module's name) and the window (77) are most of a
     * state.
     */
    private static final List<String> DIVISIONS = List.of("20", "4d", "4d67", "4d6c", "4d72", "4e", "6e", "77", "ff");

    /** The levels above this one have at most 256 pages, and are not divided. */
    private static final int FIRST_DIVIDED_LEVEL = 3;

    /** From this level on, all leaves below a page have the same first byte. */
    private static final int FIRST_LEVEL_OF_A_BYTE = 2;

    private static final int BYTE_VALUES = 1 << Byte.SIZE;
    private static final int BATCH_BYTES = 1 << 20;
    private static final int INDEX_BATCH = 8_192;

    /** The records of a module are fetched in this many ranges. */
    private static final int RECORD_RANGES = 8;

    private final Genesis genesis;
    private final ModuleSource modules;

    /** The snapshots of one chain. Only the built-in ones among the modules are used. */
    public ChainSnapshots(Genesis genesis, ModuleSource modules) {
        this.genesis = genesis;
        this.modules = modules;
    }

    /** The modules of a state that have records, in the order of their keys. */
    private List<ModuleRecords> keepers(ReadableState state) {
        return new Configuration(genesis, state)
                .modules().stream()
                        .filter(spec -> spec.jar().isEmpty())
                        .sorted(Comparator.comparing(spec -> spec.name() + "/"))
                        .flatMap(spec -> modules.find(spec).stream())
                        .filter(RecordKeeper.class::isInstance)
                        .map(module -> new ModuleRecords(module.schema(), (RecordKeeper) module))
                        .toList();
    }

    /**
     * A state as a snapshot carries it. A range has pages, records or proven entries, by its first key.
     *
     * @param values the entries; it is closed with the result
     * @param state the same state
     */
    public SortedState carried(SortedState values, MerkleState state) {
        return new SortedState() {
            private final SortedState others = new TreePages(values, state);

            @Override
            public List<StateEntry> entries(byte[] from, byte[] to, int bytes) {
                if (from[0] != StateKey.RECORD) {
                    return others.entries(from, to, bytes);
                }
                List<StateEntry> excerpts = new ArrayList<>();
                for (ModuleRecords keeper : keepers(state)) {
                    long left = bytes - StateEntry.bytes(excerpts);
                    if (left > 0) {
                        excerpts.addAll(keeper.read(state, values, new StateRange(from, to), (int) left));
                    }
                }
                return excerpts;
            }

            @Override
            public void close() {
                others.close();
            }
        };
    }

    private static StateRange range(String from, String to) {
        return new StateRange(HexFormat.of().parseHex(from), HexFormat.of().parseHex(to));
    }

    /** All pages of one level of the tree. */
    public static StateRange level(int level) {
        return new StateRange(new byte[] {0, (byte) level}, new byte[] {0, (byte) (level + 1)});
    }

    /** Gives {@code action} the entries of a range in the order of their keys, about a MiB at a time. Returns whether it has any. */
    public static boolean forAll(SortedState state, StateRange range, Consumer<List<StateEntry>> action) {
        List<StateEntry> batch = state.entries(range.from(), range.to(), BATCH_BYTES);
        boolean any = !batch.isEmpty();
        while (!batch.isEmpty()) {
            action.accept(batch);
            batch = state.entries(batch.getLast().key().successor(), range.to(), BATCH_BYTES);
        }
        return any;
    }

    /** The pages of a level whose paths begin with a byte from {@code first} on and below {@code end}. */
    private static StateRange level(int level, int first, int end) {
        return new StateRange(
                new byte[] {0, (byte) level, (byte) first},
                end == BYTE_VALUES ? level(level).to() : new byte[] {0, (byte) level, (byte) end});
    }

    @Override
    public List<StateRange> treeLevel(int level) {
        if (level >= LEVELS) {
            return List.of();
        }
        if (level < FIRST_DIVIDED_LEVEL) {
            return List.of(level(level));
        }
        return IntStream.range(0, 8)
                .mapToObj(part -> level(level, part << 5, (part + 1) << 5))
                .toList();
    }

    @Override
    public List<StateRange> provenEntries() {
        return IntStream.range(1, DIVISIONS.size())
                .mapToObj(i -> range(DIVISIONS.get(i - 1), DIVISIONS.get(i)))
                .toList();
    }

    @Override
    public Records records(ReadableState state, SortedState sorted) {
        long all = 0;
        List<StateRange> ranges = new ArrayList<>();
        for (ModuleRecords keeper : keepers(state)) {
            long groups = keeper.countGroups(state, sorted);
            if (groups > 0) {
                all += groups;
                ranges.addAll(keeper.divide(state, sorted, Math.ceilDiv(groups, RECORD_RANGES)));
            }
        }
        return new Records(all, ranges);
    }

    @Override
    public boolean isProvable(StateRange range) {
        return Arrays.compareUnsigned(range.from(), PROVEN.from()) >= 0
                || (range.from()[0] == StateKey.RECORD && Arrays.compareUnsigned(range.to(), RECORDS.to()) <= 0)
                || Arrays.compareUnsigned(range.to(), DerivedEntries.FIRST.toBytes()) <= 0;
    }

    @Override
    public Audit audit(ReadableState accepted, Hash root, List<StateEntry> entries, Predicate<LeafChange> known) {
        Overlay overlay = new Overlay(accepted);
        try {
            long missing =
                    !entries.isEmpty() && RECORDS.contains(entries.getFirst().key())
                            ? -restore(overlay, entries)
                            : new StateAudit(overlay, root).add(entries, known);
            return new Audit.Valid(new StateChanges(overlay.changes()), missing);
        } catch (IllegalArgumentException e) {
            return new Audit.Invalid(String.valueOf(e.getMessage()), e instanceof StateAudit.PageMissingException);
        }
    }

    /**
     * Checks excerpts of records against the proven entries of a state, and adds what that lacks.
     *
     * @return the number of the new groups
     * @throws IllegalArgumentException if one is not proven
     */
    public long restore(Overlay state, List<StateEntry> excerpts) {
        List<ModuleRecords> keepers = keepers(state);
        long groups = 0;
        for (StateEntry excerpt : excerpts) {
            groups += keepers.stream()
                    .filter(keeper -> keeper.range().contains(excerpt.key()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("no module has the record " + excerpt.key()))
                    .restore(state, excerpt);
        }
        return groups;
    }

    /** Gives {@code indexes} all that modules derive from a complete state. */
    public void deriveIndexes(ReadableState state, SortedState sorted, BiConsumer<StateKey, byte[]> indexes) {
        keepers(state).forEach(keeper -> keeper.derive(state, sorted, indexes));
    }

    @Override
    public void forLeaves(SortedState accepted, Consumer<LeafChange> action) {
        for (int first = 0; first < BYTE_VALUES; first++) {
            int level = FIRST_LEVEL_OF_A_BYTE;
            while (forAll(accepted, level(level, first, first + 1), pages -> TreePages.forLeaves(pages, action))) {
                level++;
            }
        }
    }

    @Override
    public OptionalLong estimateEntries(SortedState accepted) {
        for (int level = 0; level < LEVELS; level++) {
            List<StateEntry> pages =
                    accepted.entries(level(level).from(), level(level).to(), BATCH_BYTES);
            OptionalLong leaves = TreePages.estimateLeaves(pages, level);
            if (pages.isEmpty() || leaves.isPresent()) {
                return leaves;
            }
        }
        return OptionalLong.empty();
    }

    @Override
    public boolean beginsEpoch(ReadableState state, BlockHeader header, ValidatorSet certifiedBy) {
        return PastSets.isCurrent(state, header.epoch().next(), header.time())
                && (header.epoch().equals(Epoch.ZERO)
                        || PastSets.find(state, header.time(), header.epoch())
                                .filter(certifiedBy::hasSamePowers)
                                .isPresent());
    }

    @Override
    public void derive(StagingStore complete, byte[] progress) {
        complete.delete(DerivedEntries.FIRST.toBytes(), new byte[] {StateKey.MUTABLE_INDEX});
        DerivedEntries derived = new DerivedEntries(complete.state(), changes -> complete.put(changes, progress));
        forAll(complete, DerivedEntries.SOURCES, derived::add);
        Map<StateKey, Optional<byte[]>> batch = new LinkedHashMap<>();
        deriveIndexes(complete.state(), complete, (key, value) -> {
            batch.put(key, Optional.of(value));
            if (batch.size() == INDEX_BATCH) {
                complete.put(new StateChanges(batch), progress);
                batch.clear();
            }
        });
        if (!batch.isEmpty()) {
            complete.put(new StateChanges(batch), progress);
        }
    }
}
