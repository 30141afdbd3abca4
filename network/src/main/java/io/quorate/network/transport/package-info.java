/**
 * What peer and HTTP connections share: the choice of Netty transport, the end of TLS, and the address ranges that
 * limits count by. Depends on nothing but Netty.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.network.transport;
