/**
 * The Merkle tree of the state. {@link io.quorate.crypto.merkle.SparseMerkleProof} defines its hashes.
 *
 * <p>Invariant: a subtree with at most {@value Bucket#CAPACITY} leaves is one {@link Bucket}, and any other is a {@link
 * Branch}. So the shape of a tree depends only on its leaves. Nodes are immutable. A block yields a <em>delta</em>: a
 * tree with only the changed paths, which refers to the rest by position ({@link TreeNode#UNCHANGED}). It therefore
 * stays valid when the tree below it is moved, compacted or rebuilt. May depend on crypto.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.tree;
