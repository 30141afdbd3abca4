package io.quorate.network.p2p.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.LogCapture;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.network.p2p.TestClock;
import io.quorate.network.p2p.TestPeer;
import io.quorate.network.p2p.TestPeer.Event;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.p2p.wire.PeerWire;
import io.quorate.network.transport.AddressRange;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** network.md, Discovery and Defence: known peers and bans survive a restart. */
@Tag("full")
class PeerFilesTest {
    private static final PeerId BOB = TestPeer.key(2).peerId();
    private static final PeerId CHARLIE = TestPeer.key(3).peerId();

    @TempDir
    Path directory = Path.of("");

    private final TestClock clock = new TestClock();

    /** The state of one run of the node. */
    private final class Run implements AutoCloseable {
        private final PeerBook book = new PeerBook(TestPeer.identity(1), new Random(1));
        private final Reputation reputation =
                new Reputation(clock::millis, Duration.ofMinutes(1), Duration.ofHours(24));
        private final PeerFiles files = PeerFiles.open(directory, book, reputation);

        @Override
        public void close() {
            files.close();
        }
    }

    private static PeerRecord record(int number, ChainId chain, String address) {
        Identity peer = new Identity(TestPeer.key(number), chain, SignatureSchemes.ed25519(), Optional.empty());
        return PeerRecord.sign(peer, 1, List.of(Multiaddr.parse(address)));
    }

    private static PeerRecord record(int number) {
        return record(number, TestPeer.CHAIN, "/ip4/127.0.0.1/tcp/" + (30_000 + number));
    }

    @Test
    void recordsAreRestored() {
        PeerRecord named = record(4, TestPeer.CHAIN, "/dns6/node.example.org/tcp/1");
        try (Run first = new Run()) {
            assertThat(first.book.learn(record(2), AddressRange.NONE)).isTrue();
            assertThat(first.book.learn(record(3), AddressRange.NONE)).isTrue();
            assertThat(first.book.learn(named, AddressRange.NONE)).isTrue();
        }

        try (Run second = new Run()) {
            assertThat(second.book.records()).containsExactly(record(2), record(3), named);
        }
    }

    /** The first reached peers are the anchors, so their order matters. */
    @Test
    void reachedPeersAreRestoredInOrder() {
        List<PeerBook.Reached> reached = List.of(
                new PeerBook.Reached(CHARLIE, new AddressRange("[10, 1]")),
                new PeerBook.Reached(BOB, new AddressRange("[32, 1, 13, -72]")));
        try (Run first = new Run()) {
            first.book.learn(record(2), AddressRange.NONE);
            first.book.learn(record(3), AddressRange.NONE);
            reached.forEach(first.book::reached);
        }

        try (Run second = new Run()) {
            assertThat(second.book.reached()).isEqualTo(reached);
            assertThat(second.book.candidates()).containsExactly(CHARLIE, BOB);
        }
    }

    @Test
    void onlyTheOperatorsBansContinue() {
        try (Run first = new Run()) {
            first.reputation.penalize(BOB, PeerFault.INVALID_BLOCK, false);
            first.reputation.ban(new BanTarget.Peer(CHARLIE), Duration.ofHours(3));
        }
        clock.advance(Duration.ofSeconds(20));

        try (Run second = new Run()) {
            assertThat(second.reputation.banned(BOB, false)).isEmpty();
            assertThat(second.reputation.banned(CHARLIE, false))
                    .contains(Duration.ofHours(3).minusSeconds(20));
        }
    }

    @Test
    void aMembersBanIsStoredUntilItIsLifted() {
        BanTarget acme = new BanTarget.Member("acme");
        try (Run first = new Run()) {
            first.reputation.ban(acme, Duration.ofHours(3));
        }
        try (Run second = new Run()) {
            assertThat(second.reputation.unban(acme)).isTrue();
        }
        try (Run third = new Run()) {
            assertThat(third.reputation.operatorBans()).isEmpty();
        }
    }

    @Test
    void banStoredWithAWrongClockStillExpires() {
        clock.advance(Duration.ofDays(3_650));
        try (Run first = new Run()) {
            first.reputation.ban(new BanTarget.Peer(BOB), Duration.ofMinutes(1));
        }
        clock.advance(Duration.ofDays(-3_650));

        try (Run second = new Run()) {
            assertThat(second.reputation.banned(BOB, false)).contains(Duration.ofDays(30));
        }
    }

