package io.quorate.system.nightly.programs;

import io.quorate.crypto.signature.Signature;
import io.quorate.network.p2p.TestPeer;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.config.Chains;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.system.support.Member;
import java.io.IOException;
import java.util.List;

/** A peer of the public that sends forged votes to an open node of the chain {@code local}. */
final class RudePeer implements AutoCloseable {
    private static final int VOTES = 500;

    private final TestPeer peer;
    private final PeerId victim;
    private long sent;

    RudePeer(Member node) throws IOException {
        Multiaddr address = Multiaddr.parse(node.address());
        victim = address.peer().orElseThrow();
        peer = TestPeer.start(1, Chains.load("local").chain(), config -> config.withBootnodes(List.of(address)));
        peer.await(TestPeer.Event.Connected.class, event -> event.peer().equals(victim));
    }

    /** The node holds the votes of a coming epoch until their queue is full, and finds the forgery when that epoch begins. */
    void sendVotesOf(long epoch) {
        for (int i = 0; i < VOTES; i++) {
            VoteSubject subject = VoteSubject.nullify(Round.of(epoch, ++sent));
            Vote forged = new Vote(subject, new ValidatorIndex(0), Signature.of(new byte[64]));
            peer.network().send(victim, new Message.VoteMessage(forged));
        }
    }

    @Override
    public void close() {
        peer.close();
    }
}
