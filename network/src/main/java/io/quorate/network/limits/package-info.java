/**
 * Applies the limits of {@code protocol.limits} to threads and sockets.
 *
 * <pre>
 *   WorkerPool    runs the slices of a Scheduler on threads
 *   AcceptLimit   refuses new sockets
 *   ReadThrottle  pauses reading
 * </pre>
 *
 * <p>This package may depend on {@code transport}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.network.limits;
