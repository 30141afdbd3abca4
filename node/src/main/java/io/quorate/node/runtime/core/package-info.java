/**
 * The threads around the replica.
 *
 * <pre>
 *   VerifierPool, StrangerVerifiers - Inbox - ReplicaThread - Published
 *   check messages, many threads      queue   owns the replica   what all others read
 * </pre>
 *
 * <p>Nothing waits for the replica's thread, and that thread waits for no other. May depend on {@code protocol}, and on
 * {@code memory} of {@code node}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.runtime.core;
