package io.quorate.crypto.ssh;

import io.quorate.crypto.hash.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * What a security key or a browser adds to an SSH signature, and signs with it. See encodings.md, SSH keys and
 * signatures.
 */
sealed interface Authenticator {
    /** One byte of flags, and a counter of four bytes. */
    int FLAGS_AND_COUNTER_BYTES = 5;

    /** The bytes that the key must have signed for these data; empty if the authenticator was asked for other data. */
    Optional<byte[]> signedBytes(byte[] data);

    /** The type that the signatures of a key have. */
    static String signatureType(SshPublicKey key) {
        return (key.passkeyHost().isPresent() ? "webauthn-" : "") + key.type().id;
    }

    /** Reads what follows the value of a signature. */
    static Authenticator read(SshPublicKey key, SshReader in) {
        if (!key.type().isSecurityKey) {
            return new None();
        }
        SecurityKey device = new SecurityKey(key.application(), in.bytes(FLAGS_AND_COUNTER_BYTES));
        if (key.passkeyHost().isPresent()) {
            return new Passkey(device, in);
        }
        if (!device.has(SecurityKey.USER_PRESENT)) {
            throw new IllegalArgumentException(
                    "the security key signed without being touched: use a key that was not created with no-touch-required");
        }
        return device;
    }

    /** An ordinary key signs the data themselves. */
    record None() implements Authenticator {
        @Override
        public Optional<byte[]> signedBytes(byte[] data) {
            return Optional.of(data);
        }
    }

    /** A FIDO authenticator. */
    final class SecurityKey implements Authenticator {
        private static final int USER_PRESENT = 0x01;
        private static final int USER_VERIFIED = 0x04;
        private static final int HAS_CREDENTIAL = 0x40;
        private static final int HAS_EXTENSIONS = 0x80;

        private final String application;
        private final byte[] flagsAndCounter;

        private SecurityKey(String application, byte[] flagsAndCounter) {
            this.application = application;
            this.flagsAndCounter = flagsAndCounter;
        }

        private boolean has(int flag) {
            return (flagsAndCounter[0] & flag) != 0;
        }

        @Override
        public Optional<byte[]> signedBytes(byte[] data) {
            return Optional.of(signedBytes(new byte[0], data));
        }

        private byte[] signedBytes(byte[] extensions, byte[] message) {
            return new SshWriter()
                    .bytes(Sha256.hash(application.getBytes(StandardCharsets.US_ASCII))
                            .toBytes())
                    .bytes(flagsAndCounter)
                    .bytes(extensions)
                    .bytes(Sha256.hash(message).toBytes())
                    .toBytes();
        }
    }

    /** A FIDO authenticator behind a browser, which passes the data as the challenge in its client data. */
    final class Passkey implements Authenticator {
        private final SecurityKey device;
        private final String origin;
        private final byte[] clientData;
        private final byte[] extensions;

        private Passkey(SecurityKey device, SshReader in) {
            this.device = device;
            origin = new String(in.string(), StandardCharsets.ISO_8859_1);
            clientData = in.string();
            extensions = in.string();
            in.require(
                    !device.has(SecurityKey.HAS_CREDENTIAL)
                            && device.has(SecurityKey.HAS_EXTENSIONS) == (extensions.length > 0),
                    "its flags do not match its content");
            if (!device.has(SecurityKey.USER_PRESENT) || !device.has(SecurityKey.USER_VERIFIED)) {
                throw new IllegalArgumentException(
                        "the passkey signed without verifying its user: use one that asks for a PIN, a fingerprint or a face");
            }
            String host = device.application;
            String site = origin.replaceFirst(":[0-9]{1,5}\\z", "");
            if (!site.equals("https://" + host) && !(host.equals("localhost") && site.equals("http://localhost"))) {
                throw new IllegalArgumentException("the passkey signed for a page that is not at https://" + host
                        + ": sign on a page of exactly that host");
            }
        }

        /**
         * Browsers write these members first and in this order, so that nobody has to parse JSON (WebAuthn, section
         * 5.8.1.2).
         */
        @Override
        public Optional<byte[]> signedBytes(byte[] data) {
            String expected = "{\"type\":\"webauthn.get\",\"challenge\":\""
                    + Base64.getUrlEncoder().withoutPadding().encodeToString(data) + "\",\"origin\":\"" + origin + "\"";
            String text = new String(clientData, StandardCharsets.ISO_8859_1);
            boolean matches = text.startsWith(expected) && !text.startsWith(",\"crossOrigin\":true", expected.length());
            return matches ? Optional.of(device.signedBytes(extensions, clientData)) : Optional.empty();
        }
    }
}
