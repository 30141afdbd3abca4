package io.quorate.api.settings;

import io.quorate.api.text.SavedText;
import io.quorate.crypto.keystore.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The token of a file, read again for each request: a client must outlive a restart of its node, which replaces the operator's
 * token, and the rotation of any other. Thread-safe.
 */
public final class TokenSource implements Supplier<Optional<String>> {
    private static final int MAX_BYTES = 4_096;
    private static final int MIN_CHARACTERS = 16;

    private final Path file;
    private volatile Optional<String> last;

    /** @param first the token until the file has one */
    public TokenSource(Path file, Optional<String> first) {
        this.file = file;
        this.last = first;
    }

    /**
     * Reads the token in the first line of a file (rpc-access.md, Tokens).
     *
     * @throws IOException if the file cannot be read, or other users can read it too
     * @throws IllegalArgumentException if that line is not a token
     */
    public static String read(Path file) throws IOException {
        String token = SavedText.firstLine(new String(PrivateFile.read(file, MAX_BYTES), StandardCharsets.US_ASCII));
        if (token.length() < MIN_CHARACTERS || !token.matches("[\\x21-\\x7e]+")) {
            throw new IllegalArgumentException("token file " + file + " has no token in its first line: "
                    + MIN_CHARACTERS + " or more printable characters, no spaces");
        }
        return token;
    }

    /** Whether a token was given in place of a path. The usual message about a missing file would print that secret. */
    public static boolean isToken(Path file) {
        return Files.notExists(file) && file.toString().matches("[0-9a-f]{64}");
    }

    @Override
    public Optional<String> get() {
        // A pipe can be read only once.
        if (Files.isRegularFile(file)) {
            try {
                last = Optional.of(read(file));
            } catch (IOException | IllegalArgumentException e) {
                return last; // it is being replaced
            }
        }
        return last;
    }
}
