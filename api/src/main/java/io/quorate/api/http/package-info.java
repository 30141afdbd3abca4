/**
 * How the Java client and the webhooks reach an HTTP server: directly, or through the proxy that the environment names
 * (rpc-access.md, Outgoing proxy), and whether a token may go there. May depend on Apache's HTTP core library, and on the
 * packages net and text.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.api.http;
