package io.quorate.crypto.merkle;

import io.quorate.crypto.hash.Hash;
import java.util.List;

/**
 * Proves that a leaf is at an index of a list: the audit path of RFC 6962, section 2.1.1. Proofs may come from
 * untrusted peers: any value can be constructed, and {@link #proves} returns false for a malformed one.
 *
 * @param index position of the leaf, from 0
 * @param leafCount number of leaves in the list
 * @param siblings hashes of the sibling nodes, from the leaf's level to the root's
 */
public record MerkleProof(int index, int leafCount, List<Hash> siblings) {
    public MerkleProof {
        siblings = List.copyOf(siblings);
    }

    /**
     * Whether the leaf is at the index in the list with this root. The root does not bind the number of leaves: a
     * caller that relies on that number must have it from a trusted source, such as a block header.
     */
    public boolean proves(Hash root, byte[] leaf) {
        return proves(root, leaf, index, leafCount, siblings);
    }

    /** The same for a list that may be longer than an array. */
    public static boolean proves(Hash root, byte[] leaf, long index, long leafCount, List<Hash> siblings) {
        if (index < 0 || index >= leafCount) {
            return false;
        }
        Hash hash = MerkleTree.leafHash(leaf);
        long position = index;
        long last = leafCount - 1;
        int used = 0;
        for (; last > 0; position >>= 1, last >>= 1) {
            boolean right = (position & 1) == 1;
            if (!right && position == last) {
                continue; // the last node of an odd level moves up unchanged
            }
            if (used == siblings.size()) {
                return false;
            }
            Hash sibling = siblings.get(used++);
            hash = right ? MerkleTree.nodeHash(sibling, hash) : MerkleTree.nodeHash(hash, sibling);
        }
        return used == siblings.size() && hash.equals(root);
    }
}