    @Test
    void unchangedFilesAreNotWritten() throws IOException {
        try (Run run = new Run()) {
            run.book.learn(record(2), AddressRange.NONE);
            run.files.save();
            Files.delete(directory.resolve("peers"));
            run.files.save();
            assertThat(directory).isEmptyDirectory();

            run.book.learn(record(3), AddressRange.NONE);
            run.files.save();
            assertThat(directory).isDirectoryContaining("glob:**peers");
        }
        assertThat(directory).isDirectoryNotContaining("glob:**bans").isDirectoryNotContaining("glob:**.new");
    }

    @Test
    void aDamagedFileIsLoggedOnceAndReplaced() throws IOException {
        try (Run first = new Run()) {
            first.book.learn(record(2), AddressRange.NONE);
            first.reputation.ban(new BanTarget.Peer(BOB), Duration.ofMinutes(1));
        }
        Path file = directory.resolve("peers");
        byte[] whole = Files.readAllBytes(file);
        for (int at : new int[] {0, 20, whole.length / 2, whole.length - 1}) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 1;
            assertDamaged(file, damaged);
        }
        for (int length : new int[] {0, 1, 40, whole.length - 1}) {
            assertDamaged(
                    file, ByteBuffer.allocate(length).put(whole, 0, length).array());
        }
    }

    private void assertDamaged(Path file, byte[] content) throws IOException {
        Files.write(file, content);
        try (LogCapture log = new LogCapture("quorate.peers")) {
            try (Run run = new Run()) {
                assertThat(run.book.size()).isZero();
                assertThat(run.reputation.banned(BOB, false))
                        .as("the bans file is not damaged")
                        .isPresent();
                run.book.learn(record(3), AddressRange.NONE);
            }
            assertThat(log.lines()).hasSize(1);
            assertThat(log.lines().get(0)).startsWith(file + " is damaged (").contains("without the known peers");
        }
        try (Run next = new Run()) {
            assertThat(next.book.records()).containsExactly(record(3));
        }
    }

    /** A file with a valid checksum but malformed content. */
    @Test
    void malformedContentCountsAsDamage() throws IOException {
        new ChecksummedFile(directory.resolve("bans"), "bans", 100).write(new byte[] {3, 'a', 'b', 'c'});
        try (LogCapture log = new LogCapture("quorate.peers");
                Run run = new Run()) {
            assertThat(run.reputation.operatorBans()).isEmpty();
            assertThat(log.lines()).singleElement().asString().contains("bans is damaged");
        }
    }

    @Test
    void recordsOfAnotherChainAreIgnored() throws IOException {
        byte[] other = PeerWire.KnownPeers.newBuilder()
                .addRecords(record(2, new ChainId(Sha256.hash(new byte[] {9})), "/ip4/127.0.0.1/tcp/1")
                        .toWire())
                .build()
                .toByteArray();
        new ChecksummedFile(directory.resolve("peers"), "peers", 10_000).write(other);
        try (Run run = new Run()) {
            assertThat(run.book.size()).isZero();
        }
    }

    @Test
    void aFileThatIsTooLongIsNotReadIntoMemory() throws IOException {
        for (String name : List.of("peers", "bans")) {
            try (RandomAccessFile file =
                    new RandomAccessFile(directory.resolve(name).toFile(), "rw")) {
                file.setLength(1L << 40); // a sparse file, larger than any disk
            }
        }
        try (LogCapture log = new LogCapture("quorate.peers");
                Run run = new Run()) {
            assertThat(run.book.size()).isZero();
            assertThat(log.lines())
                    .hasSize(2)
                    .allSatisfy(line -> assertThat(line).contains("is damaged (it is longer than"));
        }
    }

    @Test
    void theNumberOfStoredBansIsLimited() throws IOException {
        try (Run run = new Run()) {
            for (int i = 0; i < Reputation.MAX_PEERS + 100; i++) {
                byte[] seed =
                        Sha256.hash(ByteBuffer.allocate(4).putInt(i).array()).toBytes();
                run.reputation.ban(new BanTarget.Peer(NodeKey.of(seed).peerId()), Duration.ofMinutes(1));
            }
        }
        assertThat(Files.size(directory.resolve("bans"))).isLessThan(400_000);
        try (Run next = new Run()) {
            assertThat(next.reputation.operatorBans()).hasSize(Reputation.MAX_PEERS);
        }
    }

    @Test
    void anUnusableDirectoryIsLoggedOnce() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "");
        PeerBook book = new PeerBook(TestPeer.identity(1), new Random(1));
        Reputation reputation = new Reputation(clock::millis, Duration.ofMinutes(1), Duration.ofHours(24));
        try (LogCapture log = new LogCapture("quorate.peers");
                PeerFiles files = PeerFiles.open(file, book, reputation)) {
            assertThat(log.lines()).isNotEmpty();
            book.learn(record(2), AddressRange.NONE);
            files.save();
            files.save();
            assertThat(log.lines())
                    .filteredOn(line -> line.startsWith("cannot write"))
                    .hasSize(1);
        }
    }

    @Test
    void aStopLetsAWriteInProgressFinish() throws InterruptedException {
        try (LogCapture log = new LogCapture("quorate.peers")) {
            Run first = new Run();
            first.book.learn(record(2), AddressRange.NONE);
            Thread closing = Thread.ofPlatform().unstarted(first::close);
            // The lock holds the periodic write up at its beginning.
            synchronized (first.files) {
                while (!isAwaited(first.files)) {
                    Thread.sleep(20);
                }
                closing.start();
                while (closing.isAlive() && closing.getState() != Thread.State.TIMED_WAITING) {
                    Thread.onSpinWait();
                }
            }
            closing.join();
            first.files.save();

            assertThat(log.lines()).noneMatch(line -> line.startsWith("cannot write"));
        }
        try (Run second = new Run()) {
            assertThat(second.book.records()).containsExactly(record(2));
        }
    }

    private static boolean isAwaited(Object lock) {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .map(ThreadInfo::getLockInfo)
                .anyMatch(awaited -> awaited != null && awaited.getIdentityHashCode() == System.identityHashCode(lock));
    }

    @Test
    void aRestartedNodeNeedsNoBootnode() throws IOException {
        try (TestPeer alice = TestPeer.start(1)) {
            try (TestPeer bob = TestPeer.start(
                    2, config -> config.withBootnodes(List.of(alice.address())).withDirectory(directory))) {
                bob.awaitConnected(alice);
                bob.awaitThat(() -> bob.network().known() == 1);
            }
            // Bob listens on another port, so alice cannot dial him.
            try (TestPeer bob = TestPeer.start(2, config -> config.withDirectory(directory))) {
                bob.awaitConnected(alice);
                assertThat(bob.network().peer(alice.id()).map(PeerInfo::inbound))
                        .isEqualTo(Optional.of(false));
            }
        }
    }

    @Test
    void aBanSurvivesARestartUnlessThePeerIsReserved() throws IOException {
        int port = TestPeer.freePort();
        try (TestPeer bob = TestPeer.start(2, config -> config.withBootnodes(List.of(TestPeer.addressOf(1, port))))) {
            try (TestPeer alice =
                    TestPeer.start(1, config -> TestPeer.config(port).withDirectory(directory))) {
                alice.awaitConnected(bob);
                alice.network().ban(new BanTarget.Peer(bob.id()), Duration.ofMinutes(10));
                alice.await(Event.Disconnected.class, event -> true);
            }
            try (TestPeer alice =
                    TestPeer.start(1, config -> TestPeer.config(port).withDirectory(directory))) {
                alice.await(Event.Refused.class, event -> event.reason().startsWith("banned for"));
                assertThat(alice.network().peers()).isEmpty();
            }
            try (TestPeer alice = TestPeer.start(
                    1,
                    config -> TestPeer.config(port)
                            .withDirectory(directory)
                            .withReserved(List.of(bob.address()), false))) {
                alice.awaitConnected(bob);
            }
        }
    }

    @Test
    void theBansFileHasFixedBytes() throws IOException {
        String id = HexFormat.of().formatHex(BOB.text().getBytes(StandardCharsets.US_ASCII));
        new ChecksummedFile(directory.resolve("bans"), "bans", 100)
                .write(HexFormat.of()
                        .parseHex("0a40" + "0a34" + id + "10ffffffffffffffff3f" + "0a10" + "10ffffffffffffffff3f"
                                + "1a0461636d65"));
        try (Run run = new Run()) {
            assertThat(run.reputation.operatorBans())
                    .extracting(Reputation.OperatorBan::target)
                    .containsExactly(new BanTarget.Peer(BOB), new BanTarget.Member("acme"));
        }
    }
}
