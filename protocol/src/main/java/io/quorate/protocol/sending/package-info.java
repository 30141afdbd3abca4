/**
 * Decides what a node sends next, at the moment when a socket can take it (network.md, Sending). The node calls these
 * classes from its event loops, and the simulator from its virtual sockets.
 *
 * <pre>
 *   SendScheduler  the entry point: applies the turns, the rates and the memory limit to each connection
 *   SendQueue      the order of the traffic classes on one connection
 *   GossipQueue    the transactions and evidence that wait for one connection, divided among their signers
 *   SendTurns      which of a member's connections may send
 *   UplinkGauge    whether the node's link is full
 * </pre>
 *
 * <p>Invariant: on a connection that stays open, no vote, answer or part of a catch-up is dropped. This package may depend
 * on {@code limits}, {@code ingress}, {@code codec}, {@code port} and {@code types}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.sending;
