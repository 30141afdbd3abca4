package io.quorate.storage.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.tree.Bucket;
import io.quorate.protocol.tree.LeafChange;
import io.quorate.protocol.tree.StateTree;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.storage.files.CrashingDevice;
import io.quorate.storage.files.MemoryDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class TreeStoreTest {

    private static final int KEYS = 2_500;

    /** The fixed workload: a first delta with most keys, then small ones for more than a rotation of the sweep. */
    private static final List<TreeNode> DELTAS = new ArrayList<>();

    /** The root before each delta, and after the last. */
    private static final List<Hash> ROOTS = new ArrayList<>(List.of(Hash.ZERO));

    private static final MemoryState LAST = new MemoryState();

    static {
        Random random = new Random(1);
        for (int i = 0; i < 8; i++) {
            DELTAS.add(change(LAST, random, i == 0 ? 3 * KEYS : 40));
            ROOTS.add(LAST.root());
        }
    }

    private final CrashingDevice device = new CrashingDevice();
    private MemoryDirectory disk = new MemoryDirectory(device);

    @Test
    void aPowerLossAtAnyWriteLeavesTheLastCheckpointOrTheNextAndWritingGoesOn() {
        writeFrom(0);
        assertThat(disk.list()).hasSizeGreaterThan(1).doesNotContain(TreeFile.name(1));
        int operations = device.operations();
        for (int run = 0; run < 3 * operations; run++) {
            disk = new MemoryDirectory(device);
            device.stopBefore(1 + run % operations);
            int durable = writeFrom(0);
            device.restart();
            if (run >= operations) {
                disk.losePower(new Random(run)::nextInt);
            }

            int found = ROOTS.indexOf(verifiedRoot());
            assertThat(found).as("run %d", run).isBetween(durable, durable + 1);
            writeFrom(found);
            assertThat(verifiedRoot()).as("run %d", run).isEqualTo(LAST.root());
        }
    }

    @Test
    void aRebuildThatLosesPowerAtAnyWriteCanBeRepeated() {
        boolean crashed = true;
        for (int kill = 1; crashed; kill++) {
            disk = new MemoryDirectory(device);
            writeFrom(0);
            device.stopBefore(kill);
            try {
                rebuild(LAST);
                crashed = false;
            } catch (CrashingDevice.Crash e) {
                device.restart();
                disk.losePower(new Random(kill)::nextInt);
                rebuild(LAST);
            }
            assertThat(verifiedRoot()).as("kill %d", kill).isEqualTo(LAST.root());
        }
    }

    @Test
    void aRebuildSortsMoreLeavesThanItHoldsInMemory() {
        Map<StateKey, byte[]> entries = new HashMap<>();
        IntStream.range(0, 200_000).forEach(key -> entries.put(StateKey.of("k" + key), new byte[1]));
        MemoryState large = MemoryState.of(entries);

        assertThat(rebuild(large)).isEqualTo(large.root()).isEqualTo(verifiedRoot());
        assertThat(disk.list()).contains(TreeFile.name(2));
    }

    /** A slice of 2 GiB once stopped the node. Here the limit is 64 KiB, and all leaves are in two slices. */
    @Test
    void aSliceThatIsLargerThanAFileIsCopiedInParts() {
        int limit = 64 << 10;
        Random random = new Random(4);
        TreeNode expected = Bucket.EMPTY;
        for (int checkpoint = 0; checkpoint < 120; checkpoint++) {
            TreeNode delta = StateTree.update(expected, leaves(random, 50, 1));
            expected = StateTree.merge(delta, expected);
            try (TreeStore store = new TreeStore(disk, limit)) {
                store.load();
                store.write(delta);
            }

            assertFilesWithin(limit);
            assertThat(verifiedRoot()).isEqualTo(StateTree.root(expected));
        }
        assertThat(NodeRecords.size(expected)).isGreaterThan(8L * limit);
        assertThat(bytesOnDisk()).as("old files are still deleted").isLessThan(4 * NodeRecords.size(expected));
    }

    @Test
    void aRebuildDividesALargeSliceAndTheNextRotationDeletesItsFiles() {
        int limit = 1 << 20;
        Random random = new Random(5);
        List<LeafChange> leaves = leaves(random, 140_000, 1);
        TreeNode expected = StateTree.update(Bucket.EMPTY, leaves);
        try (TreeStore store = new TreeStore(disk, limit)) {
            assertThat(store.rebuild(leaves.iterator())).isEqualTo(StateTree.root(expected));
            List<String> rebuilt = disk.list();
            assertThat(rebuilt).hasSizeGreaterThan(10).isEqualTo(store.names());

            for (int checkpoint = 0; checkpoint < 20; checkpoint++) {
                assertFilesWithin(limit);
                TreeNode delta = StateTree.update(expected, leaves(random, 1, 1));
                expected = StateTree.merge(delta, expected);
                store.write(delta);
            }

            assertThat(disk.list()).doesNotContainAnyElementsOf(rebuilt);
        }
        assertThat(verifiedRoot()).isEqualTo(StateTree.root(expected));
    }

    @Test
    void aRebuildGivesTheTreeThatUpdatesGive() {
        Random random = new Random(6);
        for (int count = 0; count < 40; count++) {
            List<LeafChange> leaves = leaves(random, count, count % 4);
            try (TreeStore store = new TreeStore(disk)) {
                store.rebuild(leaves.iterator());
            }

            assertThat(verifiedRoot())
                    .as("%d leaves", count)
                    .isEqualTo(count == 0 ? Hash.ZERO : StateTree.root(StateTree.update(Bucket.EMPTY, leaves)));
        }
    }

    /** Random leaves whose paths begin with some bytes that are 0 or 1. */
    private static List<LeafChange> leaves(Random random, int count, int narrowBytes) {
        List<LeafChange> leaves = new ArrayList<>();
        while (leaves.size() < count) {
            byte[] leaf = new byte[Bucket.LEAF_BYTES];
            random.nextBytes(leaf);
            IntStream.range(0, narrowBytes).forEach(at -> leaf[at] &= 1);
            leaves.add(new LeafChange(leaf));
        }
        return leaves;
    }

    private long bytesOnDisk() {
        return disk.list().stream().mapToLong(name -> disk.bytes(name).length).sum();
    }

    /** The margin is for the footer, and for the nodes above a slice. */
    private void assertFilesWithin(int limit) {
        assertThat(disk.list())
                .allSatisfy(name -> assertThat(disk.bytes(name).length).as(name).isLessThan(limit + 2_000));
    }

    @Test
    void theFilesStayWithinAFewTimesTheTreeWhileAnOldTreeStaysReadable() {
        Random random = new Random(2);
        MemoryState state = new MemoryState();
        try (TreeStore store = new TreeStore(disk)) {
            store.write(change(state, random, 3 * KEYS));
            StoredTree first = store.acquire();
            long leaves = state.entries().size();
            for (int i = 0; i < 200; i++) {
                store.write(change(state, random, 1 + random.nextInt(1 << random.nextInt(11))));
                assertThat(bytesOnDisk()).isLessThan(4 * state.<Long>readTree(NodeRecords::size));
                assertThat(verifiedRoot()).isEqualTo(state.root());
            }
            assertThat(StateTree.verify(first.root())).isEqualTo(leaves);
            first.release();
            assertThat(disk.mapped()).isEqualTo(disk.list().size());
        }
        assertThat(disk.mapped()).isZero();
    }

    @Test
    void aFlippedBitAnywhereInAFileIsNoticed() {
        MemoryState state = new MemoryState();
        change(state, new Random(3), 30);
        rebuild(state);
        byte[] file = disk.bytes(TreeFile.name(1));

        for (int at = 0; at < file.length; at++) {
            file[at] ^= 4;
            assertThatThrownBy(this::verifiedRoot).as("byte %d", at).isInstanceOf(TreeDamageException.class);
            file[at] ^= 4;
        }
    }

    @Test
    void aMissingOrTruncatedFileIsNoticed() throws IOException {
        writeFrom(0);
        String oldest = disk.list().get(0);

        disk.replace(oldest, Arrays.copyOf(disk.bytes(oldest), 1_000));
        assertThatThrownBy(this::verifiedRoot).hasMessage(oldest + " has an invalid footer");
        disk.delete(oldest);
        assertThatThrownBy(this::verifiedRoot).hasMessage(oldest + " is missing");
        assertThat(disk.mapped()).isZero();
    }

    @Test
    void aFullDiskIsReportedWithAdvice() {
        device.failAt(3);

        assertThatThrownBy(() -> writeFrom(0))
                .isInstanceOf(StorageException.class)
                .hasMessageContainingAll("cannot write the state tree", "no space left", "restart");
    }

    @Test
    void theFileFormatIsFixed() {
        writeFrom(0);

        assertThat(Sha256.hash(disk.bytes(TreeFile.name(DELTAS.size()))).toHex())
                .isEqualTo("a18866b7406b9e3c53a3ba0171b95aed3d46ae686636421d49aa43b3b0ae91ee");
    }

    private static TreeNode change(MemoryState state, Random random, int count) {
        Map<StateKey, Optional<byte[]>> entries = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            entries.put(
                    StateKey.of("k" + random.nextInt(KEYS)),
                    random.nextInt(5) == 0 ? Optional.empty() : Optional.of(new byte[] {(byte) random.nextInt()}));
        }
        StateChanges changes = StateChanges.of(state, entries);
        state.apply(changes);
        return changes.tree();
    }

    /** Writes the workload until it ends or the disk crashes, and returns how many of its deltas were acknowledged. */
    private int writeFrom(int first) {
        int next = first;
        try (TreeStore store = new TreeStore(disk)) {
            store.load();
            for (; next < DELTAS.size(); next++) {
                store.write(DELTAS.get(next));
            }
        } catch (CrashingDevice.Crash e) {
            // The caller restarts the disk.
        }
        return next;
    }

    private Hash rebuild(MemoryState state) {
        try (TreeStore store = new TreeStore(disk)) {
            return store.rebuild(state.entries().entrySet().stream()
                    .map(entry -> LeafChange.of(entry.getKey().toBytes(), Optional.of(entry.getValue())))
                    .iterator());
        }
    }

    private Hash verifiedRoot() {
        try (TreeStore store = new TreeStore(disk)) {
            store.load();
            StoredTree tree = store.acquire();
            try {
                StateTree.verify(tree.root());
                return StateTree.root(tree.root());
            } finally {
                tree.release();
            }
        }
    }
}
