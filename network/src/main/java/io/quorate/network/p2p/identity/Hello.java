package io.quorate.network.p2p.identity;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.quorate.api.text.PrintableText;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.wire.PeerWire;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.protobuf.FieldLimits;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.PeerId;
import java.io.IOException;
import java.util.Optional;

/**
 * The first frame of each side: the {@code Hello} of {@code peer.proto}.
 *
 * @param chain the hash of the genesis
 * @param instance random number of this start of the node: distinguishes a restarted peer from a second connection
 * @param listenPort port on which the node accepts connections, 1 to 65535
 * @param software name and version, printable, at most 64 characters
 * @param name the operator's name for the node, printable, at most 64 characters
 * @param validator proof of the validator that the node runs, if any
 */
public record Hello(
        ChainId chain,
        long instance,
        int listenPort,
        String software,
        String name,
        Optional<ValidatorProof> validator) {
    static final int VERSION = 3;
    static final int MAX_TEXT = 64;

    /** Maximum encoded length; 128 bytes cover the chain id, numbers, tags and lengths. */
    public static final int MAX_BYTES = 128 + 2 * MAX_TEXT + ValidatorProof.MAX_BYTES;

    private static final int MAX_PORT = 65_535;
    private static final int VERSION_TAG =
            PeerWire.Hello.PROTOCOL_VERSION_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_VARINT;
    private static final StrictReader<PeerWire.Hello> READER = StrictReader.of(
            PeerWire.Hello.getDefaultInstance(),
            ValidatorProof.fieldLimits()
                    .bytes(Hash.SIZE, "Hello.chain_id")
                    .bytes(MAX_TEXT, "Hello.software", "Hello.name"));

    /** A validator's statement that it runs at a peer: its signature over domain tag, chain id and peer id. */
    public record ValidatorProof(PublicKey key, Signature signature) {
        /** Maximum encoded length: each field has 3 bytes of tag and length. */
        public static final int MAX_BYTES = 2 * 3 + PublicKey.MAX_BYTES + Signature.MAX_BYTES;

        /** The limits of a proof, for the messages that contain one. */
        public static FieldLimits fieldLimits() {
            return new FieldLimits(PeerWire.getDescriptor())
                    .bytes(PublicKey.MAX_BYTES, "ValidatorProof.key")
                    .bytes(Signature.MAX_BYTES, "ValidatorProof.signature");
        }

        public static ValidatorProof sign(Signer validator, ChainId chain, PeerId peer) {
            return new ValidatorProof(validator.publicKey(), validator.sign(SigningBytes.of(chain, peer)));
        }

        public boolean verifies(PeerId peer, ChainId chain, SignatureScheme scheme) {
            return scheme.verify(key, SigningBytes.of(chain, peer), signature);
        }

        public PeerWire.ValidatorProof toWire() {
            return PeerWire.ValidatorProof.newBuilder()
                    .setKey(ByteString.copyFrom(key.toBytes()))
                    .setSignature(ByteString.copyFrom(signature.toBytes()))
                    .build();
        }

        /** Throws {@link IllegalArgumentException} if the key or the signature is missing. */
        public static ValidatorProof fromWire(PeerWire.ValidatorProof wire) {
            return new ValidatorProof(
                    PublicKey.of(wire.getKey().toByteArray()),
                    Signature.of(wire.getSignature().toByteArray()));
        }
    }

    public static Hello of(Identity own, long instance, int listenPort, String software, String name) {
        return new Hello(
                own.chain(),
                instance,
                listenPort,
                PrintableText.ascii(software, MAX_TEXT - 3),
                PrintableText.ascii(name, MAX_TEXT - 3),
                own.validatorProof());
    }

    /** Why this node must refuse the sender of this hello; empty if it need not. */
    public Optional<ConnectionRefusal> refusal(Identity own, PeerId peer) {
        if (!chain.equals(own.chain())) {
            return Optional.of(ConnectionRefusal.of(
                    ConnectionRefusal.Cause.CHAIN,
                    "The peer has genesis " + chain.shortHex() + ", this node genesis "
                            + own.chain().shortHex() + ": compare the genesis files; a restarted chain has a new one"));
        }
        if (validator.isPresent() && !validator.get().verifies(peer, chain, own.scheme())) {
            return Optional.of(ConnectionRefusal.of(ConnectionRefusal.Cause.INVALID_PROOF));
        }
        return Optional.empty();
    }

    public byte[] encode() {
        PeerWire.Hello.Builder wire = PeerWire.Hello.newBuilder()
                .setProtocolVersion(VERSION)
                .setChainId(ByteString.copyFrom(chain.hash().toBytes()))
                .setInstance(instance)
                .setListenPort(listenPort)
                .setSoftware(software)
                .setName(name);
        validator.ifPresent(proof -> wire.setValidator(proof.toWire()));
        return wire.build().toByteArray();
    }

    /** The refusal for an encoded hello that does not begin with this protocol version; empty if it does. */
    public static Optional<ConnectionRefusal> versionRefusal(byte[] bytes) {
        long version = version(bytes);
        return version == VERSION
                ? Optional.empty()
                : Optional.of(ConnectionRefusal.of(
                        ConnectionRefusal.Cause.VERSION,
                        "The peer uses " + (version == 0 ? "an unknown handshake format" : "version " + version)
                                + ", this node version " + VERSION + ": run the same release of quorate on both"));
    }

    /** 0 if the bytes do not begin with a version. */
    private static long version(byte[] bytes) {
        CodedInputStream in = CodedInputStream.newInstance(bytes);
        try {
            return in.readTag() == VERSION_TAG ? Integer.toUnsignedLong(in.readUInt32()) : 0;
        } catch (IOException e) {
            return 0;
        }
    }

    /**
     * Decodes a hello that has no {@link #versionRefusal}.
     *
     * @throws IllegalArgumentException with a reason, if the bytes are malformed
     */
    public static Hello decode(byte[] bytes) {
        PeerWire.Hello wire = READER.read(bytes);
        if (wire.getListenPort() < 1 || wire.getListenPort() > MAX_PORT) {
            throw new IllegalArgumentException("invalid listen port in a hello");
        }
        return new Hello(
                new ChainId(Hash.of(wire.getChainId().toByteArray())),
                wire.getInstance(),
                wire.getListenPort(),
                PrintableText.ascii(wire.getSoftware(), MAX_TEXT),
                PrintableText.ascii(wire.getName(), MAX_TEXT),
                wire.hasValidator() ? Optional.of(ValidatorProof.fromWire(wire.getValidator())) : Optional.empty());
    }
}
