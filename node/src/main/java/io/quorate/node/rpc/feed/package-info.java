/**
 * Subscriptions: notifications of final blocks over WebSockets, in order and without gaps, from any height on.
 *
 * <pre>
 *   NodeService.onFinal --wakes--> Feed (one thread): for each subscription, from its height to the durable one,
 *                                    block store -> FinalBlock -> Topic -> notification -> SocketPeer's bounded queue
 * </pre>
 *
 * <p>A subscription is just a topic and the next height, since final blocks never change: the only buffer per
 * subscriber is its connection's queue. A subscriber that is behind is served from the block store as fast as it reads;
 * one that does not read is disconnected. Progress notifications tell a subscriber that height, so that it can resume a
 * quiet topic after the block of its last event was pruned. The replica's thread only sets a flag. May depend on
 * {@code node.rpc}, {@code network.http}'s sockets, {@code node.runtime}'s {@code NodeService},
 * {@code network.transport}'s address ranges, {@code network.memory}, and on the modules below.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.rpc.feed;
