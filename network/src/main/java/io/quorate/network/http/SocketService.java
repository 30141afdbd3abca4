package io.quorate.network.http;

import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import java.util.Optional;

/** Serves the WebSockets of one path. No method may block. */
public interface SocketService {
    /** The WebSocket subprotocol that is offered to clients; empty for none. */
    default Optional<String> protocol() {
        return Optional.empty();
    }

    /**
     * The status that closes the connection if the client may no longer use it; empty while it may. The method is
     * asked on any thread: before each message in either direction, and regularly while there is none.
     */
    default Optional<WebSocketCloseStatus> denial() {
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
