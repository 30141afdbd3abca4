package io.quorate.cli.options;

import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Options that choose a node's operator and consensus keys: from a node's keystore, or from the public development
 * keys.
 */
public final class OperatorKeyOptions {
    @Mixin
    private final DevelopmentKeyOptions development = new DevelopmentKeyOptions();

    @Option(names = "--base-path", paramLabel = "DIR", description = "Use the keys in this base path.")
    private Optional<Path> basePath = Optional.empty();

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "File with the passphrase on its first line. Default: QUORATE_PASSPHRASE, or a prompt.")
    private Optional<Path> passphraseFile = Optional.empty();

    @Option(names = "--no-passphrase", description = "Use unencrypted keys. For development chains only.")
    private boolean withoutPassphrase;

    /** Whether any keys were chosen. */
    public boolean isGiven() {
        return basePath.isPresent() || development.get().isPresent();
    }

    public Signer operator(Terminal terminal, SignatureScheme votes) {
        return developmentKeys()
                .map(keys -> keys.operator(votes).signer())
                .orElseGet(() -> load(KeyPurpose.OPERATOR.id(), terminal));
    }

    /** The consensus key. The scheme applies only to development keys. */
    public Signer consensus(Terminal terminal, SignatureScheme votes) {
        return developmentKeys()
                .map(keys -> keys.consensus(votes).signer())
                .orElseGet(() -> load(KeyPurpose.CONSENSUS.id(), terminal));
    }

    /** The keystore. Fails for development keys, which are in none. */
    Keystore keystore() {
        return keystore(basePath.orElseThrow(
                () -> OperatorException.usage("development keys are public and have no keystore: pass --base-path")));
    }

    /** The keystore under a base path, which must exist. */
    public static Keystore keystore(Path basePath) {
        Path directory = NodeKeys.directory(basePath);
        if (!Files.isDirectory(directory)) {
            throw OperatorException.failure("no keystore at " + directory + ": check --base-path");
        }
        return Keystore.open(directory);
    }

    KeystorePassphrase passphrase(Terminal terminal) {
        return KeystorePassphrase.obtain(withoutPassphrase, passphraseFile, terminal, false);
    }

    private Optional<DevelopmentKeys> developmentKeys() {
        Optional<DevelopmentKeys> keys = development.get();
        if (keys.isPresent() == basePath.isPresent()) {
            throw OperatorException.usage(
                    "specify either --base-path or one of --alice, --bob, --charlie, --dave, --eve, --ferdie");
        }
        return keys;
    }

    private Signer load(String name, Terminal terminal) {
        try (KeystorePassphrase keystorePassphrase = passphrase(terminal)) {
            return keystore()
                    .load(name, keystorePassphrase.passphrase())
                    .map(KeyEntry::signer)
                    .orElseThrow(() -> OperatorException.failure("key " + name + " not found: see quorate key list"));
        }
    }
}
