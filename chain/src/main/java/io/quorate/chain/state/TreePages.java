package io.quorate.chain.state;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateRange;
import io.quorate.protocol.tree.Subtree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A state as a snapshot carries it: its entries, and before them its tree as {@linkplain Page pages}, which are
 * computed when they are read. There is a page for the root, and for each inner node whose depth is a multiple of four.
 *
 * @param values the entries; it is closed with this object
 * @param tree the same state
 */
public record TreePages(SortedState values, MerkleState tree) implements SortedState {

    /** A range has either pages or entries, by its first key. */
    @Override
    public List<StateEntry> entries(byte[] from, byte[] to, int bytes) {
        if (from[0] != 0) {
            return values.entries(from, to, bytes);
        }
        return tree.readTree(node -> {
            Scan scan = new Scan(new StateRange(from, to), bytes);
            Subtree root = new Subtree(node, 0);
            int height = root.leaf().isPresent() ? 1 : root.height();
            for (int level = 0; level * Page.LEVELS < height; level++) {
                scan.visit(root, new byte[Hash.SIZE], level);
            }
            return scan.found;
        });
    }

    @Override
    public void close() {
        values.close();
    }

    /** Collects the pages of a range. It enters only subtrees that have one, so its work is bounded by its result. */
    private static final class Scan {
        private final List<StateEntry> found = new ArrayList<>();
        private final StateRange range;
        private long remaining;

        Scan(StateRange range, int bytes) {
            this.range = range;
            this.remaining = bytes;
        }

        /** @param path leads to the subtree; its other bits are 0 */
        void visit(Subtree subtree, byte[] path, int level) {
            int depth = subtree.depth();
            int pageDepth = level * Page.LEVELS;
            StateKey first = pageKey(path, level);
            if (remaining <= 0
                    || Arrays.compareUnsigned(first.toBytes(), range.to()) >= 0
                    || Arrays.compareUnsigned(
                                    pageKey(withBits(path, depth, pageDepth), level)
                                            .toBytes(),
                                    range.from())
                            < 0
                    || (level > 0 && depth + subtree.height() <= pageDepth)) {
                return;
            }
            if (depth < pageDepth) {
                visit(subtree.child(0), path, level);
                visit(subtree.child(1), withBits(path, depth, depth + 1), level);
                return;
            }
            Page page = new Page();
            fill(page, Page.ROOT, subtree);
            page.rehash();
            byte[] bytes = page.toBytes();
            found.add(new StateEntry(first, bytes));
            remaining -= first.length() + bytes.length;
        }
    }

    private static void fill(Page page, int node, Subtree subtree) {
        if (!subtree.isInner()) {
            subtree.leaf().ifPresent(leaf -> {
                byte[] path = leaf.keyHash().toBytes();
                int level = (subtree.depth() - (node == Page.ROOT ? 0 : 1)) / Page.LEVELS;
                page.setLeaf(nibble(path, level), path, leaf.valueHash().toBytes());
            });
        } else if (node >= Page.SLOTS) {
            page.setBranch(node - Page.SLOTS, subtree.hash());
        } else {
            fill(page, 2 * node, subtree.child(0));
            fill(page, 2 * node + 1, subtree.child(1));
        }
    }

    /** A copy of a path in which a range of bits is set. */
    private static byte[] withBits(byte[] path, int from, int to) {
        byte[] copy = path.clone();
        for (int bit = from; bit < to; bit++) {
            copy[bit >> 3] |= (byte) (0x80 >> (bit & 7));
        }
        return copy;
    }

    static byte[] pathOf(StateKey key) {
        return Sha256.hash(key.toBytes()).toBytes();
    }

    static int nibble(byte[] path, int depth) {
        int octet = path[depth >> 1];
        return (depth & 1) == 0 ? (octet >> 4) & 0xf : octet & 0xf;
    }

    /** A page among the entries that a receiver has accepted. */
    static Optional<Page> page(ReadableState accepted, byte[] path, int depth) {
        return accepted.get(pageKey(path, depth)).map(Page::fromBytes);
    }

    /** The key of a page: its depth in pages, and the nibbles of the path to it. */
    static StateKey pageKey(byte[] path, int depth) {
        byte[] name = new byte[1 + (depth + 1) / 2];
        name[0] = (byte) depth;
        System.arraycopy(path, 0, name, 1, name.length - 1);
        if ((depth & 1) == 1) {
            name[name.length - 1] &= (byte) 0xf0;
        }
        return Space.TREE_PAGE.key(name);
    }
}
