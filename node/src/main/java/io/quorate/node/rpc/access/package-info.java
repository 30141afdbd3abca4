/**
 * Scopes and tokens: what a caller of the RPC may do (members.md, Connections and callers).
 *
 * <p>The node keeps only the hash of a token's secret. May depend on {@code node.config} and on the modules below.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.rpc.access;
