package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.TestPeer.Event;
import io.quorate.network.p2p.connection.Frame;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.connection.Priority;
import io.quorate.network.p2p.discovery.PeerRecord;
import io.quorate.network.p2p.discovery.PeersMessage;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT) // each test has its own peers, and mostly waits
@Tag("full")
class HostilePeerTest {
    private static final NetworkConfig.Limits USUAL = NetworkConfig.Limits.defaults();
    private static final Message REQUEST = new Message.BlockRequest(new BlockId(Sha256.hash(new byte[] {7})));
    private static final Message BULK = new Message.TransactionsMessage(List.of());
    private static final Duration LONG = Duration.ofSeconds(20);

    @Test
    void garbageInsteadOfTlsIsRefusedAndFreesItsSlot() throws IOException {
        try (TestPeer alice = TestPeer.start(1);
                Socket socket = connect(alice)) {
            byte[] garbage = new byte[4_096];
            new Random(1).nextBytes(garbage);
            socket.getOutputStream().write(garbage);
            alice.await(Event.Refused.class, event -> event.reason().contains("TLS failed"));
            alice.awaitThat(() -> alice.network().handshakes() == 0);
        }
    }

    @Test
    void aLongTlsHandshakeIsRefusedBeforeItsEnd() throws IOException {
        try (TestPeer alice = TestPeer.start(1);
                Socket socket = connect(alice)) {
            // The first half of a handshake record of 16,000 bytes.
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(8_000)
                            .put(new byte[] {22, 3, 3})
                            .putShort((short) 16_000)
                            .array());
            alice.await(Event.Refused.class, event -> event.reason().contains("longer than 4096 bytes"));
            alice.awaitThat(() -> alice.network().handshakes() == 0);
        }
    }

    /** Health checks of load balancers and port scanners do this. */
    @Test
    void aConnectionClosedWithoutDataIsReportedAsMute() throws IOException {
        try (TestPeer alice = TestPeer.start(1)) {
            for (int i = 1; i <= 3; i++) {
                try (Socket socket = connect(alice)) {
                    if (i == 2) {
                        socket.setSoLinger(true, 0); // a reset
                    }
                }
                Event.Refused refused = alice.awaitNth(i, Event.Refused.class, event -> true);
                assertThat(refused.connection().kind()).isEqualTo(FailedConnection.Kind.CLOSED_EARLY);
                assertThat(refused.connection().inbound()).isTrue();
            }
            try (Socket socket = connect(alice)) {
                socket.getOutputStream().write(new byte[100]);
                Event.Refused refused = alice.awaitNth(4, Event.Refused.class, event -> true);
                assertThat(refused.connection().kind()).isEqualTo(FailedConnection.Kind.OTHER);
            }
        }
    }

    @Test
    void aSilentPeerIsDisconnectedAfterTheHandshakeTimeout() throws IOException {
        try (TestPeer alice =
                        TestPeer.start(1, config -> config.withTimes(TestPeer.timeouts(Duration.ofSeconds(3), LONG)));
                Socket silent = connect(alice)) {
            alice.await(Event.Refused.class, event -> event.reason().contains("handshake timeout"));
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
            try (RawPeer mute = new RawPeer(9, alice.socket())) {
                alice.awaitNth(2, Event.Refused.class, event -> event.reason().contains("handshake timeout"));
                assertThat(mute.readToTheEnd()).contains(FrameKind.HELLO);
            }
            alice.awaitThat(() -> alice.network().handshakes() == 0);
        }
    }

    @Test
    void connectionsInTheHandshakeAreLimitedAndKeepNobodyOut() throws IOException {
        NetworkConfig.Limits few = limits(USUAL.outbound(), 3);
        List<Socket> sockets = new ArrayList<>();
        NetworkConfig.Times patient = TestPeer.timeouts(Duration.ofHours(1), LONG);
        try (TestPeer alice = TestPeer.start(1, config -> config.withLimits(few).withTimes(patient))) {
            for (int i = 0; i < 5; i++) {
                sockets.add(connect(alice));
            }
            assertThat(sockets.get(0).getInputStream().read()).isEqualTo(-1);
            assertThat(sockets.get(1).getInputStream().read()).isEqualTo(-1);
            assertThat(alice.network().handshakes()).isEqualTo(3);

            try (TestPeer bob = TestPeer.start(2, config -> config.withBootnodes(List.of(alice.address())))) {
                alice.awaitConnected(bob);
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void untrustedPeersCannotTakeTheHandshakeSlotOfAValidatorsAddress() throws IOException {
        Signer validator = SignatureSchemes.ed25519().signer(new byte[32]);
        InetAddress untrustedPeers = InetAddress.getByName("127.0.0.2");
        assumeTrue(NetworkInterface.getByName("lo") != null, "only Linux has more than one loopback address");
        NetworkConfig.Times patient = TestPeer.timeouts(Duration.ofHours(1), LONG);
        try (TestPeer alice = TestPeer.start(
                        1,
                        config -> config.withLimits(limits(USUAL.outbound(), 1)).withTimes(patient));
                TestPeer bob = TestPeer.start(TestPeer.identity(2, validator), TestPeer.config(TestPeer.freePort()));
                RawPeer sender = new RawPeer(3, alice.socket()).handshake()) {
            alice.network().validators(Set.of(validator.publicKey()));
            sender.send(
                    FrameKind.PEERS,
                    PeersMessage.of(List.of(
                                    PeerRecord.sign(TestPeer.identity(2, validator), 1, List.of(bob.address()))))
                            .encode());
            alice.awaitConnected(bob);

            try (Socket slow = connect(alice);
                    Socket first = new Socket(slow.getInetAddress(), slow.getPort(), untrustedPeers, 0);
                    Socket second = new Socket(slow.getInetAddress(), slow.getPort(), untrustedPeers, 0)) {
                // One untrusted peer replaces the other, in whichever order their threads take them.
                alice.awaitThat(() -> isClosed(first) || isClosed(second));
                assertThat(isClosed(slow)).isFalse();
                alice.awaitThat(() -> alice.network().handshakes() == 2);
            }
        }
    }

    private static boolean isClosed(Socket socket) {
        try {
            socket.setSoTimeout(1);
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    @Test
    void aSilentPeerIsDisconnectedAfterTheIdleTimeout() throws IOException {
        try (TestPeer alice =
                        TestPeer.start(1, config -> config.withTimes(TestPeer.timeouts(LONG, Duration.ofMillis(400))));
                RawPeer mute = new RawPeer(9, alice.socket()).handshake()) {
            alice.await(Event.Connected.class, event -> event.peer().equals(mute.id()));
            alice.await(Event.Disconnected.class, event -> event.peer().equals(mute.id()));
        }
    }

    /** Frames that cost the sender almost nothing must not cost the receiver much. */
    @Test
    void aFloodOfFramesIsReadMoreSlowlyAndIsNoFault() throws IOException {
        try (TestPeer alice = TestPeer.start(1);
                RawPeer peer = new RawPeer(10, alice.socket()).handshake()) {
            LimitTree limits = alice.network().limits();
            while (limits.exceeded().findAny().isEmpty()) {
                peer.send(FrameKind.PING, new byte[0]);
                peer.send(FrameKind.PEERS, new byte[0]);
            }

            assertThat(limits.exceeded())
                    .extracting(LimitTree.Exceeded::resource)
                    .isSubsetOf(Resource.PEER_FRAMES, Resource.PEER_READ_TIME);
            assertThat(alice.faults()).isEmpty();
            assertThat(alice.network().peers()).hasSize(1);
        }
    }

    /** Each connection is read once after each pause, so many of them would multiply the share. */
    @Test
    void senderThatThrottlingCannotContainIsDisconnectedWithoutAFault() throws IOException {
        try (TestPeer alice = TestPeer.start(1);
                RawPeer peer = new RawPeer(10, alice.socket()).handshake()) {
            PeerId id = alice.await(Event.Connected.class, any -> true).peer();
            ResourceScope scope = alice.network().scope(id);
            Rate frames = alice.network().limits().rate(Resource.PEER_FRAMES);

            alice.awaitThat(() -> {
                // This is what one read of each of the sender's other connections can cost.
                frames.charge(scope, 28 * 13_000);

                return alice.network().peers().isEmpty() || !sendsPing(peer);
            });

            alice.await(Event.Disconnected.class, any -> true);
            assertThat(alice.faults()).isEmpty();
        }
    }

    private static boolean sendsPing(RawPeer peer) {
        try {
            peer.send(FrameKind.PING, new byte[0]);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    /**
     * After a plain close, the kernel would keep all that the peer has not read, for minutes and outside every limit.
     */
    @Test
    void theConnectionOfAnUntrustedPeerEndsWithAReset() throws IOException {
        try (TestPeer alice = TestPeer.start(1);
                RawPeer untrusted = new RawPeer(9, alice.socket()).handshake()) {
            untrusted.send(
                    FrameKind.REFUSE,
                    ConnectionRefusal.of(ConnectionRefusal.Cause.OTHER).encode());

            assertThat(untrusted.isReset()).isTrue();
        }
    }

    /**
     * Once, thirty peer keys behind one address took every outbound slot, and a returning validator was not dialled.
     */
    @Test
    void aValidatorIsDialledAlthoughManyUntrustedPeersAreKnown() throws IOException {
        NetworkConfig.Limits few = limits(3, USUAL.handshakes());
        Signer validator = SignatureSchemes.ed25519().signer(new byte[32]);
        int port = TestPeer.freePort();
        List<TestPeer> untrustedPeers = new ArrayList<>();
        List<PeerRecord> records = new ArrayList<>();
        records.add(PeerRecord.sign(TestPeer.identity(2, validator), 1, List.of(TestPeer.addressOf(2, port))));
        try (TestPeer alice = TestPeer.start(1, config -> config.withLimits(few));
                RawPeer sender = new RawPeer(3, alice.socket()).handshake()) {
            alice.network().validators(Set.of(validator.publicKey()));
            for (int i = 0; i < 30; i++) {
                if (i < 6) {
                    untrustedPeers.add(TestPeer.start(10 + i));
                }
                records.add(PeerRecord.sign(
                        TestPeer.identity(10 + i),
                        Long.MAX_VALUE,
                        List.of(untrustedPeers.get(i % 6).address())));
            }
            sender.send(FrameKind.PEERS, PeersMessage.of(records).encode());
            alice.awaitThat(() -> dialled(alice) == 1);

            try (TestPeer bob = TestPeer.start(TestPeer.identity(2, validator), TestPeer.config(port))) {
                // Bob knows no peers, so alice must dial him.
                alice.awaitConnected(bob);
            }
            assertThat(dialled(alice))
                    .as("untrusted peers of one address range")
                    .isEqualTo(1);
        } finally {
            untrustedPeers.forEach(TestPeer::close);
        }
    }

    @Test
    void aThirdNodeWithOneConsensusKeyIsRefused() throws IOException {
        Signer validator = SignatureSchemes.ed25519().signer(new byte[32]);
        try (TestPeer alice = TestPeer.start(1);
                TestPeer first = TestPeer.start(
                        TestPeer.identity(2, validator), TestPeer.config(0).withBootnodes(List.of(alice.address())));
                TestPeer second = TestPeer.start(
                        TestPeer.identity(3, validator), TestPeer.config(0).withBootnodes(List.of(alice.address())))) {
            alice.network().validators(Set.of(validator.publicKey()));
            alice.awaitConnected(first);
            alice.awaitConnected(second);
            assertThat(alice.network().validator(second.id())).contains(validator.publicKey());

            try (TestPeer third = TestPeer.start(
                    TestPeer.identity(4, validator), TestPeer.config(0).withBootnodes(List.of(alice.address())))) {
                third.await(
                        Event.Refused.class,
                        refused -> refused.reason().contains("too many nodes with this consensus key"));
                assertThat(alice.network().peers()).hasSize(2);
            }
        }
    }

    private static NetworkConfig.Limits limits(int outbound, int handshakes) {
        return new NetworkConfig.Limits(USUAL.inbound(), outbound, handshakes, USUAL.eventLoops());
    }

    private static long dialled(TestPeer peer) {
        return peer.network().peers().stream()
                .filter(info -> !info.inbound() && info.validator().isEmpty())
                .count();
    }

    @Test
    void otherFramesAreRejectedBeforeTheHandshakeIsComplete() throws IOException {
        try (TestPeer alice = TestPeer.start(1);
                RawPeer eager = new RawPeer(9, alice.socket())) {
            eager.send(FrameKind.PEERS, new byte[10]);
            alice.await(Event.Refused.class, event -> event.reason().contains("before the handshake was complete"));
            eager.readToTheEnd();
        }
    }

    @Test
    void anInvalidFrameIsRejectedByItsHeader() throws IOException {
        try (TestPeer alice = TestPeer.start(1)) {
            byte vote = (byte) MessageKind.VOTE.firstByte();
            List<byte[]> prefixes = List.of(
                    header(Integer.MAX_VALUE, FrameKind.MESSAGE, vote),
                    header(-1, FrameKind.MESSAGE, vote),
                    header(Limits.WIDEST.bytes(MessageKind.VOTE) + 2, FrameKind.MESSAGE, vote),
                    header(Integer.MAX_VALUE, FrameKind.PEERS, vote),
                    header(2, FrameKind.PING, vote),
                    header(0, FrameKind.PING, vote),
                    ByteBuffer.allocate(5)
                            .putInt(1)
                            .put((byte) FrameKind.MESSAGE.code())
                            .array(),
                    header(50, FrameKind.MESSAGE, (byte) MessageKind.BLOCK_RESPONSE.firstByte()),
                    header(50, FrameKind.MESSAGE, (byte) 0xff),
                    ByteBuffer.allocate(6).putInt(2).put((byte) 99).array());
            for (int i = 0; i < prefixes.size(); i++) {
                PeerId id = TestPeer.key(10 + i).peerId();
                for (int times = 0; times < 2; times++) {
                    try (RawPeer peer = new RawPeer(10 + i, alice.socket()).handshake()) {
                        peer.send(prefixes.get(i));
                        peer.readToTheEnd();
                    }
                }
                alice.await(
                        Event.Banned.class,
                        event -> event.peer().equals(id) && event.peerFault() == PeerFault.MALFORMED);
            }
            assertThat(alice.events()).noneMatch(Event.Received.class::isInstance);
        }
    }

    @Test
    void invalidChunksDisconnectThePeer() throws IOException {
        byte deliver = (byte) MessageKind.BLOCK_RESPONSE.firstByte();
        byte propose = (byte) MessageKind.PROPOSAL.firstByte();
        try (TestPeer alice = TestPeer.start(1)) {
            List<List<byte[]>> cases = List.of(
                    List.of(begin(Priority.BULK, Integer.MAX_VALUE, deliver)), // over the kind's limit
                    List.of(begin(Priority.BULK, 100, propose)), // in the wrong lane
                    List.of(begin(Priority.VOTES, 100, deliver)), // in the lane of votes
                    List.of(
                            begin(Priority.BULK, 100_000, deliver),
                            begin(Priority.BULK, 100_000, deliver)), // a second message before the first is complete
                    List.of(begin(Priority.BULK, 0, deliver)), // longer than announced
                    List.of(begin(Priority.BULK, 3, deliver)), // complete, but malformed
                    List.of(Arrays.copyOf(begin(Priority.BULK, 100, deliver), 6)), // not a full chunk
                    List.of(new byte[] {(byte) Priority.BULK.code()}),
                    List.of(new byte[0]));
            for (int i = 0; i < cases.size(); i++) {
                try (RawPeer peer = new RawPeer(10 + i, alice.socket()).handshake()) {
                    for (byte[] chunk : cases.get(i)) {
                        peer.send(FrameKind.BEGIN, chunk);
                    }
                    peer.readToTheEnd();
                    alice.await(Event.Disconnected.class, event -> event.peer().equals(peer.id()));
                }
            }
        }
    }

    @Test
    void malformedMessagesLeadToABan() throws IOException {
        try (TestPeer alice = TestPeer.start(1)) {
            byte[] malformed = new byte[40];
            Arrays.fill(malformed, (byte) 0xff);
            malformed[0] = (byte) MessageKind.VOTE.firstByte();
            for (int times = 0; times < 2; times++) {
                try (RawPeer peer = new RawPeer(9, alice.socket()).handshake()) {
                    peer.send(FrameKind.MESSAGE, malformed);
                    peer.readToTheEnd();
                }
            }
            alice.await(
                    Event.Banned.class,
                    event -> event.peer().equals(TestPeer.key(9).peerId()));
            try (TestPeer again = TestPeer.start(9, config -> config.withBootnodes(List.of(alice.address())))) {
                again.await(Event.Refused.class, event -> event.reason().contains("refused by the peer: banned for"));
            }
        }
    }

    @Test
    void aPeerThatDoesNotReadIsDisconnectedAtTheQueueLimit() throws IOException {
        int limit = 33 << 20;
        try (TestPeer alice = TestPeer.start(1);
                RawPeer deaf = new RawPeer(9, alice.socket()).handshake()) {
            alice.await(Event.Connected.class, event -> true);
            long sent = 0;
            while (alice.network().peer(deaf.id()).isPresent()) {
                alice.network().broadcast(REQUEST);
                assertThat(++sent).as("votes to a deaf peer").isLessThan(10_000_000);
                assertThat(alice.network()
                                .peer(deaf.id())
                                .map(PeerInfo::queuedBytes)
                                .orElse(0L))
                        .isLessThanOrEqualTo(limit);
            }
            alice.await(Event.Disconnected.class, event -> event.peer().equals(deaf.id()));
        }
    }

    /** The frame with the reason would wait for ever, because the peer does not read. */
    @Test
    void aBannedPeerThatDoesNotReadIsDisconnected() throws IOException {
        NetworkConfig.Times patient = TestPeer.timeouts(LONG, Duration.ofHours(1));
        try (TestPeer alice = TestPeer.start(1, config -> config.withTimes(patient));
                RawPeer deaf = new RawPeer(9, alice.socket()).handshake()) {
            alice.await(Event.Connected.class, event -> true);
            while (alice.network().peer(deaf.id()).orElseThrow().queuedBytes() == 0) {
                alice.network().broadcast(REQUEST);
            }

            assertThat(alice.network().ban(new BanTarget.Peer(deaf.id()), Duration.ofMinutes(1)))
                    .isPresent();

            alice.await(Event.Disconnected.class, event -> event.peer().equals(deaf.id()));
        }
    }

    @Test
    void gossipForAPeerThatDoesNotReadIsDroppedAndVotesAreNot() throws IOException {
        try (TestPeer alice = TestPeer.start(1, new LargeTransactions(), config -> config);
                RawPeer deaf = new RawPeer(9, alice.socket()).handshake()) {
            alice.await(Event.Connected.class, event -> true);
            for (int i = 0; i < 10_000; i++) {
                alice.network().broadcast(BULK);
            }
            alice.network().send(deaf.id(), REQUEST);
            PeerInfo info = alice.network().peer(deaf.id()).orElseThrow();
            assertThat(info.dropped()).isPositive();
            assertThat(info.queuedBytes()).as("one message of gossip").isLessThan(1 << 20);
            while (deaf.read() != FrameKind.MESSAGE) {
                // chunks and peer records come before it
            }
        }
    }

    private static Socket connect(TestPeer to) throws IOException {
        Socket socket = new Socket(to.socket().getAddress(), to.socket().getPort());
        socket.setSoTimeout(30_000);
        return socket;
    }

    private static byte[] header(int length, FrameKind kind, byte first) {
        return ByteBuffer.allocate(6)
                .putInt(length)
                .put((byte) kind.code())
                .put(first)
                .array();
    }

    private static byte[] begin(Priority priority, int total, byte first) {
        int content = Math.max(1, Math.min(total, Frame.CHUNK_BYTES));
        return ByteBuffer.allocate(1 + Integer.BYTES + content)
                .put((byte) priority.code())
                .putInt(total)
                .put(first)
                .array();
    }

    /** Encodes {@link #BULK} as 100 kB. */
    private static final class LargeTransactions implements MessageCodec {
        private final MessageCodec real = MessageCodec.within(Limits.WIDEST);

        @Override
        public byte[] encode(Message message) {
            byte[] bytes = real.encode(message);
            return message.equals(BULK) ? Arrays.copyOf(bytes, 100_000) : bytes;
        }

        @Override
        public Message decode(byte[] bytes) {
            return real.decode(bytes);
        }

        @Override
        public int maxBytes(MessageKind kind) {
            return real.maxBytes(kind);
        }
    }

    /** An honest peer does this if two nodes dial each other, or if an untrusted peer takes the last slot meanwhile. */
    @Test
    void framesThatAPeerSentBeforeItLearnedOfItsRefusalAreNoFault() throws IOException {
        try (TestPeer full =
                TestPeer.start(71, config -> config.withReserved(List.of(TestPeer.addressOf(73, 1)), true))) {
            byte[] hello = Hello.of(TestPeer.identity(72), 1, 1, "raw", "raw").encode();
            ByteBuffer frames = ByteBuffer.allocate(3 * Frame.HEADER_BYTES + hello.length);
            frames.putInt(1 + hello.length).put((byte) FrameKind.HELLO.code()).put(hello);
            frames.putInt(1).put((byte) FrameKind.ACCEPT.code());
            frames.putInt(1).put((byte) FrameKind.PING.code());

            for (int i = 0; i < 4; i++) {
                try (RawPeer late = new RawPeer(72, full.socket())) {
                    assertThat(late.read()).as("it is not banned").isEqualTo(FrameKind.HELLO);
                    late.send(frames.array());
                    late.readToTheEnd();
                }
            }

            assertThat(full.faults()).isEmpty();
        }
    }

    /** TLS takes no bytes after that, so all that the peer sends from then on would pile up in front of it. */
    @Test
    void aPeerThatEndsTlsButNotTcpIsDisconnectedAtOnce() throws IOException {
        Duration never = Duration.ofHours(1);
        try (TestPeer alice = TestPeer.start(1, config -> config.withTimes(TestPeer.timeouts(never, never)));
                RawPeer beforeHello = new RawPeer(8, alice.socket());
                RawPeer afterHello = new RawPeer(9, alice.socket()).handshake()) {
            alice.await(Event.Connected.class, event -> true);
            beforeHello.closeNotify();
            afterHello.closeNotify();

            alice.await(Event.Disconnected.class, event -> true);
            alice.awaitThat(() -> alice.network().handshakes() == 0);
        }
    }

    /** Builds before the Protobuf handshake numbered their versions from 1, too. */
    @Test
    void aPeerOfAnotherProtocolIsRefusedWithOneLineAndNoPenalty() throws IOException {
        String rest = TestPeer.CHAIN.hash().toHex() + "0000000000000001" + "767d" + "0171" + "016e" + "00000000";
        List<String> hellos = List.of("00000001" + rest, "00000005" + rest, "0801" + "ff");
        try (TestPeer alice = TestPeer.start(1)) {
            for (int i = 0; i < hellos.size(); i++) {
                try (RawPeer other = new RawPeer(9, alice.socket())) {
                    other.send(FrameKind.HELLO, HexFormat.of().parseHex(hellos.get(i)));
                    assertThat(other.readToTheEnd()).contains(FrameKind.REFUSE);
                }
                assertThat(alice.awaitNth(i + 1, Event.Refused.class, event -> true)
                                .reason())
                        .isEqualTo("incompatible protocol versions. The peer uses "
                                + (i < 2 ? "an unknown handshake format" : "version 1")
                                + ", this node version 3: run the same release of quorate on both");
            }
            assertThat(alice.faults()).isEmpty();
        }
    }

    @Test
    void aPeerOfAReleaseThatIsTooOldIsRefusedWithTheWayToUpgrade() throws Exception {
        Identity old = new Identity(TestPeer.key(9), TestPeer.CHAIN, SignatureSchemes.ed25519(), Optional.empty());
        List<String[]> offers = List.of(new String[0], new String[] {"quorate/3.1"});
        try (TestPeer alice = TestPeer.start(1)) {
            for (int i = 0; i < offers.size(); i++) {
                try (RawPeer other = new RawPeer(9, alice.socket(), offers.get(i))) {
                    other.send(
                            FrameKind.HELLO,
                            Hello.of(old, 1, 1, "quorate/0.5.0", "old").encode());
                    assertThat(other.readToTheEnd()).contains(FrameKind.REFUSE);
                }
                assertThat(alice.awaitNth(i + 1, Event.Refused.class, event -> true)
                                .reason())
                        .contains("The peer runs quorate/0.5.0", "upgrade all nodes to 0.6.0");
            }
            assertThat(alice.faults()).isEmpty();
        }
    }
}
