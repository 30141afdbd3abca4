/**
 * The RPC methods of rpc.md: queries of consensus snapshots and final blocks, and transactions signed by clients or
 * by the node.
 *
 * <pre>
 *   RpcFunctions -> VoteMethods and others -> SignedCalls: rate, circuit, sign, submit, wait without a thread
 *                -> ChainMethods and others -> NodeService: blocks, state, consensus, peers
 * </pre>
 *
 * <p>No method waits for the replica's thread, and waiting for finality blocks no thread. May depend on {@code node.rpc}, on
 * {@code node.runtime}'s {@code NodeService}, on {@code network.p2p}'s addresses, {@code network.transport}'s address
 * ranges, {@code network.memory}, and on the modules below.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.rpc.methods;
