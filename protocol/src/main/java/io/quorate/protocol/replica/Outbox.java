package io.quorate.protocol.replica;

import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.util.ArrayList;
import java.util.List;

/** Buffers the messages of a step until its changes are durable, so that nothing is sent before it is persisted. */
final class Outbox implements Network {
    private final Network network;
    private final List<Runnable> held = new ArrayList<>();

    Outbox(Network network) {
        this.network = network;
    }

    @Override
    public void send(PeerId peer, Message message) {
        held.add(() -> network.send(peer, message));
    }

    @Override
    public void broadcast(Message message) {
        held.add(() -> network.broadcast(message));
    }

    @Override
    public void penalize(PeerId peer, PeerFault peerFault, String reason) {
        held.add(() -> network.penalize(peer, peerFault, reason));
    }

    /** Runs an action after the step's changes are durable. */
    void afterSync(Runnable action) {
        held.add(action);
    }

    /** Sends all messages and runs all actions, in order. Called when the step's changes are durable. */
    void release() {
        List<Runnable> now = List.copyOf(held);
        held.clear();
        now.forEach(Runnable::run);
    }
}
