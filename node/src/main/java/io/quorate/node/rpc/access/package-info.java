/**
 * Scopes and tokens: what a caller of the RPC may do (rpc-access.md, Scopes).
 *
 * <p>The node keeps only the hash of a token's secret. May depend on {@code node.config} and on the modules below.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.rpc.access;
