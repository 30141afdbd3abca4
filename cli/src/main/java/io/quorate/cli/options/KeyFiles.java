package io.quorate.cli.options;

import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.KeyDescription;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads a key from the file that an option names. */
public final class KeyFiles {
    private static final String EXTENSION = ".json";

    private KeyFiles() {}

    /** Asks for a passphrase only if the file is encrypted. */
    public static Signer load(String option, Path path, Optional<Path> passphraseFile, Terminal terminal) {
        String key = name(option, path);
        Keystore keystore = keystore(path);
        boolean withoutPassphrase =
                !keystore.describe(key).map(KeyDescription::encrypted).orElse(true) && passphraseFile.isEmpty();
        try (KeystorePassphrase keystorePassphrase =
                KeystorePassphrase.obtain(withoutPassphrase, passphraseFile, terminal, false)) {
            return keystore.load(key, keystorePassphrase.passphrase())
                    .map(KeyEntry::signer)
                    .orElseThrow(() -> OperatorException.usage(option + " " + path + ": no such key file"));
        }
    }

    /** Reads the public key, which needs no passphrase. */
    public static PublicKey publicKey(String option, Path path) {
        String key = name(option, path);
        return keystore(path)
                .describe(key)
                .map(KeyDescription::publicKey)
                .orElseThrow(() -> OperatorException.usage(option + " " + path + ": no such key file"));
    }

    private static String name(String option, Path path) {
        String name = String.valueOf(path.getFileName());
        if (!name.endsWith(EXTENSION) || !Files.isRegularFile(path)) {
            throw OperatorException.usage(
                    option + " " + path + ": no such key file (the name must end in " + EXTENSION + ")");
        }
        return name.substring(0, name.length() - EXTENSION.length());
    }

    private static Keystore keystore(Path path) {
        return Keystore.open(Optional.ofNullable(path.getParent()).orElse(Path.of(".")));
    }
}
