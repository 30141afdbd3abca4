package io.quorate.protocol.sending;

import io.quorate.protocol.types.Message;

/**
 * Turns messages into what a transport writes. Thread-safe.
 *
 * @param <M> an encoded message
 */
public interface MessageEncoding<M> {
    M encode(Message message);

    /** Returns the length of an encoded message, in bytes. */
    int length(M encoded);
}
