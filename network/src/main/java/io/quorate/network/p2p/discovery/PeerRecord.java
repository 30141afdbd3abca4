package io.quorate.network.p2p.discovery;

import com.google.protobuf.ByteString;
import io.quorate.api.text.PrintableText;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.p2p.identity.Hello.ValidatorProof;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.network.p2p.wire.PeerWire;
import io.quorate.protocol.protobuf.FieldLimits;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.PeerId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The addresses on which a peer listens, signed by its node key. A record with a higher number replaces an earlier one.
 * See {@code peer.proto}.
 *
 * @param peer the id of {@code nodeKey}. It is kept because it is slow to derive, and a node that joins a large set
 *     looks up thousands of records
 */
public record PeerRecord(
        PeerId peer,
        PublicKey nodeKey,
        long number,
        List<Multiaddr> addresses,
        Optional<ValidatorProof> validator,
        Signature signature) {
    public static final int MAX_ADDRESSES = 4;
    private static final int MAX_ADDRESS_TEXT = 255;
    private static final int KEY_BYTES = 32;
    private static final int SIGNATURE_BYTES = 64;

    /** Maximum length as an element of a list; 64 bytes cover the number, tags and lengths. */
    static final int MAX_RECORD_BYTES =
            64 + KEY_BYTES + MAX_ADDRESSES * MAX_ADDRESS_TEXT + ValidatorProof.MAX_BYTES + SIGNATURE_BYTES;

    private static final StrictReader<PeerWire.PeerRecord> READER =
            StrictReader.of(PeerWire.PeerRecord.getDefaultInstance(), fieldLimits());

    private static final byte[] DOMAIN = "quorate.node.record.v1\0".getBytes(StandardCharsets.US_ASCII);

    public PeerRecord {
        addresses = List.copyOf(addresses);
    }

    /** Creates a record with the peer id of its node key. */
    public PeerRecord(
            PublicKey nodeKey,
            long number,
            List<Multiaddr> addresses,
            Optional<ValidatorProof> validator,
            Signature signature) {
        this(PeerIds.of(nodeKey), nodeKey, number, addresses, validator, signature);
    }

    public static PeerRecord sign(Identity identity, long number, List<Multiaddr> addresses) {
        NodeKey key = identity.nodeKey();
        List<Multiaddr> own = addresses.stream()
                .filter(address -> withoutPeer(address).length() <= MAX_ADDRESS_TEXT)
                .limit(MAX_ADDRESSES)
                .map(address -> address.withPeer(key.peerId()))
                .toList();
        Optional<ValidatorProof> validator = identity.validatorProof();
        Signature signature = key.sign(signedBytes(identity.chain(), body(key.publicKey(), number, own, validator)));
        return new PeerRecord(key.publicKey(), number, own, validator, signature);
    }

    /** Whether the signatures are valid: that of the peer, and that of the validator if the record names one. */
    boolean isSignedFor(ChainId chain, SignatureScheme scheme) {
        return SignatureSchemes.ed25519().verify(nodeKey, signedBytes(chain, body()), signature)
                && validator
                        .filter(proof -> !proof.verifies(peer(), chain, scheme))
                        .isEmpty();
    }

    PeerWire.SignedPeerRecord toWire() {
        return PeerWire.SignedPeerRecord.newBuilder()
                .setRecord(ByteString.copyFrom(body()))
                .setSignature(ByteString.copyFrom(signature.toBytes()))
                .build();
    }

    /**
     * Decodes a record without checking its signatures. Only the canonical encoding is accepted, so the record is
     * verified and forwarded with the bytes that were received.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static PeerRecord fromWire(PeerWire.SignedPeerRecord signed) {
        PeerWire.PeerRecord wire = READER.read(signed.getRecord().toByteArray());
        if (wire.getNodeKey().size() != KEY_BYTES || signed.getSignature().size() != SIGNATURE_BYTES) {
            throw new IllegalArgumentException("a peer record's key or signature is not Ed25519");
        }
        PublicKey key = PublicKey.of(wire.getNodeKey().toByteArray());
        PeerId peer = PeerIds.of(key);
        return new PeerRecord(
                peer,
                key,
                wire.getSequence(),
                wire.getAddressesList().stream()
                        .map(text -> address(text).withPeer(peer))
                        .toList(),
                wire.hasValidator() ? Optional.of(ValidatorProof.fromWire(wire.getValidator())) : Optional.empty(),
                Signature.of(signed.getSignature().toByteArray()));
    }

    private static Multiaddr address(String text) {
        Multiaddr address;
        try {
            address = Multiaddr.parse(PrintableText.ascii(text, MAX_ADDRESS_TEXT));
        } catch (IllegalArgumentException e) {
            // The parser's message quotes the peer's text, and this one is logged.
            throw new IllegalArgumentException("invalid address in a peer record", e);
        }
        if (!withoutPeer(address).equals(text)) {
            throw new IllegalArgumentException("non-canonical address in a peer record");
        }
        return address;
    }

    private static byte[] signedBytes(ChainId chain, byte[] body) {
        return ByteBuffer.allocate(DOMAIN.length + Hash.SIZE + body.length)
                .put(DOMAIN)
                .put(chain.hash().toBytes())
                .put(body)
                .array();
    }

    private byte[] body() {
        return body(nodeKey, number, addresses, validator);
    }

    private static byte[] body(
            PublicKey key, long number, List<Multiaddr> addresses, Optional<ValidatorProof> validator) {
        PeerWire.PeerRecord.Builder wire = PeerWire.PeerRecord.newBuilder()
                .setNodeKey(ByteString.copyFrom(key.toBytes()))
                .setSequence(number);
        addresses.forEach(address -> wire.addAddresses(withoutPeer(address)));
        validator.ifPresent(proof -> wire.setValidator(proof.toWire()));
        return wire.build().toByteArray();
    }

    private static String withoutPeer(Multiaddr address) {
        return new Multiaddr(address.protocol(), address.host(), address.port(), Optional.empty()).toString();
    }

    /** The limits of a record and of its signed form. */
    static FieldLimits fieldLimits() {
        return ValidatorProof.fieldLimits()
                .bytes(MAX_RECORD_BYTES, "SignedPeerRecord.record")
                .bytes(SIGNATURE_BYTES, "SignedPeerRecord.signature")
                .bytes(KEY_BYTES, "PeerRecord.node_key")
                .list(MAX_ADDRESSES, MAX_ADDRESS_TEXT, "PeerRecord.addresses");
    }
}
