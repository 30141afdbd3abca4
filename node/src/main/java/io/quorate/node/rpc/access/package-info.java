/**
 * The credentials of the RPC: the callers' tokens with their scopes, and the server's certificate (rpc-access.md).
 *
 * <p>The node keeps only the hash of a token's secret. May depend on {@code node.config}, {@code node.health},
 * {@code node.log} and the modules below.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.rpc.access;
