package io.quorate.crypto.ssh;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.function.Predicate;

/**
 * A signature as {@code ssh-keygen -Y sign} makes it, with its public key. See encodings.md, SSH keys and signatures,
 * which narrows OpenSSH's PROTOCOL.sshsig and PROTOCOL.u2f. Decoding checks only the format, which is cheap. Immutable.
 */
public final class SshSignature {
    /** Maximum length of the binary form. */
    public static final int MAX_BYTES = 1024;

    private static final Armor ARMOR = new Armor("SSH SIGNATURE");
    private static final byte[] MAGIC = "SSHSIG".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;
    private static final String SHA_256 = "sha256";
    private static final String SHA_512 = "sha512";
    private static final String SUBJECT = "the SSH signature";
    private static final int ED25519_BYTES = 64;

    private final byte[] blob;
    private final SshPublicKey key;
    private final String namespace;
    private final String hashAlgorithm;
    private final Authenticator authenticator;
    private final Predicate<byte[]> signs;

    private SshSignature(byte[] blob) {
        this.blob = blob;
        SshReader in = new SshReader(blob, SUBJECT);
        in.require(Arrays.equals(in.bytes(MAGIC.length), MAGIC), "it does not begin with SSHSIG");
        in.require(in.uint32() == VERSION, "its version is not " + VERSION);
        // The key comes before the length, so that a long RSA signature is refused for its type.
        key = SshPublicKey.decode(in.string());
        in.require(blob.length <= MAX_BYTES, "it has more than " + MAX_BYTES + " bytes");
        namespace = in.name();
        in.require(in.string().length == 0, "its reserved field is not empty");
        hashAlgorithm = in.name();
        in.require(
                hashAlgorithm.equals(SHA_512) || hashAlgorithm.equals(SHA_256),
                "its hash algorithm is neither sha512 nor sha256");
        SshReader inner = new SshReader(in.string(), SUBJECT);
        in.end();

        inner.require(inner.name().equals(Authenticator.signatureType(key)), "its type is not that of its key");
        signs = key.type().isEcdsa ? ecdsa(key, inner.string()) : ed25519(key, inner);
        authenticator = Authenticator.read(key, inner);
        inner.end();
    }

    private static Predicate<byte[]> ecdsa(SshPublicKey key, byte[] numbers) {
        SshReader in = new SshReader(numbers, SUBJECT);
        BigInteger r = in.positiveInteger();
        BigInteger s = in.positiveInteger();
        in.end();
        return signed -> P256.verifies(key.point().toBytes(), signed, r, s);
    }

    private static Predicate<byte[]> ed25519(SshPublicKey key, SshReader in) {
        byte[] signature = in.string();
        in.require(signature.length == ED25519_BYTES, "it does not have " + ED25519_BYTES + " bytes");
        return signed -> SignatureSchemes.ed25519().verify(key.point(), signed, Signature.of(signature));
    }

    /**
     * Decodes the binary form.
     *
     * @throws IllegalArgumentException with a sentence for the user, if it is malformed, if its type of key is not
     *     accepted, or if a security key or passkey made it without its user
     */
    public static SshSignature decode(byte[] blob) {
        return new SshSignature(blob.clone());
    }

    /**
     * Reads the text that {@code ssh-keygen} writes.
     *
     * @throws IllegalArgumentException as {@link #decode}
     */
    public static SshSignature parse(String text) {
        return new SshSignature(ARMOR.read(text));
    }

    /**
     * Signs with one of our own Ed25519 keys. The bytes are those that {@code ssh-keygen} would produce with that key.
     *
     * @throws IllegalArgumentException if the key is of another scheme
     */
    public static SshSignature sign(Signer ed25519, String namespace, byte[] message) {
        SshPublicKey key = SshPublicKey.ofEd25519(ed25519.publicKey());
        byte[] signature = new SshWriter()
                .name(key.type().id)
                .string(ed25519.sign(signedData(namespace, SHA_512, message)).toBytes())
                .toBytes();
        return new SshSignature(new SshWriter()
                .bytes(MAGIC)
                .uint32(VERSION)
                .string(key.toBytes())
                .name(namespace)
                .name("")
                .name(SHA_512)
                .string(signature)
                .toBytes());
    }

    /** The key that the signature claims to be of. */
    public SshPublicKey key() {
        return key;
    }

    /** Whether it was made for this namespace, the {@code -n} of {@code ssh-keygen}. */
    public boolean hasNamespace(String expected) {
        return namespace.equals(expected);
    }

    /** Whether {@link #key} has signed this message in this namespace. Never throws. */
    public boolean verifies(String expectedNamespace, byte[] message) {
        return hasNamespace(expectedNamespace)
                && authenticator
                        .signedBytes(signedData(namespace, hashAlgorithm, message))
                        .filter(signs)
                        .isPresent();
    }

    private static byte[] signedData(String namespace, String hashAlgorithm, byte[] message) {
        return new SshWriter()
                .bytes(MAGIC)
                .name(namespace)
                .name("")
                .name(hashAlgorithm)
                .string(hashAlgorithm.equals(SHA_256) ? Sha256.hash(message).toBytes() : sha512(message))
                .toBytes();
    }

    private static byte[] sha512(byte[] message) {
        try {
            return MessageDigest.getInstance("SHA-512").digest(message);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the Java platform has no SHA-512", e);
        }
    }

    /** The binary form. */
    public byte[] toBytes() {
        return blob.clone();
    }

    /** The text that {@code ssh-keygen -Y verify} reads. */
    public String toText() {
        return ARMOR.write(blob);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SshSignature that && Arrays.equals(blob, that.blob);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(blob);
    }

    @Override
    public String toString() {
        return "SSH signature by " + key.fingerprint();
    }
}
