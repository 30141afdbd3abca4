package io.quorate.network.p2p.discovery;

import static javax.jmdns.impl.constants.DNSRecordClass.CLASS_IN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.p2p.TestPeer;
import io.quorate.network.p2p.admission.AdmissionPolicy;
import io.quorate.network.p2p.admission.Principal;
import io.quorate.network.p2p.admission.Roster;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.protocol.types.ChainId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import javax.jmdns.impl.DNSIncoming;
import javax.jmdns.impl.DNSOutgoing;
import javax.jmdns.impl.DNSRecord;
import javax.jmdns.impl.HostInfo;
import javax.jmdns.impl.constants.DNSConstants;
import javax.jmdns.impl.util.ByteWrangler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The loopback carries multicast, too. Each run has chains of its own, as several may run on one machine. */
class MulticastDnsTest {
    private static final long RUN = ProcessHandle.current().pid();
    private static final InetSocketAddress GROUP = new InetSocketAddress("224.0.0.251", 5353);
    private static final int TTL_SECONDS = 3_600;

    private int names;

    private static ChainId chain(int number) {
        return new ChainId(
                Sha256.hash(ByteBuffer.allocate(12).putLong(RUN).putInt(number).array()));
    }

    private static TestPeer start(int key, ChainId chain) throws IOException {
        return TestPeer.start(key, chain, config -> config.withMdns(true));
    }

    @Test
    void nodesOfOneChainFindEachOtherWithoutBootnodes() throws IOException {
        try (TestPeer alice = start(1, chain(1));
                TestPeer carol = start(3, chain(2));
                TestPeer bob = start(2, chain(1));
                TestPeer dave = start(4, chain(2))) {
            alice.awaitConnected(bob);
            carol.awaitConnected(dave);
            for (TestPeer each : List.of(alice, bob, carol, dave)) {
                each.awaitThat(() -> each.network().known() > 0);
                assertThat(each.network().known()).isEqualTo(1);
            }
        }
    }

    @Test
    void closedNodesOfMembersFindEachOther() throws IOException {
        Map<PublicKey, String> members =
                Map.of(TestPeer.key(1).publicKey(), "acme", TestPeer.key(2).publicKey(), "bolt");
        AdmissionPolicy closed = new AdmissionPolicy(
                AdmissionPolicy.Mode.CLOSED, new Roster(members, Set.of(), Map.of(), Set.of(), List.of()), true);
        try (TestPeer acme = start(1, chain(6))) {
            acme.network().admit(closed);
            try (TestPeer bolt = start(2, chain(6))) {
                bolt.network().admit(closed);

                acme.awaitConnected(bolt);

                assertThat(acme.network().principal(bolt.id())).isEqualTo(new Principal.Member("bolt"));
            }
        }
    }

    @Test
    void anUntrustedPeerOnTheNetworkNeitherFillsTheBookNorKeepsOthersOut() throws IOException {
        ChainId chain = chain(3);
        Random random = new Random(5);
        try (TestPeer alice = start(1, chain);
                MulticastSocket socket = loopbackSocket()) {
            alice.awaitThat(() -> {
                for (int i = 0; i < 4; i++) {
                    byte[] seed = new byte[32];
                    random.nextBytes(seed);
                    send(socket, announcement(chain, NodeKey.of(seed)));
                    byte[] noise = new byte[1 + random.nextInt(500)];
                    random.nextBytes(noise);
                    send(socket, noise);
                }
                return alice.network().known() == PeerBook.MAX_HEARD_FROM_RANGE;
            });
            try (TestPeer bob = start(2, chain)) {
                alice.awaitConnected(bob);
                assertThat(alice.network().known()).isLessThanOrEqualTo(PeerBook.MAX_HEARD_FROM_RANGE + 1);
            }
        }
    }

    @Test
    @Tag("full")
    void nodesFindEachOtherAfterAFloodOfNames() throws IOException {
        ChainId chain = chain(4);
        try (TestPeer alice = start(1, chain);
                MulticastSocket socket = loopbackSocket()) {
            for (int i = 0; i < 300; i++) {
                send(socket, madeUpNames());
            }

            try (TestPeer bob = start(2, chain)) {
                alice.awaitConnected(bob);
            }
        }
    }

