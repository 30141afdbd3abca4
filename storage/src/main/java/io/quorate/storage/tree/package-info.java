/**
 * Stores the state tree as flat records: the deltas of recent blocks in a {@link io.quorate.storage.tree.TreeBuffer},
 * and the tree of the last checkpoint in the mapped files of a {@link io.quorate.storage.tree.TreeStore}.
 *
 * <p>Invariants: a record is never changed, so readers need no lock, and a crash cannot damage an older tree. Each read
 * verifies a checksum. The tree is derived data: if it is damaged, it is rebuilt from the values.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.storage.tree;
