/**
 * Peer discovery and reputation: signed records of their addresses, which peers exchange, and faults, which lead to
 * bans. Both are stored on disk. May depend on {@code p2p.identity} and {@code network.transport}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.network.p2p.discovery;
