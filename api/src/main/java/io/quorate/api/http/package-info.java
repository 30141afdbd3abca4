/**
 * How the Java client and the webhooks reach an HTTP server: directly, or through the proxy that the environment names
 * (rpc-access.md, Outgoing proxy). May depend on Apache's HTTP core library, and on no other package of this project.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.api.http;
