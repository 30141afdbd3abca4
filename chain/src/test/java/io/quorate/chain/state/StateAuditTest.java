package io.quorate.chain.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.chain.MemberChain;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.memory.MemorySortedState;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.tree.LeafChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateAuditTest {
    /** The state would never be complete, and every honest peer would be banned for leaving something out. */
    @Test
    void anEmptySlotThatIsShownAsABranchIsRefused() {
        Page page = new Page();
        page.setBranch(0, Sha256.hash(new byte[1]));
        page.rehash();
        Hash root = page.hash();
        StateKey key = TreePages.pageKey(new byte[Hash.SIZE], 0);
        assertThat(add(root, key, page)).isZero();

        page.setBranch(1, Hash.ZERO);
        page.rehash();

        assertThat(page.hash()).isEqualTo(root);
        assertThatThrownBy(() -> add(root, key, page)).isInstanceOf(IllegalArgumentException.class);
    }

    /** A state of some size as a snapshot carries it. */
    private record Sample(Hash root, List<StateEntry> pages, List<StateEntry> entries) {
        static Sample of(int keys) {
            TreeMap<StateKey, byte[]> values = new TreeMap<>();
            for (int i = 0; i < keys; i++) {
                values.put(StateKey.of("k" + i), new byte[] {(byte) i});
            }
            MemoryState state = MemoryState.of(values);
            TreePages all = new TreePages(new MemorySortedState(values), state);
            return new Sample(
                    state.root(),
                    all.entries(new byte[] {0}, new byte[] {1}, Integer.MAX_VALUE),
                    all.entries(new byte[] {1}, new byte[] {-1}, Integer.MAX_VALUE));
        }

        TreeMap<StateKey, byte[]> tree() {
            TreeMap<StateKey, byte[]> tree = new TreeMap<>();
            pages.forEach(page -> tree.put(page.key(), page.value()));
            return tree;
        }
    }

    @Test
    void thePartOfASnapshotReadsNoPageTwice() {
        Sample sample = Sample.of(3_000);
        TreeMap<StateKey, byte[]> tree = sample.tree();
        List<StateKey> read = new ArrayList<>();
        Overlay accepted = new Overlay(key -> {
            read.add(key);
            return Optional.ofNullable(tree.get(key));
        });

        assertThat(new StateAudit(accepted, sample.root()).add(sample.entries(), leaf -> false))
                .isEqualTo(-3_000);
        assertThat(read).doesNotHaveDuplicates();
    }

    @Test
    void entriesWhoseLeavesWereCopiedNeedNoPage() {
        Sample sample = Sample.of(3_000);
        List<LeafChange> copied = new ArrayList<>();

        MemberChain.layoutWithoutModules().forLeaves(new MemorySortedState(sample.tree()), copied::add);

        assertThat(copied).map(leaf -> Byte.toUnsignedInt(leaf.bytes()[0])).isSorted();
        assertThat(new StateAudit(new Overlay(none -> Optional.empty()), sample.root())
                        .add(sample.entries(), new TreeSet<>(copied)::contains))
                .isEqualTo(-3_000);
    }

    @Test
    void anEntryIsNotAcceptedWithoutAnyOneOfItsPages() {
        Sample sample = Sample.of(100);
        for (StateEntry absent : sample.pages()) {
            Overlay accepted = new Overlay(none -> Optional.empty());
            List<StateEntry> others = new ArrayList<>(sample.pages());
            others.remove(absent);
            others.addAll(sample.entries());

            assertThatThrownBy(() -> new StateAudit(accepted, sample.root()).add(others, leaf -> false))
                    .isInstanceOf(StateAudit.PageMissingException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {700, 2_000, 6_000})
    void theUpperLevelsOfTheTreeTellAboutHowManyEntriesFollow(int keys) {
        TreeMap<StateKey, byte[]> tree = Sample.of(keys).tree();
        ChainSnapshots layout = MemberChain.layoutWithoutModules();

        tree.tailMap(StateKey.of(ChainSnapshots.level(3).from())).clear();
        assertThat(layout.estimateEntries(new MemorySortedState(tree)).orElseThrow())
                .isCloseTo(keys, withinPercentage(15));
        tree.tailMap(StateKey.of(ChainSnapshots.level(1).from())).clear();
        assertThat(layout.estimateEntries(new MemorySortedState(tree))).isEmpty();
    }

    private static long add(Hash root, StateKey key, Page page) {
        return new StateAudit(new Overlay(none -> Optional.empty()), root)
                .add(List.of(new StateEntry(key, page.toBytes())), leaf -> false);
    }
}
