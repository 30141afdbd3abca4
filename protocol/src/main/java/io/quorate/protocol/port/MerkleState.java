package io.quorate.protocol.port;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.protocol.tree.Bucket;
import io.quorate.protocol.tree.StateTree;
import io.quorate.protocol.tree.TreeNode;
import java.util.Optional;
import java.util.function.Function;

/** A state with the Merkle tree over its {@linkplain StateKey#isProven proven} entries. */
public interface MerkleState extends ReadableState {

    /** The state before genesis. */
    static MerkleState empty() {
        return of(key -> Optional.empty(), Bucket.EMPTY);
    }

    /** A state whose tree is on the heap. */
    static MerkleState of(ReadableState entries, TreeNode tree) {
        return new MerkleState() {
            @Override
            public Optional<byte[]> get(StateKey key) {
                return entries.get(key);
            }

            @Override
            public <T> T readTree(Function<TreeNode, T> reader) {
                return reader.apply(tree);
            }
        };
    }

    /**
     * Applies a function to the root node. A store that finds its tree damaged may rebuild it and call the function
     * again.
     *
     * @param reader must keep no node: their memory may be released when it returns
     * @throws StorageException if the tree cannot be read
     */
    <T> T readTree(Function<TreeNode, T> reader);

    /** The state root. */
    default Hash root() {
        return readTree(StateTree::root);
    }

    /** Proves against the root the value of a key, or its absence. */
    default SparseMerkleProof prove(StateKey key) {
        return readTree(tree -> StateTree.prove(tree, Sha256.hash(key.toBytes())));
    }
}
