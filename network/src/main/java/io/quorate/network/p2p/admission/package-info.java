/**
 * Decides which peers may connect, and whose they are (network.md, Admission). Pure: immutable values, without sockets,
 * clock or state of the chain.
 *
 * <p>May depend on {@code protocol}'s types and codec, on {@code crypto} and on {@code p2p.identity}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.network.p2p.admission;
