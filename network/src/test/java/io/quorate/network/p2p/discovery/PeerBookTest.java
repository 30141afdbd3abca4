package io.quorate.network.p2p.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.limits.TestClocks;
import io.quorate.network.p2p.TestPeer;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.transport.AddressRange;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.PeerId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the limits of the peer book: a peer that sends many records exhausts neither its memory nor the node's time
 * (network.md, Discovery).
 */
class PeerBookTest {
    private static final InetSocketAddress LISTEN = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    private static final AddressRange HERE = range("10.1.0.1");
    private static final AddressRange THERE = range("10.2.0.1");
    private static final Signer VALIDATOR = SignatureSchemes.ed25519().signer(new byte[32]);

    /**
     * The tests use the same few thousand keys and records again and again, and signing them takes most of the time.
     */
    private static final Map<Integer, NodeKey> KEYS = new ConcurrentHashMap<>();

    private static final Map<List<?>, PeerRecord> RECORDS = new ConcurrentHashMap<>();

    private static final List<PeerRecord> KNOWN = IntStream.range(0, 3_000)
            .mapToObj(i -> i % 100 == 0 ? validatorRecord(i, 1, inventedHost(i)) : record(i, 1, inventedHost(i)))
            .toList();

    private final TestClocks time = new TestClocks();
    private int scheduled;
    private final PeerBook book = new PeerBook(TestPeer.identity(1), new Random(1));
    private final PeerExchange peerExchange = new PeerExchange(
            new OwnRecord(TestPeer.identity(1), LISTEN, List.of(), false),
            book,
            new Rate(Resource.PEER_RECORDS.limit(), time.clocks()),
            () -> {},
            () -> scheduled++);

    /** Anybody can invent peers and addresses, so the limit applies to the sender's address range. */
    @Test
    void aSourceAddsNoMoreRecordsThanItsLimit() {
        PeerRecord honest = record(1, 1, "192.0.2.1");
        assertThat(book.learn(honest, THERE)).isTrue();

        for (int i = 10; i < 2_000; i++) {
            book.learn(i % 2 == 0 ? named(i, "node.domain-" + i + ".example") : record(i, 1, inventedHost(i)), HERE);
        }

        assertThat(book.size()).isEqualTo(1 + PeerBook.MAX_HEARD_FROM_RANGE);
        assertThat(book.record(honest.peer())).contains(honest);
    }

    @Test
    void aFullBookRemovesRecordsOfTheLargestSource() {
        List<PeerRecord> honest = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            honest.add(record(i, 1, "192.0.2." + i));
            book.learn(honest.get(i), THERE);
        }
        for (int i = 10; i < 3_000; i++) {
            book.learn(record(i, 1, inventedHost(i)), range("10." + (100 + i % 100) + ".0.1"));
        }

