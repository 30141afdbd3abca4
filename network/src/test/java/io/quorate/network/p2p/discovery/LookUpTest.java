package io.quorate.network.p2p.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.limits.TestClocks;
import io.quorate.network.p2p.TestPeer;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes of a wide network look for its validators (network.md, Discovery). Each has a few connections, and makes no
 * others, although a real one would dial the validators that it finds.
 */
class LookUpTest {
    private static final int NODES = 500;
    private static final int VALIDATORS = 25;
    private static final int DIALLED = 4;
    private static final int INVENTED = 20;

    private final Random random = new Random(23);
    private final List<PeerRecord> invented = IntStream.range(0, INVENTED)
            .mapToObj(i -> PeerRecord.sign(identity(false), 1, List.of(address(i))))
            .toList();
    private final TestClocks time = new TestClocks();

    private final class Node {
        private final Identity identity;
        private final InetSocketAddress listen;
        private final PeerBook book;
        private final PeerExchange exchange;
        private final boolean byzantine;
        private final Set<Node> peers = new LinkedHashSet<>();

        private Node(int number) {
            this.identity = identity(number < VALIDATORS);
            this.listen = new InetSocketAddress(address(number).host(), 30_333);
            this.book = new PeerBook(identity, random);
            OwnRecord own = new OwnRecord(identity, listen, List.of(), false);
            this.exchange = new PeerExchange(
                    own, book, new Rate(Resource.PEER_RECORDS.limit(), time.clocks()), () -> {}, () -> {});
            this.byzantine = number % 5 == 0;
        }

        private Optional<PublicKey> validator() {
            return identity.consensusKey();
        }

        private List<PeerRecord> receive(Node from, List<PeerRecord> records) {
            return receive(from, PeersMessage.of(records));
        }

        private List<PeerRecord> receive(Node from, PeersMessage message) {
            PeerExchange.Sender sender = new PeerExchange.Sender(
                    from.identity.nodeKey().peerId(),
                    from.listen.getAddress(),
                    Origin.of(from.listen).publicScope());
            return exchange.receive(sender, message.encode());
        }

        private void ask() {
            List<Node> asked = new ArrayList<>(peers);
            Set<PublicKey> connected =
                    peers.stream().flatMap(peer -> peer.validator().stream()).collect(Collectors.toSet());
            for (PeersMessage lookup : exchange.lookups(connected)) {
                Node peer = asked.remove(random.nextInt(asked.size()));
                List<PeerRecord> answer = peer.receive(this, lookup);
                receive(peer, peer.byzantine ? invented : answer);
            }
        }
    }

    private Identity identity(boolean validator) {
        Optional<Signer> signer =
                validator ? Optional.of(SignatureSchemes.ed25519().signer(seed())) : Optional.empty();
        return new Identity(NodeKey.of(seed()), TestPeer.CHAIN, SignatureSchemes.ed25519(), signer);
    }

    private byte[] seed() {
        byte[] seed = new byte[32];
        random.nextBytes(seed);
        return seed;
    }

    private static Multiaddr address(int number) {
        return Multiaddr.parse("/ip4/10." + number % 250 + "." + number / 250 + ".1/tcp/30333");
    }

    @Test
    @Tag("full")
    void everyValidatorIsFoundWithinSecondsThoughAFifthOfAllNodesAreMalicious() {
        List<Node> nodes = IntStream.range(0, NODES).mapToObj(Node::new).toList();
        Set<PublicKey> validators =
                nodes.stream().flatMap(node -> node.validator().stream()).collect(Collectors.toSet());
        for (Node node : nodes) {
            node.book.validators(validators);
            while (node.peers.size() < DIALLED) {
                Node peer = nodes.get(random.nextInt(NODES));
                if (peer != node && node.peers.add(peer)) {
                    peer.peers.add(node);
                }
            }
        }
        nodes.forEach(node -> node.peers.forEach(peer ->
                peer.receive(node, node.exchange.recordsToSend(node.listen).subList(0, 1))));

        int seconds = 0;
        while (nodes.stream()
                .anyMatch(node ->
                        !node.byzantine && !node.book.missing(Set.of(), 1).isEmpty())) {
            time.pass(Duration.ofSeconds(1));
            nodes.stream().filter(node -> !node.byzantine).forEach(Node::ask);
            seconds++;
            assertThat(seconds).isLessThan(15);
        }
    }
}
