package io.quorate.network.p2p;

import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.connection.PartialMessages;
import io.quorate.network.p2p.connection.Traffic;
import io.quorate.network.p2p.discovery.OwnRecord;
import io.quorate.network.p2p.discovery.PeerBook;
import io.quorate.network.p2p.discovery.PeerExchange;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.transport.Clocks;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.sending.SendScheduler;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Random;

/** Creates the shared environment of connections, for a node without sockets. */
final class TestEnvironment {
    private TestEnvironment() {}

    static Rate recordChecks() {
        return new Rate(Resource.PEER_RECORDS.limit(), Clocks.system());
    }

    static Reputation reputation(NetworkConfig config) {
        return new Reputation(
                System::currentTimeMillis,
                config.times().initialBan(),
                config.times().maxBan());
    }

    static Environment of(NetworkConfig config, PeerTable peerTable) {
        Identity own = TestPeer.identity(1);
        PeerBook book = new PeerBook(own, new Random(1));
        InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        return new Environment(
                own,
                1,
                1,
                config,
                MessageCodec.within(Limits.WIDEST),
                new IgnoringListener(),
                new Traffic(),
                peerTable,
                reputation(config),
                new PeerExchange(
                        new OwnRecord(own, listen, List.of(), config.reservedOnly()),
                        book,
                        recordChecks(),
                        () -> {},
                        () -> {}),
                new LimitTree(Clocks.system()),
                new SendScheduler<>(
                        new LimitTree(Clocks.system()), new WireEncoding(MessageCodec.within(Limits.WIDEST))),
                new PartialMessages(new Capacity(Resource.PARTIAL_MESSAGES.limit()), System::nanoTime),
                new DecoderPool(MessageCodec.within(Limits.WIDEST), new LimitTree(Clocks.system()), 1),
                (peer, peerFault, reason) -> {},
                () -> {});
    }

    private static final class IgnoringListener implements PeerNetwork.Listener {
        @Override
        public void connected(PeerId peer, PeerInfo info) {}

        @Override
        public void disconnected(PeerId peer, PeerInfo info) {}

        @Override
        public void received(PeerId peer, Message message, int bytes) {}

        @Override
        public void refused(FailedConnection connection) {}

        @Override
        public void faulted(FaultReport report) {}
    }
}
