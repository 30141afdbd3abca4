package io.quorate.protocol.sending;

/**
 * What a transport does next with a socket that can take more bytes.
 *
 * @param <M> an encoded message
 */
public sealed interface SendStep<M> {
    /** The length of each chunk of a message but the last. */
    int CHUNK_BYTES = 32 * 1024;

    /** Writes these bytes of a message as one frame. A message of the class of votes is never divided. */
    record Write<M>(M message, int offset, int length, boolean isLast) implements SendStep<M> {}

    /** Asks again after this time, or earlier if a message is added or the socket is woken. */
    record Wait<M>(long nanos) implements SendStep<M> {}

    /** Asks again when a message is added. */
    record Idle<M>() implements SendStep<M> {}
}
