/**
 * One tree of limits (limits.md, Limits). Whatever the node holds or spends for others counts against a {@link
 * io.quorate.network.limits.ResourceScope} and all of its ancestors.
 *
 * <pre>
 *   Resource    what is limited, with the numbers
 *   Capacity    reserve: leases what is held. Refuses, or evicts from the largest sibling
 *   Rate        charge: gives the wait for what is spent
 *   WorkerPool  threads behind a FairQueue, in which siblings take turns
 *   AcceptLimit, ReadThrottle   apply limits to sockets: refuse, and pause reading
 * </pre>
 *
 * <p>Invariant: a scope takes memory only while it holds something or is in debt. May depend on {@code transport}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.network.limits;
