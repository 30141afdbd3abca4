/**
 * The interfaces through which a replica uses network, timers, storage and the application. The node implements them
 * with Netty, a clock and RocksDB; the simulator with queues and a random seed. All calls come from the replica's
 * thread, unless a method says otherwise. May depend on {@code types}, {@code tree} and {@code crypto}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.port;
