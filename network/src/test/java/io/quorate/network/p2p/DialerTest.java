package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.netty.channel.DefaultEventLoop;
import io.quorate.network.p2p.discovery.OwnRecord;
import io.quorate.network.p2p.discovery.PeerBook;
import io.quorate.network.p2p.discovery.PeerExchange;
import io.quorate.network.p2p.discovery.PeerRecord;
import io.quorate.network.p2p.discovery.PeersMessage;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.types.PeerId;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DialerTest {
    @Test
    void repeatedWakeUpsScheduleOneTick() {
        DefaultEventLoop loop = new DefaultEventLoop();
        CountDownLatch busy = new CountDownLatch(1);
        try {
            NetworkConfig config = TestPeer.config(0);
            NodeKey own = TestPeer.key(1);
            Dialer dialer = new Dialer(
                    loop,
                    config,
                    own.peerId(),
                    new PeerTable(own.peerId(), config, TestEnvironment.reputation(config)),
                    new PeerBook(TestPeer.identity(1), new Random(1)),
                    new Random(1),
                    (peer, address, announced, ending) -> {});
            loop.execute(() -> {
                try {
                    busy.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });

            for (int i = 0; i < 1_000; i++) {
                dialer.wake(); // every new peer record does this
            }

            assertThat(loop.pendingTasks()).isLessThanOrEqualTo(2);
        } finally {
            busy.countDown();
            var _ = loop.shutdownGracefully();
        }
    }

    /** The lookup of a host name runs on a thread of its own, which may outlast the network. */
    @Test
    void aDialMayEndAfterTheNetworkHasClosed() {
        DefaultEventLoop loop = new DefaultEventLoop();
        CompletableFuture<Handshake.Callback> dialled = new CompletableFuture<>();
        try {
            NetworkConfig config = TestPeer.config(0);
            PeerId own = TestPeer.key(1).peerId();
            new Dialer(
                            loop,
                            config,
                            own,
                            new PeerTable(own, config, TestEnvironment.reputation(config)),
                            new PeerBook(TestPeer.identity(1), new Random(1)),
                            new Random(1),
                            (peer, address, announced, ending) -> dialled.complete(ending))
                    .add(Multiaddr.parse("/dns4/host.example/tcp/30333/p2p/"
                            + TestPeer.key(2).peerId().text()))
                    .join();
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
        }

        assertThat(dialled).isCompleted();
        assertThatNoException().isThrownBy(() -> dialled.join().ended(Handshake.Outcome.FAILED));
    }

    @Test
    void forgedPeerRecordsDoNotSpeedUpDialing() {
        DefaultEventLoop loop = new DefaultEventLoop();
        try {
            Duration hour = Duration.ofHours(1);
            NetworkConfig config = TestPeer.config(0)
                    .withTimes(new NetworkConfig.Times(
                            hour, hour, hour.dividedBy(4), hour, hour, hour, hour, hour, hour, hour));
            Identity own = TestPeer.identity(1);
            PeerId id = own.nodeKey().peerId();
            AtomicInteger shuffled = new AtomicInteger();
            PeerBook book = new PeerBook(own, new Random(1) {
                private static final long serialVersionUID = 1L;

                @Override
                protected int next(int bits) {
                    shuffled.incrementAndGet();
                    return super.next(bits);
                }
            });
            AtomicInteger dials = new AtomicInteger();
            Dialer dialer = new Dialer(
                    loop,
                    config,
                    id,
                    new PeerTable(id, config, TestEnvironment.reputation(config)),
                    book,
                    new Random(1),
                    (peer, address, announced, ending) -> dials.incrementAndGet());
            PeerExchange exchange = new PeerExchange(
                    new OwnRecord(own, config.listen(), List.of(), true),
                    book,
                    TestEnvironment.recordChecks(),
                    dialer::wake,
                    () -> {});
            PeerExchange.Sender untrusted = new PeerExchange.Sender(
                    TestPeer.key(2).peerId(), InetAddress.getLoopbackAddress(), Origin.UNKNOWN.publicScope());

            dialer.wake(); // finds nobody to dial
            loop.submit(() -> {}).syncUninterruptibly();

            for (int i = 10; i < 50; i++) {
                PeerRecord record = PeerRecord.sign(TestPeer.identity(i), 1, List.of(TestPeer.addressOf(i, i)));
                exchange.receive(untrusted, PeersMessage.of(List.of(record)).encode());
                loop.submit(() -> {}).syncUninterruptibly();
            }

            assertThat(book.size()).isEqualTo(40);
            assertThat(dials).hasValue(0);
            assertThat(shuffled).as("the book was not read again").hasValue(0);
        } finally {
            var _ = loop.shutdownGracefully();
        }
    }

    @Test
    void oneHostNameOfUntrustedPeersIsLookedUpInARound() {
        DefaultEventLoop loop = new DefaultEventLoop();
        try {
            Duration hour = Duration.ofHours(1);
            NetworkConfig config = TestPeer.config(0)
                    .withTimes(new NetworkConfig.Times(
                            hour, hour, hour.dividedBy(4), hour, hour, hour, hour, hour, hour, hour));
            Identity own = TestPeer.identity(1);
            PeerId id = own.nodeKey().peerId();
            PeerBook book = new PeerBook(own, new Random(1));
            PeerExchange exchange = new PeerExchange(
                    new OwnRecord(own, config.listen(), List.of(), true),
                    book,
                    TestEnvironment.recordChecks(),
                    () -> {},
                    () -> {});
            for (int i = 10; i < 20; i++) {
                Multiaddr name = Multiaddr.parse("/dns4/host" + i + ".example/tcp/30333");
                exchange.receive(
                        new PeerExchange.Sender(
                                TestPeer.key(2).peerId(),
                                InetAddress.getLoopbackAddress(),
                                Origin.UNKNOWN.publicScope()),
                        PeersMessage.of(List.of(PeerRecord.sign(TestPeer.identity(i), 1, List.of(name))))
                                .encode());
            }
            AtomicInteger dials = new AtomicInteger();

            new Dialer(
                            loop,
                            config,
                            id,
                            new PeerTable(id, config, TestEnvironment.reputation(config)),
                            book,
                            new Random(1),
                            (peer, address, announced, ending) -> dials.incrementAndGet())
                    .wake();
            loop.submit(() -> {}).syncUninterruptibly();

            assertThat(book.size()).isEqualTo(10);
            assertThat(dials).hasValue(1);
        } finally {
            var _ = loop.shutdownGracefully();
        }
    }

    @Test
    void aValidatorThatIsDownIsDialledOftenEnoughToBeFoundWhileItListens() {
        NetworkConfig.Times times =
                NetworkConfig.listeningOn(TestPeer.config(0).listen()).times();

        assertThat(Dialer.backOff(times, 1_000, true)).isLessThan(Duration.ofSeconds(4));
        assertThat(Dialer.backOff(times, 1_000, false)).isEqualTo(Duration.ofSeconds(30));
    }
}
