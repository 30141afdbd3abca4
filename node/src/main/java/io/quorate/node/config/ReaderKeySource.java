package io.quorate.node.config;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.KeystoreException;
import java.util.Optional;

/** Where a node has the key with which its member reads private logs. Implementations are thread-safe. */
public interface ReaderKeySource {

    /**
     * Reads the key, if there is one. It may appear or change while the node runs.
     *
     * @throws KeystoreException if its file cannot be read
     */
    Optional<KeyEntry> find();

    /**
     * Like {@link #find}, but creates the key if there is none.
     *
     * @throws KeystoreException also if its file cannot be written
     */
    KeyEntry findOrCreate();

    /** The publicly known key of a development member. */
    static ReaderKeySource of(DevelopmentKeys member) {
        return new Development(member);
    }

    /** The key of a node with these keys and settings. */
    static ReaderKeySource of(NodeKeys keys, NodeConfig config) {
        return config.identity().development().map(ReaderKeySource::of).orElseGet(() -> new Stored(keys));
    }

    /** See {@link #of(DevelopmentKeys)}. */
    record Development(DevelopmentKeys member) implements ReaderKeySource {

        @Override
        public Optional<KeyEntry> find() {
            return Optional.of(findOrCreate());
        }

        @Override
        public KeyEntry findOrCreate() {
            return member.key(KeyPurpose.READER);
        }
    }

    /** The file {@code reader.json} of the keystore. */
    record Stored(NodeKeys keys) implements ReaderKeySource {

        @Override
        public Optional<KeyEntry> find() {
            return keys.keystore()
                    .load(KeyPurpose.READER.id(), keys.passphrase())
                    .map(Stored::checked);
        }

        @Override
        public KeyEntry findOrCreate() {
            return checked(
                    keys.keystore().loadOrGenerate(KeyPurpose.READER.id(), KeyPurpose.READER, keys.passphrase()));
        }

        private static KeyEntry checked(KeyEntry key) {
            if (key.purpose() != KeyPurpose.READER) {
                throw new KeystoreException("the key file reader.json holds a key for "
                        + key.purpose().id() + ": move it away, and restore the reader key");
            }
            return key;
        }
    }
}
