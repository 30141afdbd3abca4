package io.quorate.network.p2p;

import io.quorate.api.net.HostResolver;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.transport.Clocks;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/** A network with a fixed key on a free loopback port. It records the events that its listener receives. */
public final class TestPeer implements AutoCloseable {
    public static final ChainId CHAIN = new ChainId(Sha256.hash(new byte[] {1}));
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** An event that the listener received. */
    public sealed interface Event {
        record Connected(PeerId peer, PeerInfo info) implements Event {}

        record Disconnected(PeerId peer) implements Event {}

        record Received(PeerId peer, Message message) implements Event {}

        record Refused(FailedConnection connection) implements Event {
            public String reason() {
                return connection.reason();
            }
        }

        record Banned(PeerId peer, PeerFault peerFault) implements Event {}
    }

    private final List<Event> events = new ArrayList<>();
    private final PeerNetwork network;
    private final List<FaultReport> faults = new CopyOnWriteArrayList<>();

    private TestPeer(Identity identity, NetworkConfig config, MessageCodec codec) throws IOException {
        this(identity, config, codec, HostResolver.SYSTEM);
    }

    TestPeer(Identity identity, NetworkConfig config, MessageCodec codec, HostResolver resolver) throws IOException {
        network = new PeerNetwork(identity, config, codec, new LimitTree(Clocks.system()), resolver);
        network.start(new Recorder());
    }

    public static NodeKey key(int number) {
        return NodeKey.of(Sha256.hash(new byte[] {(byte) number}).toBytes());
    }

    public static Identity identity(int number) {
        return identity(number, CHAIN);
    }

    private static Identity identity(int number, ChainId chain) {
        return new Identity(key(number), chain, SignatureSchemes.ed25519(), Optional.empty());
    }

    /** The identity of a node that runs a validator. */
    static Identity identity(int number, Signer validator) {
        return new Identity(key(number), CHAIN, SignatureSchemes.ed25519(), Optional.of(validator));
    }

    public static TestPeer start(Identity identity, NetworkConfig config) throws IOException {
        return new TestPeer(identity, config, MessageCodec.within(Limits.WIDEST));
    }

    public static TestPeer start(int number) throws IOException {
        return start(number, Function.identity());
    }

    public static TestPeer start(int number, Function<NetworkConfig, NetworkConfig> change) throws IOException {
        return start(number, CHAIN, change);
    }

    public static TestPeer start(int number, ChainId chain, Function<NetworkConfig, NetworkConfig> change)
            throws IOException {
        return start(identity(number, chain), change.apply(config(0)));
    }

    public static TestPeer start(int number, MessageCodec codec, Function<NetworkConfig, NetworkConfig> change)
            throws IOException {
        return new TestPeer(identity(number), change.apply(config(0)), codec);
    }

    public static NetworkConfig config(int port) {
        return NetworkConfig.listeningOn(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .withTimes(times());
    }

    /**
     * A port that was free a moment ago. It is below the range that Linux gives to outgoing connections, which could
     * take the port before the peer listens.
     */
    public static int freePort() {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(20_000, 32_768);
            try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return free.getLocalPort();
            } catch (IOException taken) {
                // try another port
            }
        }
    }

    public static Multiaddr addressOf(int number, int port) {
        return Multiaddr.parse("/ip4/127.0.0.1/tcp/" + port)
                .withPeer(key(number).peerId());
    }

    static NetworkConfig.Times timeouts(Duration handshake, Duration idle) {
        NetworkConfig.Times usual = times();
        return new NetworkConfig.Times(
                usual.connect(),
                handshake,
                idle.dividedBy(4),
                idle,
                usual.initialBackoff(),
                usual.maxBackoff(),
                usual.peerCheck(),
                usual.exchange(),
                usual.initialBan(),
                usual.maxBan());
    }

    /**
     * Short times for tests, except the interval of checks for lost peers: tests fail if a lost connection does not
     * trigger a check at once.
     */
    static NetworkConfig.Times times() {
        return new NetworkConfig.Times(
                Duration.ofSeconds(5),
                Duration.ofSeconds(10),
                Duration.ofSeconds(1),
                Duration.ofSeconds(20),
                Duration.ofMillis(20),
                Duration.ofMillis(200),
                Duration.ofHours(1),
                Duration.ofMillis(200),
                Duration.ofMinutes(10),
                Duration.ofHours(1));
    }

    public PeerNetwork network() {
        return network;
    }

    public PeerId id() {
        return network.id();
    }

    public Multiaddr address() {
        return Multiaddr.parse("/ip4/127.0.0.1/tcp/" + network.port() + "/p2p/" + id());
    }

    InetSocketAddress socket() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), network.port());
    }

    List<Event> events() {
        synchronized (events) {
            return List.copyOf(events);
        }
    }

    /** Waits for the first matching event. After the timeout it fails with a list of all events. */
    public <T extends Event> T await(Class<T> type, Predicate<T> matches) {
        return awaitNth(1, type, matches);
    }

    <T extends Event> T awaitNth(int nth, Class<T> type, Predicate<T> matches) {
        List<T> found = new ArrayList<>();
        awaitThat(() -> {
            found.clear();
            events.stream()
                    .filter(type::isInstance)
                    .map(type::cast)
                    .filter(matches)
                    .forEach(found::add);
            return found.size() >= nth;
        });
        return found.get(nth - 1);
    }

    public void awaitConnected(TestPeer other) {
        awaitThat(() -> network.peer(other.id()).isPresent());
    }

    /** Waits until the condition holds; checks it after each event. */
    public void awaitThat(java.util.function.BooleanSupplier condition) {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        synchronized (events) {
            while (!condition.getAsBoolean()) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw new AssertionError("timed out; events: " + events);
                }
                try {
                    TimeUnit.NANOSECONDS.timedWait(events, Math.min(left, 50_000_000L));
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
            }
        }
    }

    @Override
    public void close() {
        network.close();
    }

    /** The faults that this peer has reported so far. */
    public List<FaultReport> faults() {
        return List.copyOf(faults);
    }

    private final class Recorder implements PeerNetwork.Listener {
        private void add(Event event) {
            synchronized (events) {
                events.add(event);
                events.notifyAll();
            }
        }

        @Override
        public void connected(PeerId peer, PeerInfo info) {
            add(new Event.Connected(peer, info));
        }

        @Override
        public void disconnected(PeerId peer, PeerInfo info) {
            add(new Event.Disconnected(peer));
        }

        @Override
        public void received(PeerId peer, Message message, int bytes) {
            add(new Event.Received(peer, message));
        }

        @Override
        public void refused(FailedConnection connection) {
            add(new Event.Refused(connection));
        }

        @Override
        public void faulted(FaultReport report) {
            faults.add(report);
            if (report.sanction() instanceof Reputation.Sanction.Ban) {
                add(new Event.Banned(report.peer(), report.fault()));
            }
        }
    }
}
