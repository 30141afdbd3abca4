/**
 * The RPC's HTTP server: access checks, limits per client, and routing (node-limits.md, HTTP).
 *
 * <pre>
 *   http -> AccessPolicy -> RpcServer -> JsonRpc (on workers)
 *                                    \-> Dashboard
 * </pre>
 *
 * <p>I/O threads only check request heads; calls run on worker threads. May depend on {@code node.rpc} and its
 * subpackages, on {@code network.http}, {@code network.transport}, {@code node.dashboard}, and {@code node.runtime}'s
 * {@code NodeService}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.rpc.server;