        assertThat(book.size()).isEqualTo(PeerBook.MAX_HEARD);
        assertThat(book.records()).containsAll(honest);
    }

    @Test
    void aPeerWithSeveralSourcesStaysWhileOneHasRoom() {
        PeerRecord honest = record(1, 1, "192.0.2.1");
        book.learn(honest, HERE);
        book.confirm(honest.peer(), THERE);

        for (int i = 10; i < 200; i++) {
            book.learn(record(i, 1, inventedHost(i)), HERE);
        }
        assertThat(book.record(honest.peer())).isPresent();
        for (int i = 200; i < 400; i++) {
            book.learn(record(i, 1, inventedHost(i)), THERE);
        }
        assertThat(book.record(honest.peer())).isEmpty();
    }

    @Test
    void aReachedPeerIsReplacedOnlyAfterRepeatedFailures() {
        for (int i = 0; i <= PeerBook.MAX_REACHED_IN_RANGE; i++) {
            reach(record(i, 1, "192.0.2." + i));
        }
        PeerRecord first = record(0, 1, "192.0.2.0");
        PeerRecord last = record(PeerBook.MAX_REACHED_IN_RANGE, 1, "192.0.2." + PeerBook.MAX_REACHED_IN_RANGE);
        assertThat(book.reached()).hasSize(PeerBook.MAX_REACHED_IN_RANGE).doesNotContain(reached(last));

        for (int failure = 0; failure < 5; failure++) {
            book.failed(first.peer());
        }
        book.reached(reached(last));
        assertThat(book.reached())
                .hasSize(PeerBook.MAX_REACHED_IN_RANGE)
                .contains(reached(last))
                .doesNotContain(reached(first));
        assertThat(book.record(first.peer())).as("it is still heard of").isPresent();

        for (int i = 100; i < 3_000; i++) {
            book.learn(record(i, 1, inventedHost(i)), range("10." + i % 250 + ".0.1"));
        }
        assertThat(book.reached()).hasSize(PeerBook.MAX_REACHED_IN_RANGE);
    }

    @Test
    void anchorsAreDialledFirstAndThenReachedAndOtherPeersByTurns() {
        for (int i = 0; i < 10; i++) {
            reach(record(i, 1, "192.0." + i + ".1"));
        }
        for (int i = 10; i < 100; i++) {
            book.learn(record(i, 1, inventedHost(i)), range("10." + i + ".0.1"));
        }

        assertThat(book.candidates().subList(0, 4))
                .containsExactly(key(0).peerId(), key(1).peerId(), key(2).peerId(), key(3).peerId());
        assertThat(book.candidates().subList(4, 16).stream()
                        .filter(peer -> book.reached().stream()
                                .anyMatch(one -> one.peer().equals(peer))))
                .hasSize(6);
    }

    /** network.md, Discovery: a validator is never pushed out, whoever told of it. */
    @Test
    void aValidatorKeepsItsEntryUntilItLeavesTheSetOrMoves() throws UnknownHostException {
        PeerRecord validator = validatorRecord(1, 1, "192.0.2.1");
        book.learn(validator, HERE);
        assertThat(book.validators()).isEmpty();
        book.validators(Set.of(VALIDATOR.publicKey()));
        flood();

        assertThat(book.validators()).containsExactly(validator.peer());
        assertThat(book.validatorsAt(InetAddress.getByName("192.0.2.1"))).containsExactly(VALIDATOR.publicKey());

        PeerRecord moved = validatorRecord(2, 2, "192.0.2.2");
        book.learn(moved, HERE);
        assertThat(book.validators()).containsExactly(moved.peer());
        assertThat(book.validatorsAt(InetAddress.getByName("192.0.2.1"))).isEmpty();

        book.validators(Set.of());
        assertThat(book.validators()).isEmpty();
        assertThat(book.record(moved.peer())).isPresent();
        assertThat(book.size()).isLessThanOrEqualTo(PeerBook.MAX_HEARD);
    }

    @Test
    void aValidatorThatLeavesAFullBookDoesNotEvictOneThatJoins() {
        Signer joiner =
                SignatureSchemes.ed25519().signer(Sha256.hash(new byte[1]).toBytes());
        PeerRecord joins = record(2, 1, Multiaddr.parse("/ip4/192.0.2.2/tcp/30333"), Optional.of(joiner));
        book.validators(Set.of(VALIDATOR.publicKey()));
        book.learn(validatorRecord(1, 1, "192.0.2.1"), HERE);
        book.learn(joins, THERE);
        for (int i = 1; i < PeerBook.MAX_HEARD; i++) {
            book.learn(record(10 + i, 1, inventedHost(i)), i < 60 ? THERE : range("12." + i % 100 + ".0.1"));
        }

        book.validators(Set.of(joiner.publicKey()));

        assertThat(book.validators()).containsExactly(joins.peer());
    }

    /** Checks the limits and the indexes after random operations. */
    @Test
    @Tag("full")
    void limitsAndIndexesHoldAfterRandomOperations() {
        long seed = 21;
        Random chance = new Random(seed);
        for (int round = 0; round < 8_000; round++) {
            int number = chance.nextInt(3_000);
            AddressRange range = range("10." + chance.nextInt(chance.nextBoolean() ? 200 : 3) + ".0.1");
            PeerId peer = KNOWN.get(number).peer();
            switch (chance.nextInt(8)) {
                case 0 -> book.reached(new PeerBook.Reached(peer, range));
                case 1 -> book.failed(peer);
                case 2 -> book.confirm(peer, range);
                case 3 -> book.validators(chance.nextInt(20) == 0 ? Set.of() : Set.of(VALIDATOR.publicKey()));
                default -> book.learn(KNOWN.get(number), range);
            }
            assertThat(book.reached()).hasSizeLessThanOrEqualTo(PeerBook.MAX_REACHED);
            assertThat(book.size())
                    .as("seed %d round %d", seed, round)
                    .isLessThanOrEqualTo(PeerBook.MAX_HEARD + PeerBook.MAX_REACHED + 1);
        }
        assertThat(book.records()).hasSize(book.size());
        assertThat(book.candidates()).doesNotHaveDuplicates().hasSizeGreaterThan(PeerBook.MAX_HEARD);
    }

    /** A record may contain the copied proof of a validator. */
    @Test
    void anotherPeersValidatorProofIsRejected() {
        PeerRecord real = validatorRecord(1, 1, "192.0.2.1");
        PeerRecord forged =
                new PeerRecord(key(2).publicKey(), 1, real.addresses(), real.validator(), key(2).sign(new byte[1]));

        assertThatThrownBy(() -> book.learn(forged, HERE)).isInstanceOf(IllegalArgumentException.class);
        assertThat(PeerRecord.fromWire(real.toWire())).isEqualTo(real);
    }

    /** Otherwise invented records would spread through the network. */
    @Test
    void peersThatWereNeverReachedAreNotSharedWithOthers() {
        PeerRecord hearsay = record(3, 1, "192.0.2.3");
        PeerRecord itself = record(2, 1, "192.0.2.2");
        peerExchange.receive(
                sender(2), PeersMessage.of(List.of(hearsay, itself)).encode());

        assertThat(book.records()).contains(hearsay, itself);
        assertThat(peerExchange.recordsToSend(LISTEN)).contains(itself).doesNotContain(hearsay);
    }

    @Test
    void lookupReturnsTheNearestPeersUntilTheRateLimitIsReached() {
        PeerRecord hearsay = record(3, 1, "192.0.2.3");
        receive(2, hearsay);
        for (int i = 10; i < 60; i++) {
            receive(i, i == 30 ? validatorRecord(i, 1, "192.0.2.1") : record(i, 1, "192.0.2.1"));
        }
        Hash target = Sha256.hash(VALIDATOR.publicKey().toBytes());
        byte[] lookup = PeersMessage.lookupOf(target).encode();

        assertThat(peerExchange.receive(sender(4), lookup))
                .hasSize(16)
                .startsWith(validatorRecord(30, 1, "192.0.2.1"))
                .doesNotContain(hearsay);
        int answers = 1;
        while (!peerExchange.receive(sender(4), lookup).isEmpty()) {
            answers++;
        }
        assertThat(answers).isBetween(32, 64);
        time.pass(Duration.ofSeconds(5));
        assertThat(peerExchange.receive(sender(4), lookup)).isNotEmpty();
    }

    @Test
    void theRateLimitSurvivesReconnections() {
        List<PeerRecord> records = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            records.add(record(i, 1, inventedHost(i)));
        }

        // The rate limit belongs to the member and not to a connection.
        records.forEach(record -> receive(2, record));
        long changes = book.changes();
        receive(2, records.get(499));
        assertThat(book.changes()).isEqualTo(changes);

        receive(3, records.get(499));
        assertThat(book.changes()).isGreaterThan(changes);
        changes = book.changes();
        time.pass(Duration.ofSeconds(10));
        receive(2, records.get(498));
        assertThat(book.changes()).isGreaterThan(changes);
    }

    @Test
    void onlyThePeersNewestRecordIsForwardedHoweverOftenItChanges() {
        for (int version = 1; version <= 127; version++) {
            receive(2, record(2, version, inventedHost(version)));
        }
        receive(3, record(3, 1, "192.0.2.3"));
        receive(3, record(4, 1, "192.0.2.4"));

        assertThat(scheduled).isEqualTo(1);
        assertThat(peerExchange.takeForwarded())
                .containsExactly(record(2, 127, inventedHost(127)), record(3, 1, "192.0.2.3"));
        assertThat(scheduled).as("nothing is left").isEqualTo(1);
    }

    @Test
    void recordsAreForwardedAtHalfOfTheReceiversShare() {
        for (int i = 2; i < 1_000; i++) {
            receive(i, record(i, 1, inventedHost(i)));
        }
        Rate receiver = new Rate(Resource.PEER_RECORDS.limit(), time.clocks());

        int forwarded = 0;
        for (int batch = 0; batch < scheduled; batch++) {
            time.pass(PeerExchange.FORWARD_INTERVAL);
            int records = peerExchange.takeForwarded().size();
            assertThat(receiver.charge(ResourceScope.validatorOf("relay"), 2L * records))
                    .isZero();
            forwarded += records;
        }
        assertThat(forwarded).isEqualTo(PeerExchange.MAX_WAITING);
    }

    private void flood() {
        for (int i = 100; i < 1_500; i++) {
            book.learn(record(i, 1 + book.changes(), inventedHost(i)), range("10." + i % 250 + ".0.1"));
        }
        for (int i = 1_500; i < 1_700; i++) {
            book.learn(record(i, 1 + book.changes(), inventedHost(i)), HERE);
        }
    }

    private void reach(PeerRecord record) {
        book.learn(record, HERE);
        book.reached(reached(record));
    }

    private static PeerBook.Reached reached(PeerRecord record) {
        return new PeerBook.Reached(
                record.peer(), range(record.addresses().get(0).host()));
    }

    private void receive(int from, PeerRecord record) {
        peerExchange.receive(sender(from), PeersMessage.of(List.of(record)).encode());
    }

    private static PeerExchange.Sender sender(int number) {
        try {
            return new PeerExchange.Sender(
                    key(number).peerId(),
                    InetAddress.getByName("10.9.0.1"),
                    ResourceScope.nodesOf("org-" + number).connection(""));
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    private static AddressRange range(String host) {
        try {
            return AddressRange.network(InetAddress.getByName(host));
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    private static String inventedHost(int number) {
        return "11." + number % 250 + "." + number / 250 + ".1";
    }

    private static NodeKey key(int number) {
        return KEYS.computeIfAbsent(number, PeerBookTest::newKey);
    }

    private static NodeKey newKey(int number) {
        byte[] seed = new byte[32];
        Arrays.fill(seed, (byte) 9);
        seed[0] = (byte) number;
        seed[1] = (byte) (number >> 8);
        return NodeKey.of(seed);
    }

    private static PeerRecord record(int number, long version, String host) {
        return record(number, version, Multiaddr.parse("/ip4/" + host + "/tcp/30333"), Optional.empty());
    }

    private static PeerRecord named(int number, String host) {
        return record(number, 1, Multiaddr.parse("/dns4/" + host + "/tcp/30333"), Optional.empty());
    }

    private static PeerRecord validatorRecord(int number, long version, String host) {
        return record(number, version, Multiaddr.parse("/ip4/" + host + "/tcp/30333"), Optional.of(VALIDATOR));
    }

    private static PeerRecord record(int number, long version, Multiaddr address, Optional<Signer> validator) {
        Identity identity = new Identity(key(number), TestPeer.CHAIN, SignatureSchemes.ed25519(), validator);
        return RECORDS.computeIfAbsent(
                List.of(number, version, address, validator),
                _ -> PeerRecord.sign(identity, version, List.of(address)));
    }

    @Test
    void longRecordsOfUntrustedPeersDoNotCrowdOutThoseOfValidators() {
        PeerRecord validator = validatorRecord(1, 1, "192.0.2.1");
        book.validators(Set.of(VALIDATOR.publicKey()));
        book.learn(validator, THERE);
        Multiaddr longName = Multiaddr.parse("/dns4/" + "abcdefghi.".repeat(24) + "/tcp/1");
        for (int i = 10; i < 50; i++) {
            PeerRecord untrusted = PeerRecord.sign(TestPeer.identity(i), 1, Collections.nCopies(4, longName));
            book.learn(untrusted, HERE);
            book.sentByPeer(untrusted.peer());
        }

        assertThat(PeersMessage.decode(PeersMessage.of(peerExchange.recordsToSend(LISTEN))
                                .encode())
                        .records())
                .contains(validator);
    }

    @Test
    void repeatedMdnsRecordsAreNotChargedAndNeverReplaceAValidatorsRecord() {
        PeerRecord proven = validatorRecord(5, 1, "192.0.2.5");
        book.learn(proven, THERE);
        for (int i = 0; i < 1_000; i++) {
            peerExchange.receiveLocal(
                    sender(1),
                    PeersMessage.of(List.of(record(5, 2, "192.0.2.5"))).encode());
            peerExchange.receiveLocal(
                    sender(1),
                    PeersMessage.of(List.of(record(5, 0, "10.0.0.5"))).encode());
        }
        PeerRecord newcomer = record(6, 1, "192.0.2.6");
        peerExchange.receiveLocal(sender(1), PeersMessage.of(List.of(newcomer)).encode());

        assertThat(book.records()).containsExactlyInAnyOrder(proven, newcomer);
    }
}
