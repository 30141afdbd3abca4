package io.quorate.crypto.merkle;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import java.util.Arrays;

/**
 * A set of hashes that has the same root as a {@link SparseMerkleSet}, but hashes only the paths that have changed since the root was last computed.
 * Members can be removed only in the reverse order of their addition.
 *
 * <p>The nodes are in arrays, of about 140 bytes for each member. As objects they would live just long enough to make garbage collection slow.
 * Not thread-safe.
 */
public final class IncrementalMerkleSet {

    private static final byte LEAF_TAG = 0;
    private static final byte NODE_TAG = 1;

    /** A slot holds this, or the number of an inner node from 1 on, or the complement of the index of a member. */
    private static final int EMPTY = 0;

    private static final int ROOT_SLOT = 0;

    /** For each member, the slot that its addition has changed, the earlier content of that slot, and the earlier number of inner nodes. */
    private static final int UNDO_FIELDS = 3;

    private final byte[] preimage = new byte[1 + 2 * Hash.SIZE];
    private byte[] members = new byte[0];
    private byte[] leafHashes = new byte[0];
    private int[] undo = new int[0];
    private int size;

    /** The children of node n are in the slots 2n and 2n + 1. */
    private int[] slots = new int[2];

    private byte[] nodeHashes = new byte[0];
    private boolean[] isStale = new boolean[1];
    private int nodes;

    /** Returns the number of members. */
    public int size() {
        return size;
    }

    /** Returns how many of the first members are those of {@code hashes}, which holds hashes one after another, in the same order. */
    public int commonPrefix(byte[] hashes) {
        int mismatch = Arrays.mismatch(members, 0, size * Hash.SIZE, hashes, 0, hashes.length);
        return mismatch < 0 ? size : mismatch / Hash.SIZE;
    }

    /** Adds the hash that begins at an offset. Returns false if it is a member already. */
    public boolean add(byte[] bytes, int offset) {
        if (members.length == size * Hash.SIZE) {
            int capacity = 16 + size + size / 2;
            members = Arrays.copyOf(members, capacity * Hash.SIZE);
            leafHashes = Arrays.copyOf(leafHashes, capacity * Hash.SIZE);
            undo = Arrays.copyOf(undo, capacity * UNDO_FIELDS);
        }
        System.arraycopy(bytes, offset, members, size * Hash.SIZE, Hash.SIZE);
        int slot = ROOT_SLOT;
        int depth = 0;
        while (slots[slot] > 0) {
            isStale[slots[slot]] = true;
            slot = 2 * slots[slot] + side(size, depth++);
        }
        int found = slots[slot];
        if (found != EMPTY && isEqual(~found, size)) {
            return false;
        }
        undo[size * UNDO_FIELDS] = slot;
        undo[size * UNDO_FIELDS + 1] = found;
        undo[size * UNDO_FIELDS + 2] = nodes;
        // A leaf that is in the way moves down until the two paths part.
        for (; slots[slot] != EMPTY; depth++) {
            int node = newNode();
            slots[slot] = node;
            slots[2 * node + side(~found, depth)] = found;
            slot = 2 * node + side(size, depth);
        }
        slots[slot] = ~size;
        preimage[0] = LEAF_TAG;
        System.arraycopy(bytes, offset, preimage, 1, Hash.SIZE);
        Arrays.fill(preimage, 1 + Hash.SIZE, preimage.length, (byte) 0);
        Sha256.hashInto(preimage, leafHashes, size++ * Hash.SIZE);
        return true;
    }

    /** Removes all but the first {@code count} members, in the order of their addition. */
    public void truncate(int count) {
        if (count == 0) {
            size = 0;
            nodes = 0;
            slots[ROOT_SLOT] = EMPTY;
        }
        while (size > count) {
            size--;
            int changed = undo[size * UNDO_FIELDS];
            int depth = 0;
            for (int slot = ROOT_SLOT; slot != changed; slot = 2 * slots[slot] + side(size, depth++)) {
                isStale[slots[slot]] = true;
            }
            slots[changed] = undo[size * UNDO_FIELDS + 1];
            nodes = undo[size * UNDO_FIELDS + 2];
        }
    }

    /** Returns the root; {@link Hash#ZERO} for an empty set. */
    public Hash root() {
        byte[] root = new byte[Hash.SIZE];
        refresh(slots[ROOT_SLOT]);
        copyHash(slots[ROOT_SLOT], root, 0);
        return Hash.of(root);
    }

    private void refresh(int node) {
        if (node > 0 && isStale[node]) {
            refresh(slots[2 * node]);
            refresh(slots[2 * node + 1]);
            preimage[0] = NODE_TAG;
            copyHash(slots[2 * node], preimage, 1);
            copyHash(slots[2 * node + 1], preimage, 1 + Hash.SIZE);
            Sha256.hashInto(preimage, nodeHashes, node * Hash.SIZE);
            isStale[node] = false;
        }
    }

    private void copyHash(int content, byte[] out, int offset) {
        if (content == EMPTY) {
            Arrays.fill(out, offset, offset + Hash.SIZE, (byte) 0);
        } else if (content > 0) {
            System.arraycopy(nodeHashes, content * Hash.SIZE, out, offset, Hash.SIZE);
        } else {
            System.arraycopy(leafHashes, ~content * Hash.SIZE, out, offset, Hash.SIZE);
        }
    }

    private int newNode() {
        if (++nodes == isStale.length) {
            int capacity = 16 + nodes + nodes / 2;
            slots = Arrays.copyOf(slots, 2 * capacity);
            nodeHashes = Arrays.copyOf(nodeHashes, capacity * Hash.SIZE);
            isStale = Arrays.copyOf(isStale, capacity);
        }
        slots[2 * nodes] = EMPTY;
        slots[2 * nodes + 1] = EMPTY;
        isStale[nodes] = true;
        return nodes;
    }

    private int side(int member, int depth) {
        return (members[member * Hash.SIZE + depth / Byte.SIZE] >> (Byte.SIZE - 1 - depth % Byte.SIZE)) & 1;
    }

    private boolean isEqual(int one, int other) {
        return Arrays.equals(
                members, one * Hash.SIZE, (one + 1) * Hash.SIZE, members, other * Hash.SIZE, (other + 1) * Hash.SIZE);
    }
}
