package io.quorate.chain.state;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.SparseMerkleProof;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Applies one batch of changes to the state tree. Visits each affected page once and hashes on the way up. Used once.
 *
 * @param changes the changes sorted by path, each path once
 */
record TreeUpdate(Overlay overlay, List<Change> changes) {
    /** The new value hash of a leaf; empty if the leaf is removed. */
    static final class Change implements Comparable<Change> {
        final byte[] path;
        final Optional<byte[]> valueHash;

        Change(byte[] path, Optional<byte[]> valueHash) {
            this.path = path;
            this.valueHash = valueHash;
        }

        @Override
        public int compareTo(Change other) {
            return Arrays.compareUnsigned(path, other.path);
        }
    }

    Hash run() {
        byte[] top = new byte[Hash.SIZE];
        Optional<Page> stored = StateTree.page(overlay, top, 0);
        Page root = stored.orElseGet(Page::new);
        if (changes.isEmpty()) {
            return root.hash();
        }
        applyTo(root, 0, 0, changes.size());
        if (!root.isEmpty()) {
            root.rehash();
            overlay.put(StateTree.pageKey(top, 0), root.toBytes());
        } else if (stored.isPresent()) {
            overlay.delete(StateTree.pageKey(top, 0));
        }
        return root.hash();
    }

    /** Applies a range of changes whose paths all lie below this page. */
    private void applyTo(Page page, int depth, int from, int to) {
        int first = from;
        while (first < to) {
            int slot = StateTree.nibble(changes.get(first).path, depth);
            int next = first + 1;
            while (next < to && StateTree.nibble(changes.get(next).path, depth) == slot) {
                next++;
            }
            applyToSlot(page, slot, depth + 1, first, next);
            first = next;
        }
    }

    private void applyToSlot(Page parent, int slot, int depth, int from, int to) {
        Change first = changes.get(from);
        if (parent.isBranch(slot)) {
            Page child = StateTree.page(overlay, first.path, depth)
                    .orElseThrow(() -> new IllegalStateException("a page of the state tree is missing"));
            applyTo(child, depth, from, to);
            storeChild(parent, slot, child, first.path, depth, true);
            return;
        }
        boolean leaf = parent.isLeaf(slot);
        if (to - from == 1 && (!leaf || parent.hasKey(slot, first.path))) {
            first.valueHash.ifPresentOrElse(
                    valueHash -> parent.setLeaf(slot, first.path, valueHash), () -> parent.clear(slot));
            return;
        }
        if (to - from == 1 && first.valueHash.isEmpty()) {
            return; // the slot holds another leaf, so the one to remove does not exist
        }
        Page child = new Page();
        if (leaf) {
            child.moveLeaf(parent, slot, depth);
        }
        applyTo(child, depth, from, to);
        storeChild(parent, slot, child, first.path, depth, false);
    }

    /**
     * Stores a changed child page. A page exists only while it has at least two leaves; a single leaf moves up to the
     * parent.
     */
    private void storeChild(Page parent, int slot, Page child, byte[] path, int depth, boolean stored) {
        Optional<SparseMerkleProof.Leaf> single = child.singleLeaf(Page.ROOT);
        if (child.isEmpty() || single.isPresent()) {
            single.ifPresentOrElse(
                    leaf -> parent.setLeaf(
                            slot, leaf.keyHash().toBytes(), leaf.valueHash().toBytes()),
                    () -> parent.clear(slot));
            if (stored) {
                overlay.delete(StateTree.pageKey(path, depth));
            }
            return;
        }
        child.rehash();
        overlay.put(StateTree.pageKey(path, depth), child.toBytes());
        parent.setBranch(slot, child.hash());
    }
}
