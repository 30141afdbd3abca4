package io.quorate.network.http;

import java.util.Optional;

/** Serves the WebSockets of one path. No method may block. */
public interface SocketService {
    /** The WebSocket subprotocol that is offered to clients; empty for none. */
    default Optional<String> protocol() {
        return Optional.empty();
    }

    /**
     * Why the client may no longer use its connection, which is then closed with status 1008; empty while it may. It is
     * asked on any thread: before each message in either direction, and regularly while there is none.
     */
    default Optional<String> denial() {
        return Optional.empty();
    }

    /** Called for each new connection. The returned listener gets the connection's events, one at a time. */
    Listener opened(SocketPeer peer);

    /** Gets the events of one connection. */
    interface Listener {
        /** A complete message arrived. Reading pauses while too many are unprocessed: see {@link SocketPeer#done}. */
        void received(byte[] message);

        /** The outgoing queue is short again. */
        void drained();

        /** The connection is closed. */
        void closed();
    }
}
