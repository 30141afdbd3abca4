/**
 * Callers that sign in with a JWT of an identity provider (sign-in.md).
 *
 * <p>A JWT only selects one of the node's tokens, which has the scopes. No request waits for an issuer, and no key or
 * URL that a JWT names is used. May depend on {@code node.rpc.access}, {@code node.health} and the modules below.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.rpc.jwt;
