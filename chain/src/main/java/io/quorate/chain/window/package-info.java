/**
 * Recently executed transactions. Ensures that each is executed at most once, and proves that others were not executed.
 * Depends on {@code state}.
 *
 * <p>The window consists of a queue with one proven leaf for each block that has transactions, a derived entry for each
 * unexpired id for look-ups, and one proven entry with the roots of the sets of ids, one for each period of about a
 * minute:
 *
 * <pre>
 *   window/n, window/n+1, ...   latest expiry, ids     bounds: n (first), k (first known), m (next)     known/id
 *   executed                    since when | end of period, next leaf, root | ...
 * </pre>
 *
 * <p>A leaf of the state tree for each id would make proofs simpler, but doubles the tree's work for a small
 * transaction.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.chain.window;
