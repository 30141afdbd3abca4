/**
 * Serves the RPC that clients of ABCI chains expect. It shows only what the application has committed, and never
 * invents a signature or a proof. Start with {@link CometRpcServer}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.abci.rpc;
