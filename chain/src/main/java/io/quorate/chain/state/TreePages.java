package io.quorate.chain.state;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateRange;
import io.quorate.protocol.tree.LeafChange;
import io.quorate.protocol.tree.Subtree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * A state as a snapshot carries it: its entries, and before them its tree as {@linkplain Page pages}, which are
 * computed when they are read. There is a page for the root, and for each inner node whose depth is a multiple of four.
 *
 * @param values the entries; it is closed with this object
 * @param tree the same state
 */
public record TreePages(SortedState values, MerkleState tree) implements SortedState {

    /** A level in which a smaller share of the slots is empty gives no estimate. */
    private static final int SLOTS_PER_EMPTY = 500;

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
                scan.visit(root, new byte[Hash.SIZE], level, false);
            }
            return scan.found;
        });
    }

    @Override
    public void close() {
        values.close();
    }

    /** Gives {@code action} the leaves in some accepted pages. */
    public static void forLeaves(List<StateEntry> pages, Consumer<LeafChange> action) {
        Page page = new Page();
        pages.forEach(entry -> page.read(entry.value()).forLeaves(action));
    }

    /**
     * Estimates the number of leaves from some pages of a level. Paths are hashes, so with an average of n leaves below
     * each slot, the share of empty slots is e^-n. That holds only in the first level that has a result, as deeper ones
     * lack many pages.
     *
     * @return empty if too few slots are empty
     */
    public static OptionalLong estimateLeaves(List<StateEntry> pages, int level) {
        long slots = (long) Page.SLOTS * pages.size();
        long empty = slots
                - pages.stream()
                        .mapToLong(page -> Page.fromBytes(page.value()).entries())
                        .sum();
        return empty == 0 || empty * SLOTS_PER_EMPTY < slots
                ? OptionalLong.empty()
                : OptionalLong.of((long) Math.scalb(StrictMath.log((double) slots / empty), Page.LEVELS * (level + 1)));
    }

    /** Collects the pages of a range. It enters only subtrees that have one, so its work is bounded by its result. */
    private static final class Scan {
        private final List<StateEntry> found = new ArrayList<>();
        private final Page page = new Page();
        private final StateRange range;
        private long remaining;

        Scan(StateRange range, int bytes) {
            this.range = range;
            this.remaining = bytes;
        }

        /**
         * Collects the pages of one level below a subtree.
         *
         * @param path leads to the subtree; its other bits are 0
         * @param inside whether all these pages are known to be in the range
         */
        void visit(Subtree subtree, byte[] path, int level, boolean inside) {
            int depth = subtree.depth();
            int pageDepth = level * Page.LEVELS;
            if (remaining <= 0 || (level > 0 && depth + subtree.height() <= pageDepth)) {
                return;
            }
            if (!inside) {
                StateKey first = pageKey(path, level);
                StateKey last = pageKey(withBits(path, depth, pageDepth), level);
                if (Arrays.compareUnsigned(first.toBytes(), range.to()) >= 0
                        || Arrays.compareUnsigned(last.toBytes(), range.from()) < 0) {
                    return;
                }
                inside = range.contains(first) && range.contains(last);
            }
            if (depth < pageDepth) {
                visit(subtree.child(0), path, level, inside);
                visit(subtree.child(1), withBits(path, depth, depth + 1), level, inside);
                return;
            }
            StateKey key = pageKey(path, level);
            page.clear();
            fill(page, Page.ROOT, subtree);
            page.rehash();
            byte[] bytes = page.toBytes();
            found.add(new StateEntry(key, bytes));
            remaining -= key.length() + bytes.length;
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

    static int nibble(byte[] path, int depth) {
        int octet = path[depth >> 1];
        return (depth & 1) == 0 ? (octet >> 4) & 0xf : octet & 0xf;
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
