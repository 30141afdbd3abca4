/**
 * The RPC methods of rpc.md: queries of consensus snapshots and final blocks, and transactions signed by clients or
 * by the node.
 *
 * <pre>
 *   RpcFunctions -> ValueMethods and others -> SignedCalls: rate, circuit, sign, submit, wait without a thread
 *                -> ChainMethods and others -> NodeService: blocks, state, consensus, peers
 * </pre>
 *
 * <p>No method waits for the replica's thread, and waiting for finality blocks no thread. Applications add theirs
 * through the {@link io.quorate.node.rpc.methods.RpcRegistry}. May depend on {@code node.rpc} and its feed, on
 * {@code node.runtime}'s {@code NodeService}, on {@code network.p2p}'s addresses, {@code network.transport}'s address
 * ranges, {@code network.memory}, and on the modules below.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.rpc.methods;
