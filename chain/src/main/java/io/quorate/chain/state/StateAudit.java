package io.quorate.chain.state;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.tree.LeafChange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks the entries of a state from an untrusted source against its root: first the pages of the state tree, from the
 * root down, then the proven entries. Each accepted entry was in the state, and the count of missing entries shows when
 * all are there. Not thread-safe.
 */
public final class StateAudit {

    /** Maximum depth of a page: the path of a leaf has 64 nibbles. */
    private static final int MAX_DEPTH = 2 * Hash.SIZE - 1;

    /** The entry cannot be checked yet, because a page above it is missing. */
    public static final class PageMissingException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        PageMissingException(StateKey key) {
            super("a page above the entry " + key + " is missing");
        }
    }

    private final Overlay accepted;
    private final Hash root;

    /** The page of each depth that was read last. Entries are checked in the order of their paths, so none is read twice. */
    private final Map<Integer, Read> lastRead = new LinkedHashMap<>();

    private final Page received = new Page();

    private record Read(StateKey key, Optional<Page> page) {}

    private record Leaf(StateKey key, LeafChange hashes) {}

    /**
     * Creates an audit.
     *
     * @param accepted the entries that were accepted before, to which it adds
     */
    public StateAudit(Overlay accepted, Hash root) {
        this.accepted = accepted;
        this.root = root;
    }

    /**
     * Checks entries, and adds them to the accepted ones. An entry that was accepted before stays as it is. After an
     * exception, the audit and its overlay must be discarded.
     *
     * @param known true only for leaves that are in an accepted page
     * @return the change of the number of missing entries: a page adds those that it names
     * @throws PageMissingException if a page above an entry was not accepted yet
     * @throws IllegalArgumentException if an entry is not in the state
     */
    public long add(List<StateEntry> entries, Predicate<LeafChange> known) {
        long change = 0;
        List<Leaf> leaves = new ArrayList<>();
        for (StateEntry entry : entries) {
            StateKey key = entry.key();
            if (accepted.get(key).isPresent()) {
                continue;
            }
            if (key.isProven()) {
                LeafChange hashes = LeafChange.of(key.toBytes(), Optional.of(entry.value()));
                if (!known.test(hashes)) {
                    leaves.add(new Leaf(key, hashes));
                }
            } else if (Space.TREE_PAGE.isOf(key)) {
                change += checkPage(key, entry.value());
            } else {
                throw new IllegalArgumentException("the entry " + key + " cannot be proven");
            }
            accepted.put(key, entry.value());
            change--;
        }
        leaves.sort(Comparator.comparing(Leaf::hashes));
        leaves.forEach(this::checkLeaf);
        return change;
    }

    /** Returns the number of entries that the page names. */
    private int checkPage(StateKey key, byte[] value) {
        byte[] name = key.toBytes();
        int depth = name.length > 1 ? name[1] : -1;
        byte[] path = new byte[Hash.SIZE];
        if (depth >= 0 && depth <= MAX_DEPTH && name.length == 2 + (depth + 1) / 2) {
            System.arraycopy(name, 2, path, 0, name.length - 2);
        }
        require(
                depth >= 0
                        && depth <= MAX_DEPTH
                        && TreePages.pageKey(path, depth).equals(key),
                key);
        Optional<Hash> expected = Optional.of(root);
        if (depth > 0) {
            int slot = TreePages.nibble(path, depth - 1);
            Page parent = page(path, depth - 1).orElseThrow(() -> new PageMissingException(key));
            expected = parent.isBranch(slot) ? Optional.of(parent.hash(Page.SLOTS + slot)) : Optional.empty();
        }
        Page page = received.readUntrusted(value);
        require(expected.equals(Optional.of(page.hash())), key);
        // A page below the root must have more than a single leaf. Such a page would have the same hash as the leaf
        // itself, but later writes would change it differently, and this node's state root would diverge.
        require(depth == 0 || page.singleLeaf(Page.ROOT).isEmpty(), key);
        // A leaf that has no sibling gives the same hash in the sibling's slot, so the hash alone does not prove its
        // position.
        require(page.hasLeavesInPlace(depth), key);
        return page.entries();
    }

    /**
     * A page's hash does not distinguish a leaf from a child page with the same hash. If a peer disguised a leaf as a
     * child page, the leaf's entry repairs the parent.
     */
    private void checkLeaf(Leaf leaf) {
        byte[] path = Arrays.copyOf(leaf.hashes().bytes(), Hash.SIZE);
        byte[] valueHash = Arrays.copyOfRange(leaf.hashes().bytes(), Hash.SIZE, 2 * Hash.SIZE);
        int depth = 0;
        Page page = page(path, depth).orElseThrow(() -> new PageMissingException(leaf.key()));
        while (depth < MAX_DEPTH
                && page.isBranch(TreePages.nibble(path, depth))
                && page(path, depth + 1).isPresent()) {
            page = page(path, ++depth).orElseThrow();
        }
        int slot = TreePages.nibble(path, depth);
        if (!page.isBranch(slot)) {
            SparseMerkleProof.Leaf expected = new SparseMerkleProof.Leaf(Hash.of(path), Hash.of(valueHash));
            require(page.singleLeaf(Page.SLOTS + slot).equals(Optional.of(expected)), leaf.key());
            return;
        }
        Page alone = new Page();
        alone.setLeaf(0, path, valueHash);
        if (!page.hash(Page.SLOTS + slot).equals(alone.hash())) {
            throw new PageMissingException(leaf.key());
        }
        page.setLeaf(slot, path, valueHash);
        page.rehash();
        accepted.put(TreePages.pageKey(path, depth), page.toBytes());
    }

    private Optional<Page> page(byte[] path, int depth) {
        StateKey key = TreePages.pageKey(path, depth);
        Read read = lastRead.get(depth);
        if (read == null || !read.key().equals(key)) {
            read = new Read(key, accepted.get(key).map(Page::fromBytes));
            lastRead.put(depth, read);
        }
        return read.page();
    }

    private static void require(boolean condition, StateKey key) {
        if (!condition) {
            throw new IllegalArgumentException("the entry " + key + " is not in the state");
        }
    }
}
