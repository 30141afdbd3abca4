package io.quorate.protocol.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateTreeTest {

    /**
     * A block that is not final: its deltas down to the final tree, the newest first, and the leaves that it should
     * have.
     */
    private record Fork(List<TreeNode> deltas, TreeMap<Hash, Hash> leaves) {}

    @Test
    void anEmptyStateHasTheZeroRoot() {
        assertThat(MerkleState.empty().root()).isEqualTo(Hash.ZERO);
    }

    @Test
    void theRootOfASingleEntryIsItsLeaf() {
        MemoryState state = MemoryState.of(Map.of(key(1), new byte[] {7}));
        assertThat(state.root())
                .isEqualTo(Sha256.hash(
                        new byte[] {0},
                        Sha256.hash(key(1).toBytes()).toBytes(),
                        Sha256.hash(new byte[] {7}).toBytes()));

        state.apply(StateChanges.of(state, Map.of(key(1), Optional.empty())));
        assertThat(state.root()).isEqualTo(Hash.ZERO);
    }

    @Test
    void derivedEntriesDoNotChangeTheRoot() {
        assertThat(MemoryState.of(Map.of(StateKey.of(new byte[] {0x1f}), new byte[1]))
                        .root())
                .isEqualTo(Hash.ZERO);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theRootHasAFixedValueInAnyOrderOfInsertion(long seed) {
        List<Integer> names = new ArrayList<>(IntStream.range(0, 1000).boxed().toList());
        Collections.shuffle(names, new Random(seed));
        MemoryState state = new MemoryState();
        for (int name : names) {
            state.apply(StateChanges.of(state, Map.of(key(name), Optional.of(new byte[] {(byte) name}))));
        }

        assertThat(state.root().toHex()).isEqualTo("e4d7342c81779a055adfee3142688e4292d2e1cbae387dc976e816a37c4a9f4d");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void randomForksHaveTheRootsAndProofsOfTheReferenceTree(long seed) {
        compareOverForks(
                seed, 400, random -> Sha256.hash(key(random.nextInt(400)).toBytes()));
    }

    /** Real hashes never share long prefixes, so this test uses artificial paths that differ only in the last bits. */
    @ParameterizedTest
    @ValueSource(longs = {11, 12, 13})
    @Tag("full")
    void pathsWithLongCommonPrefixesWork(long seed) {
        compareOverForks(seed, 120, StateTreeTest::closePath);
    }

    @Test
    void aBranchThatDoesNotMatchItsChildrenFailsVerification() {
        TreeNode tree = StateTree.update(
                Bucket.EMPTY,
                IntStream.range(0, 100)
                        .mapToObj(name -> LeafChange.of(key(name).toBytes(), Optional.of(new byte[1])))
                        .toList());
        assertThat(StateTree.verify(tree)).isEqualTo(100);

        ((Branch) ((Branch) tree).child(1)).summary()[0] ^= 1;

        assertThatThrownBy(() -> StateTree.verify(tree)).isInstanceOf(IllegalArgumentException.class);
    }

    /** Extends random blocks, and finalizes some, while the tree grows and shrinks. */
    private static void compareOverForks(long seed, int blocks, Function<Random, Hash> paths) {
        Random random = new Random(seed);
        TreeNode finalized = Bucket.EMPTY;
        List<Fork> forks = new ArrayList<>(List.of(new Fork(List.of(), new TreeMap<>())));
        for (int block = 0; block < blocks; block++) {
            Fork parent = forks.get(random.nextInt(forks.size()));
            TreeMap<Hash, Hash> leaves = new TreeMap<>(parent.leaves());
            List<LeafChange> changes = change(leaves, random, paths, block / 50 % 2 == 0 ? 2 : 9);
            List<TreeNode> deltas = new ArrayList<>(parent.deltas());
            deltas.add(0, StateTree.update(StateTree.stack(deltas, finalized), changes));
            forks.add(new Fork(deltas, leaves));
            assertMatches(
                    StateTree.stack(deltas, finalized),
                    leaves,
                    paths.apply(random),
                    "seed " + seed + ", block " + block);
            if (random.nextInt(4) == 0) {
                TreeNode oldest = deltas.get(deltas.size() - 1);
                finalized = StateTree.merge(oldest, finalized);
                forks.removeIf(fork -> fork.deltas().stream().noneMatch(delta -> delta == oldest));
                forks.forEach(fork -> fork.deltas().remove(fork.deltas().size() - 1));
            }
        }
    }

    private static List<LeafChange> change(
            Map<Hash, Hash> leaves, Random random, Function<Random, Hash> paths, int removalsInTen) {
        Map<Hash, LeafChange> changes = new LinkedHashMap<>();
        for (int i = random.nextInt(random.nextInt(4) == 0 ? 400 : 10); i >= 0; i--) {
            Hash path = paths.apply(random);
            if (random.nextInt(10) < removalsInTen) {
                leaves.remove(path);
                changes.put(path, new LeafChange(path.toBytes()));
            } else {
                Hash value = Sha256.hash(key(random.nextInt()).toBytes());
                leaves.put(path, value);
                changes.put(
                        path,
                        new LeafChange(ByteBuffer.allocate(Bucket.LEAF_BYTES)
                                .put(path.toBytes())
                                .put(value.toBytes())
                                .array()));
            }
        }
        return List.copyOf(changes.values());
    }

    private static void assertMatches(TreeNode tree, TreeMap<Hash, Hash> leaves, Hash path, String where) {
        Hash root = ReferenceTree.root(leaves);
        assertThat(StateTree.root(tree)).as(where).isEqualTo(root);
        assertThat(StateTree.verify(tree)).as(where).isEqualTo(leaves.size());
        SparseMerkleProof proof = StateTree.prove(tree, path);
        assertThat(proof.excludes(root, path)).as(where).isEqualTo(!leaves.containsKey(path));
        assertThat(proof.includes(root, new SparseMerkleProof.Leaf(path, leaves.getOrDefault(path, Hash.ZERO))))
                .as(where)
                .isEqualTo(leaves.containsKey(path));
    }

    private static StateKey key(int name) {
        return StateKey.of(ByteBuffer.allocate(5).put((byte) 'k').putInt(name).array());
    }

    private static Hash closePath(Random random) {
        byte[] path = new byte[Hash.SIZE];
        path[random.nextInt(2) == 0 ? 0 : 17] = (byte) (random.nextInt(2) << random.nextInt(8));
        path[Hash.SIZE - 1] = (byte) random.nextInt(8);
        return Hash.of(path);
    }
}
