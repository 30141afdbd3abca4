/**
 * Decides in which order a node works for its peers (network.md, Scheduling). The node runs these queues on threads,
 * and the simulator runs them on virtual cores.
 *
 * <pre>
 *   VerificationQueues  holds received messages, and has Ingress verify them in slices
 *   RangeServer         answers requests for ranges of final blocks, with one block in each slice
 *   Inbox               holds verified inputs, and divides them into the steps of the replica
 * </pre>
 *
 * <p>Invariant: waiting work holds only memory, which is taken back from the sender that holds the most. This package
 * may depend on {@code limits}, {@code ingress}, {@code codec}, {@code port} and {@code types}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.scheduling;
