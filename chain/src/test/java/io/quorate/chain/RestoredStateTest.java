package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.chain.snapshot.DerivedEntries;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.StateAudit;
import io.quorate.chain.state.TreePages;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.memory.MemorySortedState;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * network.md, Snapshots: a state from untrusted peers is checked against its root. {@link NodeHistories}
 * executes blocks on it.
 */
public class RestoredStateTest {
    private static final StateKey FIRST_PROVEN = StateKey.of(new byte[] {0x20});

    /** Copies what can be proven, entry by entry, and recreates the rest. */
    public static SortedMap<StateKey, byte[]> restored(SortedMap<StateKey, byte[]> source, Hash root) {
        TreeMap<StateKey, byte[]> state = new TreeMap<>();
        long missing = 1; // the root page
        for (StateEntry entry : provable(source)) {
            assertThat(missing).isPositive();
            missing += new StateAudit(new Overlay(reader(state)), root).add(List.of(entry), leaf -> false);
            state.put(entry.key(), entry.value());
        }
        assertThat(missing).isZero();
        DerivedEntries derived = new DerivedEntries(
                reader(state),
                changes -> changes.entries().forEach((key, value) -> state.put(key, value.orElseThrow())));
        List<StateEntry> proven = entries(new TreeMap<>(state.tailMap(FIRST_PROVEN)));
        for (int i = 0; i < proven.size(); i += 7) {
            derived.add(proven.subList(i, Math.min(i + 7, proven.size())));
        }
        return state.tailMap(DerivedEntries.FIRST);
    }

    /** The pages of the tree and the proven entries, in the order of their keys. */
    private static List<StateEntry> provable(SortedMap<StateKey, byte[]> source) {
        List<StateEntry> entries =
                new ArrayList<>(new TreePages(new MemorySortedState(new TreeMap<>(source)), MemoryState.of(source))
                        .entries(new byte[] {0}, new byte[] {1}, Integer.MAX_VALUE));
        entries.addAll(entries(source.tailMap(FIRST_PROVEN)));
        return entries;
    }

    private static List<StateEntry> entries(SortedMap<StateKey, byte[]> source) {
        List<StateEntry> entries = new ArrayList<>();
        source.forEach((key, value) -> entries.add(new StateEntry(key, value)));
        return entries;
    }

    private static ReadableState reader(Map<StateKey, byte[]> state) {
        return key -> Optional.ofNullable(state.get(key));
    }

    @Test
    void everyChangedEntryIsRefused() {
        RandomStaking staking = new RandomStaking(new Random(3));
        for (int step = 0; step < 20; step++) {
            staking.step();
        }
        MemberChain chain = staking.chain();
        chain.succeed("a", MemberChain.write("a/note"));
        assertEveryChangedEntryIsRefused(chain);
    }

    /** Changes the value and the key of each provable entry of a chain's state, and expects the audit to refuse it. */
    public static void assertEveryChangedEntryIsRefused(MemberChain chain) {
        TreeMap<StateKey, byte[]> state = new TreeMap<>();
        for (StateEntry entry : provable(chain.entries())) {
            byte[] value = entry.value();
            for (int at : value.length == 0 ? new int[0] : new int[] {0, value.length / 2, value.length - 1}) {
                byte[] changed = value.clone();
                changed[at] ^= 1;
                refuses(state, chain.root(), entry.key(), changed);
            }
            refuses(state, chain.root(), entry.key(), Arrays.copyOf(value, value.length + 1));
            byte[] other = entry.key().toBytes();
            other[other.length - 1] ^= 0x10;
            refuses(state, chain.root(), StateKey.of(other), value);
            state.put(entry.key(), value);
        }
        refuses(state, chain.root(), DerivedEntries.FIRST, new byte[] {1});
    }

    private static void refuses(Map<StateKey, byte[]> state, Hash root, StateKey key, byte[] value) {
        // An entry that was accepted before would be ignored.
        Overlay others = new Overlay(reader(state));
        others.delete(key);
        assertThatThrownBy(() -> new StateAudit(others, root).add(List.of(new StateEntry(key, value)), leaf -> false))
                .as("%s", key)
                .isInstanceOf(IllegalArgumentException.class);
    }
}
