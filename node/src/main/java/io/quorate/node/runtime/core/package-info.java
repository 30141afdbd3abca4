/**
 * The threads around the replica.
 *
 * <pre>
 *   VerifierPool     - Inbox - ReplicaThread    - Published
 *   checks messages    queue   owns the replica   what all others read
 * </pre>
 *
 * <p>Nothing waits for the replica's thread, and that thread waits for no other. May depend on {@code protocol}, and on
 * {@code network.limits}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.runtime.core;
