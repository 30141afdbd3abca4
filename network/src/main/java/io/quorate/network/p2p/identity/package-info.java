/**
 * A peer's identity: its key, its certificate for TLS, its address, and the hello that names its chain and its
 * validator. TLS proves a peer's id; nothing that the peer says does. May depend on {@code network.transport},
 * {@code crypto} and {@code protocol}'s types and codec.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.network.p2p.identity;
