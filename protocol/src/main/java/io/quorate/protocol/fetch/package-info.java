/**
 * Obtains the votes, certificates and blocks that a replica lacks (consensus.md, Repair). These classes run on the
 * replica's thread and do no I/O.
 *
 * <pre>
 *   Fetcher        has the table, with one row for each item that consensus needs or that is being rebuilt
 *   Search         asks ever more parties for the whole item, which carries liveness
 *   Resolver       says whom to ask before the search begins
 *   BlockRebuilder says which transactions of a compact proposal are missing
 * </pre>
 *
 * <p>The last two only add speed, and a peer can influence what they say. The build therefore fails if the search
 * depends on either. This package may depend on {@code types}, {@code limits}, {@code port}, {@code consensus} and
 * {@code crypto}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.fetch;
