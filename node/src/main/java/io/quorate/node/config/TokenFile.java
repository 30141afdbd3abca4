package io.quorate.node.config;

import io.quorate.api.settings.TokenSource;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/** A bearer token in the first line of a file that only its owner may read (rpc-access.md, Tokens). */
public final class TokenFile {
    private static final int RANDOM_BYTES = 32;

    private TokenFile() {}

    /**
     * Reads the token.
     *
     * @throws OperatorException if the file cannot be read, other users can read it too, or its first line is not a
     *     token
     */
    public static String read(Path file) {
        try {
            return FileErrors.explain("cannot read token file " + file, () -> TokenSource.read(file));
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()));
        }
    }

    public static String random() {
        byte[] bytes = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /**
     * Writes a token to a file, and replaces the file if it exists.
     *
     * @throws OperatorException if the file cannot be written
     */
    public static void replace(Path file, String token) {
        FileErrors.explain("cannot replace token file " + file, () -> Files.deleteIfExists(file));
        create(file, token);
    }

    /**
     * Writes a token to a new file.
     *
     * @throws OperatorException if the file exists or cannot be written
     */
    public static void create(Path file, String token) {
        FileErrors.explain("cannot create token file " + file, () -> {
            PrivateFile.createDirectories(
                    Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file));
            return PrivateFile.write(file, (token + "\n").getBytes(StandardCharsets.US_ASCII));
        });
    }

    /**
     * The file in which a node leaves its operator's token for the commands of the same user, by RPC port. Each start
     * of a node makes a new token, because another process may take the port later and receive the old one. Empty if
     * the user has no home directory.
     */
    public static Optional<Path> ofPort(int port) {
        return Optional.ofNullable(System.getenv("XDG_STATE_HOME"))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .or(() -> Optional.of(Path.of(System.getProperty("user.home"), ".local", "state")))
                .filter(Path::isAbsolute)
                .map(state -> state.resolve("quorate").resolve("rpc-" + port + ".token"));
    }
}
