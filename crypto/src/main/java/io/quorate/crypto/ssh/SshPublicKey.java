package io.quorate.crypto.ssh;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureSchemes;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An OpenSSH public key of Ed25519 or ECDSA P-256, possibly on a security key or as a passkey. See encodings.md, SSH
 * keys and signatures. Decoding checks only the format, which is cheap; {@link #isValid} checks the curve point.
 * Immutable.
 */
public final class SshPublicKey {
    private static final int ED25519_BYTES = 32;
    private static final String CURVE = "nistp256";
    private static final Pattern APPLICATION = Pattern.compile("ssh:[ -~]{0,124}");
    private static final Pattern HOST = Pattern.compile("(?=.{1,100}$)(?:[a-z0-9-]+\\.)*[a-z][a-z0-9-]*");
    private static final Pattern LINE = Pattern.compile("([!-~]+)[ \\t]+([A-Za-z0-9+/]+={0,2})(?:[ \\t][^\\r\\n]*)?");

    private final byte[] blob;
    private final SshKeyType type;
    private final byte[] point;
    private final String application;

    private SshPublicKey(byte[] blob) {
        this.blob = blob;
        SshReader in = new SshReader(blob, "the SSH key");
        type = SshKeyType.of(in.name());
        if (type.isEcdsa) {
            in.require(in.name().equals(CURVE), "its curve is not " + CURVE);
            point = in.string();
            in.require(
                    point.length == P256.POINT_BYTES && point[0] == P256.UNCOMPRESSED,
                    "its point is not in uncompressed form");
        } else {
            point = in.string();
            in.require(point.length == ED25519_BYTES, "its point does not have " + ED25519_BYTES + " bytes");
        }
        application = type.isSecurityKey ? in.name() : "";
        in.require(
                !type.isSecurityKey
                        || APPLICATION.matcher(application).matches()
                        || (type.isEcdsa && HOST.matcher(application).matches()),
                "its application is neither \"ssh:\" followed by at most 124 printable ASCII characters, nor the host name of an ECDSA passkey in lower case");
        in.end();
    }

    /**
     * Decodes the binary form, which a {@code .pub} file holds in base64.
     *
     * @throws IllegalArgumentException with a sentence for the user, if it is malformed or of a type that is not
     *     accepted
     */
    public static SshPublicKey decode(byte[] blob) {
        return new SshPublicKey(blob.clone());
    }

    /**
     * Reads the line of a {@code .pub} file: the type, the key in base64, and optionally a comment, which is dropped.
     *
     * @throws IllegalArgumentException as {@link #decode}; the message never repeats the text, which may be a private
     *     key
     */
    public static SshPublicKey parse(String text) {
        if (text.contains("PRIVATE KEY-----")) {
            throw new IllegalArgumentException("this is a private key: use the public key, whose file ends with .pub");
        }
        Matcher line = LINE.matcher(Armor.trim(text));
        if (!line.matches()) {
            throw new IllegalArgumentException(
                    "an SSH public key is one line such as \"ssh-ed25519 AAAA...\", as in a file that ends with .pub");
        }
        SshKeyType named = SshKeyType.of(line.group(1));
        SshPublicKey key = new SshPublicKey(Armor.decodeBase64(line.group(2), "the SSH key"));
        if (key.type != named) {
            throw new IllegalArgumentException(
                    "the SSH key is malformed: its line names another type than its content");
        }
        return key;
    }

    /**
     * The SSH form of one of our own Ed25519 keys.
     *
     * @throws IllegalArgumentException if the key has another length
     */
    public static SshPublicKey ofEd25519(PublicKey key) {
        return new SshPublicKey(new SshWriter()
                .name(SshKeyType.ED25519.id)
                .string(key.toBytes())
                .toBytes());
    }

    /** Whether the point is on its curve, in canonical form and of full order. No other key has a valid signature. */
    public boolean isValid() {
        return type.isEcdsa ? P256.isOnCurve(point) : SignatureSchemes.ed25519().isCanonicalKey(point());
    }

    /** The curve point. Keys that differ only in their type or application have the same point, and the same secret. */
    public PublicKey point() {
        return PublicKey.of(point);
    }

    /** The binary form. */
    public byte[] toBytes() {
        return blob.clone();
    }

    /** The fingerprint as {@code ssh-keygen -l} prints it. */
    public String fingerprint() {
        return "SHA256:"
                + Base64.getEncoder()
                        .withoutPadding()
                        .encodeToString(Sha256.hash(blob).toBytes());
    }

    /** The host whose pages can have this key sign, if it is a passkey. */
    public Optional<String> passkeyHost() {
        return type.isSecurityKey && !application.startsWith("ssh:") ? Optional.of(application) : Optional.empty();
    }

    SshKeyType type() {
        return type;
    }

    String application() {
        return application;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SshPublicKey that && Arrays.equals(blob, that.blob);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(blob);
    }

    /** The line of a {@code .pub} file, without a comment. */
    @Override
    public String toString() {
        return type.id + " " + Base64.getEncoder().encodeToString(blob);
    }
}
