package io.quorate.node.config;

import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the keystore's passphrase from the first line of a file, or else from the environment variable
 * {@code QUORATE_PASSPHRASE}.
 */
public final class PassphraseSource {
    public static final String VARIABLE = "QUORATE_PASSPHRASE";

    private static final int MAX_BYTES = 4_096;

    private PassphraseSource() {}

    /**
     * The passphrase; empty if neither a file nor the variable is given.
     *
     * @throws OperatorException if the file cannot be read, or other users can read it too
     */
    public static Optional<Passphrase> read(Optional<Path> file, Map<String, String> environment) {
        return file.map(path -> FileErrors.firstLine(
                        "cannot read passphrase file " + path, () -> PrivateFile.read(path, MAX_BYTES)))
                .or(() -> Optional.ofNullable(environment.get(VARIABLE)).filter(text -> !text.isEmpty()))
                .map(text -> Passphrase.of(text.toCharArray()));
    }

    /**
     * Writes a random passphrase to a new file that only its owner can read.
     *
     * @throws OperatorException if the file exists or cannot be written
     */
    public static void generate(Path file) {
        FileErrors.explain("cannot create passphrase file " + file, () -> {
            PrivateFile.createDirectories(file.toAbsolutePath().resolveSibling(""));
            return PrivateFile.write(
                    file, (Passphrase.generate(new SecureRandom()) + "\n").getBytes(StandardCharsets.US_ASCII));
        });
    }
}
