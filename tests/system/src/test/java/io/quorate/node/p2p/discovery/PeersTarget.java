package io.quorate.network.p2p.discovery;

import static io.quorate.system.fuzz.Oracles.canonical;
import static io.quorate.system.fuzz.Oracles.decoded;
import static io.quorate.system.fuzz.Oracles.require;
import static io.quorate.system.fuzz.Oracles.requirePrintable;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.PeerFault;
import io.quorate.system.fuzz.FuzzTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Hellos, refusals, peer records and addresses. Only the record that the peer signed is valid. */
public final class PeersTarget implements FuzzTarget {
    private final Identity peer = new Identity(
            NodeKey.of(DevelopmentKeys.BOB.node().seed()),
            new ChainId(Hash.ZERO),
            SignatureSchemes.ed25519(),
            Optional.of(DevelopmentKeys.BOB.consensus().signer()));
    private final PeerRecord signed = PeerRecord.sign(
            peer,
            7,
            Stream.of("/ip4/192.0.2.1/tcp/30333", "/ip6/2001:db8::1/tcp/1", "/dns4/node.example/tcp/65535")
                    .map(Multiaddr::parse)
                    .toList());

    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>(List.of(
                Hello.of(peer, 1, 30333, "quorate", "bob").encode(),
                ConnectionRefusal.banned(Duration.ofMinutes(1), Optional.of(PeerFault.values()[0]))
                        .encode(),
                PeersMessage.of(List.of(signed)).encode(),
                PeersMessage.lookupOf(Hash.ZERO).encode()));
        signed.addresses().forEach(address -> seeds.add(address.toString().getBytes(UTF_8)));
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) {
        ConnectionRefusal refusal = ConnectionRefusal.decode(input);
        requirePrintable(refusal.reason());
        return (refusal.cause() != ConnectionRefusal.Cause.OTHER) | isHello(input) | isPeers(input) | isAddress(input);
    }

    private boolean isHello(byte[] input) {
        Optional<Hello> result =
                Hello.versionRefusal(input).isPresent() ? Optional.empty() : decoded(() -> Hello.decode(input));
        result.ifPresent(hello -> {
            requirePrintable(hello.name() + hello.software());
            if (hello.refusal(peer, signed.peer()).isEmpty()
                    && hello.validator().isPresent()) {
                require(hello.validator().equals(peer.validatorProof()), "an altered validator proof is refused");
            }
        });
        return result.isPresent();
    }

    private boolean isPeers(byte[] input) {
        Optional<PeersMessage> result = canonical(input, PeersMessage::decode, PeersMessage::encode);
        for (PeerRecord record : result.map(PeersMessage::records).orElse(List.of())) {
            require(
                    record.isSignedFor(peer.chain(), peer.scheme()) == record.equals(signed),
                    "exactly the signed record is valid");
        }
        return result.isPresent();
    }

    private static boolean isAddress(byte[] input) {
        Optional<Multiaddr> result = decoded(() -> Multiaddr.parse(new String(input, UTF_8)));
        result.ifPresent(address -> {
            requirePrintable(address.toString());
            require(Multiaddr.parse(address.toString()).equals(address), "an address is read as it is written");
            require(address.ipAddress().isEmpty() == address.isName(), "a host is a name or an IP address");
        });
        return result.isPresent();
    }
}
