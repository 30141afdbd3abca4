package io.quorate.node.p2p.identity;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.PeerId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The first frame of each side, big-endian. The version will always come first, so that any two versions can recognize
 * each other:
 *
 * <pre>
 *   version 4 | chain id 32 | instance 8 | listen port 2 | software 1+n | name 1+n | validator key 2+n | proof 2+n
 * </pre>
 *
 * @param version of the wire protocol
 * @param chain the hash of the genesis
 * @param instance random number of this start of the node: distinguishes a restarted peer from a second connection
 * @param listenPort port on which the node accepts connections, 1 to 65535
 * @param software name and version, printable, at most 64 characters
 * @param name the operator's name for the node, printable, at most 64 characters
 * @param validator proof of the validator that the node runs, if any
 */
public record Hello(
        int version,
        ChainId chain,
        long instance,
        int listenPort,
        String software,
        String name,
        Optional<ValidatorProof> validator) {
    static final int VERSION = 5;
    static final int MAX_TEXT = 64;
    public static final int MAX_BYTES =
            4 + Hash.SIZE + 8 + 2 + 2 * (1 + MAX_TEXT) + 4 + PublicKey.MAX_BYTES + Signature.MAX_BYTES;

    private static final byte[] DOMAIN = "quorate.validator.peer.v1\0".getBytes(StandardCharsets.US_ASCII);

    /** A validator's statement that it runs at a peer: its signature over domain tag, chain id and peer id. */
    public record ValidatorProof(PublicKey key, Signature signature) {
        public static final int MAX_BYTES = 2 * Short.BYTES + PublicKey.MAX_BYTES + Signature.MAX_BYTES;

        static ValidatorProof sign(Signer validator, ChainId chain, PeerId peer) {
            return new ValidatorProof(validator.publicKey(), validator.sign(signedBytes(chain, peer)));
        }

        public boolean vouchesFor(PeerId peer, ChainId chain, SignatureScheme scheme) {
            return scheme.verify(key, signedBytes(chain, peer), signature);
        }

        public void encode(ByteBuffer out) {
            for (byte[] field : List.of(key.toBytes(), signature.toBytes())) {
                out.putShort((short) field.length).put(field);
            }
        }

        public static ValidatorProof decode(FrameReader in) {
            return new ValidatorProof(PublicKey.of(in.bytes(in.uint16())), Signature.of(in.bytes(in.uint16())));
        }
    }

    public static Hello of(Identity own, long instance, int listenPort, String software, String name) {
        return new Hello(
                VERSION,
                own.chain(),
                instance,
                listenPort,
                PrintableText.printable(software, MAX_TEXT - 3),
                PrintableText.printable(name, MAX_TEXT - 3),
                own.validatorProof());
    }

    /** Why this node must refuse the sender of this hello; empty if it need not. */
    public Optional<Refusal> refusal(Identity own, PeerId peer) {
        if (version != VERSION) {
            return Optional.of(
                    new Refusal(Refusal.Cause.VERSION, "protocol version " + version + " meets version " + VERSION));
        }
        if (!chain.equals(own.chain())) {
            return Optional.of(
                    new Refusal(
                            Refusal.Cause.CHAIN,
                            "these are different chains: the refused node has genesis " + chain.shortHex()
                                    + ", the other genesis " + own.chain().shortHex()
                                    + ". Genesis files must be equal to the byte: compare sha256sum; a restarted chain has a new one"));
        }
        if (validator.isPresent() && !validator.get().vouchesFor(peer, chain, own.scheme())) {
            return Optional.of(new Refusal(Refusal.Cause.OTHER, "the validator key does not vouch for the peer id"));
        }
        return Optional.empty();
    }

    private static byte[] signedBytes(ChainId chain, PeerId peer) {
        byte[] id = peer.text().getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(DOMAIN.length + Hash.SIZE + id.length)
                .put(DOMAIN)
                .put(chain.hash().toBytes())
                .put(id)
                .array();
    }

    public byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(MAX_BYTES);
        out.putInt(version).put(chain.hash().toBytes()).putLong(instance).putShort((short) listenPort);
        putText(out, software);
        putText(out, name);
        validator.ifPresentOrElse(proof -> proof.encode(out), () -> out.putInt(0)); // two empty fields
        byte[] bytes = new byte[out.position()];
        out.flip().get(bytes);
        return bytes;
    }

    private static void putText(ByteBuffer out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        out.put((byte) bytes.length).put(bytes);
    }

    /**
     * Reads a hello. If it has another version, reads only version and chain.
     *
     * @throws IllegalArgumentException with a reason, if the bytes are malformed
     */
    public static Hello decode(byte[] bytes) {
        FrameReader in = new FrameReader(bytes);
        int version = in.int32();
        ChainId chain = new ChainId(Hash.of(in.bytes(Hash.SIZE)));
        if (version != VERSION) {
            return new Hello(version, chain, 0, 0, "", "", Optional.empty());
        }
        long instance = in.int64();
        int port = in.uint16();
        String software = in.text(MAX_TEXT);
        String name = in.text(MAX_TEXT);
        byte[] key = in.bytes(in.uint16());
        byte[] signature = in.bytes(in.uint16());
        in.end();
        if ((key.length == 0) != (signature.length == 0)) {
            throw new IllegalArgumentException("a validator key without its proof");
        }
        Optional<ValidatorProof> proof = key.length == 0
                ? Optional.empty()
                : Optional.of(new ValidatorProof(PublicKey.of(key), Signature.of(signature)));
        return new Hello(version, chain, instance, port, software, name, proof);
    }
}
