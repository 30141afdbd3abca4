/**
 * A small HTTP/1.1 and WebSocket server, used by the RPC and the metrics. It enforces limits on connections, body
 * lengths and times before a service sees a request. Services answer with futures, so they never block the I/O threads.
 * The outgoing queue of a WebSocket is bounded, and a client that does not read is disconnected. May depend on
 * {@code network.transport}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.network.http;