    @Test
    void anotherImplementationReadsTheAnnouncement() throws IOException {
        DnsService service = DnsService.of(chain(5));
        byte[] packet = service.announcement("alice", new InetSocketAddress("192.0.2.1", 30333), "abc");

        List<DNSRecord> answers = new DNSIncoming(new DatagramPacket(packet, packet.length, GROUP)).getAllAnswers();

        assertThat(answers).hasSize(4);
        assertThat(answers.get(0).getName()).isEqualTo(service.name());
        assertThat(answers.get(0).getServiceInfo().getName()).isEqualTo("alice");
        assertThat(answers.get(1).getServiceInfo().getPropertyString("r")).isEqualTo("abc");
        assertThat(answers.get(2).getServiceInfo().getPort()).isEqualTo(30333);
        assertThat(answers.get(2).toString()).contains("alice.local.");
        assertThat(answers.get(3).getName()).isEqualTo("alice.local.");
        assertThat(answers.get(3).getServiceInfo().getHostAddresses()).containsExactly("192.0.2.1");
    }

    @Test
    void packetsOfAnotherChainAreUnrelated() {
        DnsService own = DnsService.of(chain(5));
        DnsService other = DnsService.of(chain(7));
        byte[] query = own.query();
        byte[] announcement = own.announcement("alice", new InetSocketAddress("192.0.2.1", 30333), "abc");

        assertThat(own.read(query, query.length)).isEqualTo(new DnsService.Content.Query());
        assertThat(own.read(announcement, announcement.length)).isEqualTo(new DnsService.Content.Announcement("abc"));
        assertThat(other.read(query, query.length)).isEqualTo(new DnsService.Content.Unrelated());
        assertThat(other.read(announcement, announcement.length)).isEqualTo(new DnsService.Content.Unrelated());
    }

    @Test
    void damagedPacketsAreReadWithoutAnException() {
        DnsService service = DnsService.of(chain(5));
        byte[] announcement = service.announcement("alice", new InetSocketAddress("192.0.2.1", 30333), "abc");
        Random random = new Random(7);
        for (int i = 0; i < 5_000; i++) {
            byte[] packet = i % 2 == 0 ? announcement.clone() : service.query();
            for (int changes = random.nextInt(6); changes > 0; changes--) {
                packet[random.nextInt(packet.length)] = (byte) random.nextInt();
            }

            assertThat(service.read(packet, packet.length - random.nextInt(packet.length) / 4))
                    .isNotNull();
        }
    }

    @Test
    void theLongestRecordFitsOneStringOfDns() throws IOException {
        InetAddress longest = InetAddress.getByName("fd12:3456:789a:bcde:f012:3456:789a:bcde");
        OwnRecord own = new OwnRecord(TestPeer.identity(1), new InetSocketAddress(longest, 65_535), List.of(), false);

        assertThat("r=" + DnsService.text(own.at(longest))).hasSizeLessThanOrEqualTo(255);
    }

    private static MulticastSocket loopbackSocket() throws IOException {
        MulticastSocket socket = new MulticastSocket();
        socket.setOption(
                StandardSocketOptions.IP_MULTICAST_IF,
                NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress()));
        return socket;
    }

    private static List<DNSRecord> announcement(ChainId chain, NodeKey key) {
        Identity invented = new Identity(key, chain, SignatureSchemes.ed25519(), Optional.empty());
        PeerRecord record = PeerRecord.sign(invented, 1, List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/9")));
        byte[] text = ByteWrangler.textFromProperties(Map.of("r", DnsService.text(record)));
        String service = DnsService.of(chain).name();
        String name = key.peerId() + "." + service;
        HostInfo host = HostInfo.newHostInfo(InetAddress.getLoopbackAddress(), null, "untrusted");
        return List.of(
                new DNSRecord.Service(name, CLASS_IN, true, TTL_SECONDS, 0, 0, 9, host.getName()),
                new DNSRecord.Text(name, CLASS_IN, true, TTL_SECONDS, text),
                host.answers(CLASS_IN, true, TTL_SECONDS).iterator().next(),
                new DNSRecord.Pointer(service, CLASS_IN, false, TTL_SECONDS, name));
    }

    private List<DNSRecord> madeUpNames() {
        String domain = ("." + "a".repeat(60)).repeat(3) + ".local.";
        return Stream.<DNSRecord>generate(
                        () -> new DNSRecord.Text(++names + domain, CLASS_IN, false, TTL_SECONDS, new byte[1]))
                .limit(300)
                .toList();
    }

    private static void send(MulticastSocket socket, List<DNSRecord> records) {
        try {
            DNSOutgoing answer = new DNSOutgoing(DNSConstants.FLAGS_QR_RESPONSE, true, DNSConstants.MAX_MSG_ABSOLUTE);
            for (DNSRecord record : records) {
                answer.addAnswer(record, 0);
            }
            send(socket, answer.data());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void send(MulticastSocket socket, byte[] packet) {
        try {
            socket.send(new DatagramPacket(packet, packet.length, GROUP));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
