package io.quorate.protocol.port;

/**
 * The disk failed or holds corrupt data. Fatal if it leaves a step of the replica: nothing may be sent afterwards. A
 * failed read of history fails only its request (see {@link BlockStore}). The message tells the operator what to do.
 */
public final class StorageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** With a message for the operator. */
    public StorageException(String message) {
        super(message);
    }

    /** With a message for the operator, and the cause. */
    public StorageException(String message, Throwable cause) {
        super(message, cause);
    }
}
