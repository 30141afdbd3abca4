/**
 * The frames of a connection, and the messages in them. A frame is checked against the limit of its kind before memory
 * is allocated, and partly received messages of all peers together have a limit. May depend on {@code p2p.identity} and
 * {@code p2p.discovery}, and on {@code protocol}'s codec.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.network.p2p.connection;
