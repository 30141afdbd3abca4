package io.quorate.network.http;

/** The client at the other end of a WebSocket. Thread-safe; no call blocks. */
public interface SocketPeer {
    /**
     * Queues a text message. Returns false if the connection is closed. A message that would exceed the queue's limit
     * closes the connection, since the client does not read.
     */
    boolean send(byte[] text);

    /** Bytes queued and not yet sent, including the overhead of each message. */
    long queued();

    /**
     * Reports that a received message is processed, which lets the next one be read. Must be called once for each
     * message.
     *
     * @param bytes length of the message
     */
    void done(int bytes);

    /** Closes with a status code of RFC 6455 and a human-readable reason, cut to 120 characters. */
    void close(int status, String reason);
}
