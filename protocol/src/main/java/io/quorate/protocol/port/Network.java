package io.quorate.protocol.port;

import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;

/** Sends messages to peers. Never blocks: if a peer's queue is full, the transport drops messages by priority. */
public interface Network {
    /** Discards all messages, for a replica without peers. */
    Network NONE = new Network() {
        @Override
        public void send(PeerId peer, Message message) {}

        @Override
        public void broadcast(Message message) {}

        @Override
        public void penalize(PeerId peer, PeerFault peerFault, String reason) {}
    };

    /** Sends to one peer; does nothing if it is disconnected. */
    void send(PeerId peer, Message message);

    /**
     * Sends a request whose receiver a heuristic has chosen (consensus.md, Resolver). Progress must not depend on it,
     * which the simulator checks by losing or redirecting all such requests.
     */
    default void sendSpeculatively(PeerId peer, Message request) {
        send(peer, request);
    }

    /** Sends to every connected peer. */
    void broadcast(Message message);

    /**
     * Runs {@code sends}. The messages that it sends on this thread may wait until it ends, and then leave together.
     */
    default void batch(Runnable sends) {
        sends.run();
    }

    /** Reports a fault of a peer, which lowers its reputation. */
    void penalize(PeerId peer, PeerFault peerFault, String reason);
}
