/**
 * The ledger's state: an ordered map and the Merkle root over it. See ledger.md, State.
 *
 * <p>The first byte of a key tells whether the entry is derived or proven (see {@link io.quorate.chain.state.Space}):
 *
 * <pre>
 *   0x10           records: no leaves, but a proven entry commits to them
 *   others &lt; 0x20  derived: indexes; recomputable from the proven entries and the records, not covered by the root
 *
 *   0x20 .. 0xff   proven: a leaf of the sparse Merkle tree for each entry
 * </pre>
 *
 * <p>This package has no mutable storage: it reads through {@code ReadableState} and returns changes in an {@link
 * io.quorate.chain.state.Overlay}. The root depends only on the set of proven entries, not on the order or the batches
 * of the changes. May depend on {@code work}, {@code module}, protocol's port, tree and types, and crypto.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.chain.state;
