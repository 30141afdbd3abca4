/**
 * JSON-RPC 2.0 and OpenRPC: defines methods, checks arguments and dispatches calls. Independent of what the methods do,
 * and of HTTP except for its configured limits.
 *
 * <pre>
 *   bytes -> JsonRpc -> Arguments (checked by JsonSchema) -> RpcFunctions -> a function with RpcFunction
 *                |                                              JsonForm: Java values from and to JSON
 *            Discovery: an OpenRPC document of the same methods
 * </pre>
 *
 * <p>A method is one function with the annotation {@link io.quorate.node.rpc.RpcFunction}, and a record for its result.
 * Argument checks, JSON and documentation all come from their types and {@link io.quorate.api.json.Doc}s. A client's
 * mistake is returned as an {@link io.quorate.node.rpc.RpcError} and never logged. The methods are in
 * {@code node.rpc.methods} and {@code node.rpc.feed}, the server in {@code node.rpc.server}. May depend on
 * {@code network.http}, on {@code network.transport}'s address ranges, and on the modules below.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.rpc;
