package io.quorate.chain.state;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import java.util.Optional;

/**
 * Checks the entries of a state from an untrusted source against its root, one by one: first the pages of the state
 * tree, from the root down, then the proven entries. Each accepted entry was in the state, and the count of missing
 * entries shows when all are there. Stateless and thread-safe.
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

    private StateAudit() {}

    /**
     * Checks an entry, and adds it to the accepted ones. An entry that was accepted before stays as it is.
     *
     * <p>A page's hash does not distinguish a leaf from a child page with the same hash. If a peer disguised a leaf as
     * a child page, the leaf's entry repairs the parent.
     *
     * @return the change of the number of missing entries
     * @throws IllegalArgumentException as {@link #check}
     */
    public static int add(Overlay accepted, Hash root, StateKey key, byte[] value) {
        if (accepted.get(key).isPresent()) {
            return 0;
        }
        int change;
        try {
            change = check(accepted, root, key, value);
        } catch (PageMissingException e) {
            if (Space.TREE_PAGE.isOf(key) || !repairLeaf(accepted, key, value)) {
                throw e;
            }
            change = check(accepted, root, key, value);
        }
        accepted.put(key, value);
        return change;
    }

    /** Repairs the page in which this entry's leaf is disguised as a child page; false if there is none. */
    private static boolean repairLeaf(Overlay accepted, StateKey key, byte[] value) {
        byte[] path = TreePages.pathOf(key);
        byte[] valueHash = Sha256.hash(value).toBytes();
        Page alone = new Page();
        alone.setLeaf(0, path, valueHash);
        for (int depth = 0; depth <= MAX_DEPTH; depth++) {
            Optional<Page> page = TreePages.page(accepted, path, depth);
            int slot = TreePages.nibble(path, depth);
            if (page.isEmpty()) {
                return false;
            }
            if (page.get().isBranch(slot) && page.get().hash(Page.SLOTS + slot).equals(alone.hash())) {
                page.get().setLeaf(slot, path, valueHash);
                page.get().rehash();
                accepted.put(TreePages.pageKey(path, depth), page.get().toBytes());
                return true;
            }
        }
        return false;
    }

    /**
     * Checks an entry.
     *
     * @param accepted the entries that were accepted before; it must hold the pages above this entry
     * @param root the root of the state
     * @return the change of the number of missing entries: a page adds those that it names
     * @throws PageMissingException if a page above the entry was not accepted yet
     * @throws IllegalArgumentException if the entry is not in the state
     */
    public static int check(ReadableState accepted, Hash root, StateKey key, byte[] value) {
        boolean page = Space.TREE_PAGE.isOf(key);
        if (!page && !key.isProven()) {
            throw new IllegalArgumentException("the entry " + key + " cannot be proven");
        }
        int children = page ? checkPage(accepted, root, key, value) : checkLeaf(accepted, key, value);
        return accepted.get(key).isPresent() ? 0 : children - 1;
    }

    private static int checkPage(ReadableState accepted, Hash root, StateKey key, byte[] value) {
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
            Page parent = TreePages.page(accepted, path, depth - 1).orElseThrow(() -> new PageMissingException(key));
            expected = parent.isBranch(slot) ? Optional.of(parent.hash(Page.SLOTS + slot)) : Optional.empty();
        }
        Page page = Page.fromUntrustedBytes(value);
        require(expected.equals(Optional.of(page.hash())), key);
        // A page below the root must have more than a single leaf. Such a page would have the same hash as the leaf
        // itself, but later writes would change it differently, and this node's state root would diverge.
        require(depth == 0 || page.singleLeaf(Page.ROOT).isEmpty(), key);
        // A leaf that has no sibling gives the same hash in the sibling's slot, so the hash alone does not prove its
        // position.
        require(page.hasLeavesInPlace(depth), key);
        return page.entries();
    }

    private static int checkLeaf(ReadableState accepted, StateKey key, byte[] value) {
        byte[] path = TreePages.pathOf(key);
        SparseMerkleProof.Leaf leaf = new SparseMerkleProof.Leaf(Hash.of(path), Sha256.hash(value));
        for (int depth = 0; depth <= MAX_DEPTH; depth++) {
            Page page = TreePages.page(accepted, path, depth).orElseThrow(() -> new PageMissingException(key));
            int slot = TreePages.nibble(path, depth);
            if (!page.isBranch(slot)) {
                require(page.singleLeaf(Page.SLOTS + slot).equals(Optional.of(leaf)), key);
                return 0;
            }
        }
        throw new IllegalArgumentException("the entry " + key + " is not in the state");
    }

    private static void require(boolean condition, StateKey key) {
        if (!condition) {
            throw new IllegalArgumentException("the entry " + key + " is not in the state");
        }
    }
}
