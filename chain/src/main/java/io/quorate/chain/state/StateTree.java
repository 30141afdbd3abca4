package io.quorate.chain.state;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The sparse Merkle tree over the proven entries of a state.
 *
 * <p>A leaf's path is the SHA-256 hash of its key, from the first bit at the root. An empty subtree hashes to {@link
 * Hash#ZERO}. A subtree with one leaf hashes to the hash of that leaf, so a leaf sits at its shortest unique prefix.
 * Any other subtree hashes to the hash of its top node:
 *
 * <pre>
 *   leaf = SHA-256(0x00 || SHA-256(key) || SHA-256(value))      node = SHA-256(0x01 || left || right)
 * </pre>
 *
 * <p>Nodes are stored in pages of four levels under derived keys. An update reads, hashes and writes each page on the
 * changed paths once. Stateless and thread-safe.
 */
public final class StateTree {
    private StateTree() {}

    public static Hash root(ReadableState state) {
        return page(state, new byte[Hash.SIZE], 0).map(Page::hash).orElse(Hash.ZERO);
    }

    /**
     * Updates the pages for the proven changes of an overlay, adds the pages to the overlay and returns the new root.
     */
    public static Hash update(Overlay overlay) {
        List<TreeUpdate.Change> changes = new ArrayList<>();
        overlay.changes().forEach((key, value) -> {
            if (Space.isProven(key)) {
                changes.add(new TreeUpdate.Change(
                        pathOf(key), value.map(bytes -> Sha256.hash(bytes).toBytes())));
            }
        });
        changes.sort(null);
        return new TreeUpdate(overlay, changes).run();
    }

    /** Proves against the root of this state the value of a key, or its absence. */
    public static SparseMerkleProof prove(ReadableState state, StateKey key) {
        return prove(state, pathOf(key));
    }

    static SparseMerkleProof prove(ReadableState state, byte[] path) {
        List<Hash> siblings = new ArrayList<>();
        Optional<Page> found = page(state, path, 0);
        for (int depth = 0; found.isPresent(); depth++) {
            Page page = found.get();
            int slot = Page.SLOTS + nibble(path, depth);
            for (int level = Page.LEVELS; level >= 0; level--) {
                int node = slot >> level;
                if (page.isEmpty(node)) {
                    return new SparseMerkleProof(siblings, Optional.empty());
                }
                Optional<SparseMerkleProof.Leaf> single = page.singleLeaf(node);
                if (single.isPresent()) {
                    boolean other = !single.get().keyHash().equals(Hash.of(path));
                    return new SparseMerkleProof(siblings, other ? single : Optional.empty());
                }
                if (level > 0) {
                    siblings.add(page.hash((slot >> (level - 1)) ^ 1));
                }
            }
            found = page(state, path, depth + 1);
        }
        if (siblings.isEmpty()) {
            return new SparseMerkleProof(siblings, Optional.empty());
        }
        throw new IllegalStateException("a page of the state tree is missing");
    }

    static byte[] pathOf(StateKey key) {
        return Sha256.hash(key.toBytes()).toBytes();
    }

    static int nibble(byte[] path, int depth) {
        int octet = path[depth >> 1];
        return (depth & 1) == 0 ? (octet >> 4) & 0xf : octet & 0xf;
    }

    static Optional<Page> page(ReadableState state, byte[] path, int depth) {
        return state.get(pageKey(path, depth)).map(Page::fromBytes);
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
