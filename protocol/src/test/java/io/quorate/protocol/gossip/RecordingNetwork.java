package io.quorate.protocol.gossip;

import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.util.ArrayList;
import java.util.List;

/** A network that records the messages sent and the peers penalized. */
public final class RecordingNetwork implements Network {

    public final List<Sent> sent = new ArrayList<>();

    public final List<PeerId> penalized = new ArrayList<>();

    public record Sent(PeerId to, Message message) {}

    List<Message> messages() {
        return sent.stream().map(Sent::message).toList();
    }

    @Override
    public void send(PeerId peer, Message message) {
        sent.add(new Sent(peer, message));
    }

    @Override
    public void broadcast(Message message) {
        throw new IllegalStateException("no broadcast is expected here");
    }

    @Override
    public void penalize(PeerId peer, PeerFault peerFault, String reason) {
        penalized.add(peer);
    }
}
