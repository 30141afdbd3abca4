/**
 * Peer discovery and reputation: signed records of their addresses, which peers exchange, and faults, which lead to bans. Both
 * are stored on disk. May depend on {@code p2p.identity} and {@code node.transport}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.p2p.discovery;
