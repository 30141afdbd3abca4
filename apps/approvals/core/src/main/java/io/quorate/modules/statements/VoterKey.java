package io.quorate.modules.statements;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.ssh.SshPublicKey;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A public key that signs statements. Our own Ed25519 keys sign as SSH keys do, so they are {@link Ssh} keys here. Two
 * keys are equal exactly if they accept the same signatures. Immutable.
 *
 * <p>Anybody can make many keys with one hash code, so keep keys in collections that {@link VoterKeys} sorts.
 */
public sealed interface VoterKey {
    /** What identifies the key's secret: equal for SSH keys that differ only in their type or application. */
    PublicKey material();

    /** A short name for people, as {@code ssh-keygen -l} prints it for an SSH key. */
    String fingerprint();

    /** The host whose pages can have this key sign, if it is a passkey. */
    default Optional<String> passkeyHost() {
        return Optional.empty();
    }

    record Ssh(SshPublicKey key) implements VoterKey {
        @Override
        public Optional<String> passkeyHost() {
            return key.passkeyHost();
        }

        @Override
        public PublicKey material() {
            return key.point();
        }

        @Override
        public String fingerprint() {
            return key.fingerprint();
        }

        /** The line of a {@code .pub} file. */
        @Override
        public String toString() {
            return key.toString();
        }
    }

    /** A post-quantum or hybrid key. The chain knows only its address, and each signature brings the whole key. */
    record PostQuantum(PublicKey address) implements VoterKey {
        public PostQuantum {
            byte[] bytes = address.toBytes();
            if (bytes.length != PublicKey.ADDRESS_BYTES
                    || ByteBuffer.wrap(bytes).getShort() <= PublicKey.ADDRESS_BYTES) {
                throw new IllegalArgumentException(
                        "a key is the line of an SSH public key, or a Quorate key or its address in hex");
            }
        }

        @Override
        public PublicKey material() {
            return address;
        }

        @Override
        public String fingerprint() {
            return address.toHex();
        }

        /** The address in hex. */
        @Override
        public String toString() {
            return address.toHex();
        }
    }

    /**
     * One of our own keys, or its address.
     *
     * @throws IllegalArgumentException if it has a length that no key has
     */
    static VoterKey of(PublicKey key) {
        return key.length() == 32 ? new Ssh(SshPublicKey.ofEd25519(key)) : new PostQuantum(key.address());
    }

    /**
     * Reads the line of an SSH public key, or one of our own keys or its address in hex. It reads what {@code toString}
     * returns.
     *
     * @throws IllegalArgumentException with a sentence for the user, if it is malformed or of a type that is not
     *     accepted
     */
    static VoterKey parse(String text) {
        boolean isHex = text.length() % 2 == 0 && text.matches("[0-9a-fA-F]+");
        return isHex ? of(PublicKey.fromHex(text)) : new Ssh(SshPublicKey.parse(text));
    }
}
