package io.quorate.chain.state;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.protocol.tree.LeafChange;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Four levels of the state tree, as a snapshot carries them: nodes 1 (the page's root) to 15, and below them 16 slots
 * (nodes 16 to 31). A slot is empty, a leaf, or the hash of a child page. Encoded as
 *
 * <pre>
 *   leaf slots (bits) 2 | child page slots (bits) 2 | (key hash 32, value hash 32 | page hash 32)* | node hash 32 *
 * </pre>
 *
 * <p>with the hashes of those nodes 1 to 15 that have at least two leaves below them.
 *
 * <p>Mutable and not thread-safe. Call {@link #rehash} after changes and before reading hashes.
 */
final class Page {
    static final int LEVELS = 4;
    static final int SLOTS = 1 << LEVELS;
    static final int ROOT = 1;

    private static final byte LEAF_TAG = 0;
    private static final byte NODE_TAG = 1;
    private static final int ENTRY_BYTES = 2 * Hash.SIZE;

    private final byte[] slots = new byte[SLOTS * ENTRY_BYTES];
    private final byte[] nodes = new byte[SLOTS * Hash.SIZE];
    private final byte[] preimage = new byte[1 + ENTRY_BYTES];
    private int leaves;
    private int branches;

    static Page fromBytes(byte[] bytes) {
        return new Page().read(bytes);
    }

    /** Replaces the content by an encoded page, and returns this object. */
    Page read(byte[] bytes) {
        leaves = bits(bytes, 0);
        branches = bits(bytes, Short.BYTES);
        int offset = 2 * Short.BYTES;
        for (int slot = 0; slot < SLOTS; slot++) {
            int size = entrySize(slot);
            System.arraycopy(bytes, offset, slots, slot * ENTRY_BYTES, size);
            offset += size;
        }
        for (int node = ROOT; node < SLOTS; node++) {
            if (isInner(node)) {
                System.arraycopy(bytes, offset, nodes, node * Hash.SIZE, Hash.SIZE);
                offset += Hash.SIZE;
            }
        }
        return this;
    }

    /**
     * The same for a page from an untrusted source, whose hashes it computes again.
     *
     * @throws IllegalArgumentException if these are not the bytes of a page
     */
    Page readUntrusted(byte[] bytes) {
        if (bytes.length >= 2 * Short.BYTES) {
            leaves = bits(bytes, 0);
            branches = bits(bytes, Short.BYTES);
            if ((leaves & branches) == 0 && size() == bytes.length) {
                read(bytes).rehash();
                if (Arrays.equals(toBytes(), bytes) && !hasEmptyBranch()) {
                    return this;
                }
            }
        }
        throw new IllegalArgumentException("malformed state tree page");
    }

    /** Such a branch has the hash of an empty slot, but names a page that no honest peer has. */
    private boolean hasEmptyBranch() {
        return IntStream.range(0, SLOTS)
                .anyMatch(slot -> isBranch(slot) && hash(SLOTS + slot).equals(Hash.ZERO));
    }

    byte[] toBytes() {
        byte[] bytes = new byte[size()];
        setBits(bytes, 0, leaves);
        setBits(bytes, Short.BYTES, branches);
        int offset = 2 * Short.BYTES;
        for (int slot = 0; slot < SLOTS; slot++) {
            int size = entrySize(slot);
            System.arraycopy(slots, slot * ENTRY_BYTES, bytes, offset, size);
            offset += size;
        }
        for (int node = ROOT; node < SLOTS; node++) {
            if (isInner(node)) {
                System.arraycopy(nodes, node * Hash.SIZE, bytes, offset, Hash.SIZE);
                offset += Hash.SIZE;
            }
        }
        return bytes;
    }

    /** Length of the stored form, in bytes. */
    private int size() {
        int inner = 0;
        for (int node = ROOT; node < SLOTS; node++) {
            inner += isInner(node) ? 1 : 0;
        }
        return 2 * Short.BYTES
                + Integer.bitCount(leaves) * ENTRY_BYTES
                + (Integer.bitCount(branches) + inner) * Hash.SIZE;
    }

    private int entrySize(int slot) {
        if (isLeaf(slot)) {
            return ENTRY_BYTES;
        }
        return isBranch(slot) ? Hash.SIZE : 0;
    }

    private static int bits(byte[] bytes, int offset) {
        return Byte.toUnsignedInt(bytes[offset]) << Byte.SIZE | Byte.toUnsignedInt(bytes[offset + 1]);
    }

    private static void setBits(byte[] bytes, int offset, int bits) {
        bytes[offset] = (byte) (bits >> Byte.SIZE);
        bytes[offset + 1] = (byte) bits;
    }

    boolean isLeaf(int slot) {
        return (leaves >> slot & 1) == 1;
    }

    boolean isBranch(int slot) {
        return (branches >> slot & 1) == 1;
    }

    /** Number of leaves and pages that this page names. */
    int entries() {
        return Integer.bitCount(leaves | branches);
    }

    /** The only leaf under a node (1 to 31), if there is exactly one. */
    Optional<SparseMerkleProof.Leaf> singleLeaf(int node) {
        int mask = occupied(node);
        if (mask == 0 || !isSingleLeaf(mask)) {
            return Optional.empty();
        }
        int slot = Integer.numberOfTrailingZeros(mask);
        return Optional.of(new SparseMerkleProof.Leaf(
                hashAt(slots, slot * ENTRY_BYTES), hashAt(slots, slot * ENTRY_BYTES + Hash.SIZE)));
    }

    void forLeaves(Consumer<LeafChange> action) {
        for (int slot = 0; slot < SLOTS; slot++) {
            if (isLeaf(slot)) {
                action.accept(new LeafChange(Arrays.copyOfRange(slots, slot * ENTRY_BYTES, (slot + 1) * ENTRY_BYTES)));
            }
        }
    }

    /** Whether each leaf is in the slot that its path names. */
    boolean hasLeavesInPlace(int depth) {
        for (int slot = 0; slot < SLOTS; slot++) {
            if (isLeaf(slot)
                    && TreePages.nibble(hashAt(slots, slot * ENTRY_BYTES).toBytes(), depth) != slot) {
                return false;
            }
        }
        return true;
    }

    void setLeaf(int slot, byte[] keyHash, byte[] valueHash) {
        clear(slot);
        leaves |= 1 << slot;
        System.arraycopy(keyHash, 0, slots, slot * ENTRY_BYTES, Hash.SIZE);
        System.arraycopy(valueHash, 0, slots, slot * ENTRY_BYTES + Hash.SIZE, Hash.SIZE);
    }

    void setBranch(int slot, Hash hash) {
        clear(slot);
        branches |= 1 << slot;
        System.arraycopy(hash.toBytes(), 0, slots, slot * ENTRY_BYTES, Hash.SIZE);
    }

    /** Empties all slots. */
    void clear() {
        leaves = 0;
        branches = 0;
    }

    private void clear(int slot) {
        leaves &= ~(1 << slot);
        branches &= ~(1 << slot);
    }

    /** Recomputes the hashes of the nodes, from the bottom up. */
    void rehash() {
        for (int node = SLOTS - 1; node >= ROOT; node--) {
            hashNode(node);
        }
    }

    Hash hash() {
        return hash(ROOT);
    }

    Hash hash(int node) {
        byte[] hash = new byte[Hash.SIZE];
        hashInto(node, hash, 0);
        return Hash.of(hash);
    }

    private void hashNode(int node) {
        if (isInner(node)) {

            preimage[0] = NODE_TAG;
            hashInto(2 * node, preimage, 1);
            hashInto(2 * node + 1, preimage, 1 + Hash.SIZE);
            Sha256.hashInto(preimage, nodes, node * Hash.SIZE);
        }
    }

    private void hashInto(int node, byte[] out, int offset) {
        int mask = occupied(node);
        if (mask == 0) {
            Arrays.fill(out, offset, offset + Hash.SIZE, (byte) 0);
        } else if (isSingleLeaf(mask)) {
            byte[] leaf = new byte[1 + ENTRY_BYTES];
            leaf[0] = LEAF_TAG;
            System.arraycopy(slots, Integer.numberOfTrailingZeros(mask) * ENTRY_BYTES, leaf, 1, ENTRY_BYTES);
            Sha256.hashInto(leaf, out, offset);
        } else if (node >= SLOTS) {
            System.arraycopy(slots, (node - SLOTS) * ENTRY_BYTES, out, offset, Hash.SIZE);
        } else {
            System.arraycopy(nodes, node * Hash.SIZE, out, offset, Hash.SIZE);
        }
    }

    /** Whether a node (1 to 15) has two leaves or more under it. */
    private boolean isInner(int node) {
        int mask = occupied(node);
        return mask != 0 && !isSingleLeaf(mask);
    }

    private boolean isSingleLeaf(int mask) {
        return Integer.bitCount(mask) == 1 && (mask & leaves) != 0;
    }

    private int occupied(int node) {
        return (leaves | branches) & slotMask(node);
    }

    /** The slots under a node (1 to 31), as bits. */
    private static int slotMask(int node) {
        int levelsBelow = LEVELS - (31 - Integer.numberOfLeadingZeros(node));
        int first = (node << levelsBelow) - SLOTS;
        int count = 1 << levelsBelow;
        return ((1 << count) - 1) << first;
    }

    private static Hash hashAt(byte[] bytes, int offset) {
        return Hash.of(Arrays.copyOfRange(bytes, offset, offset + Hash.SIZE));
    }
}
