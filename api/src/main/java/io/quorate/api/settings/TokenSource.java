package io.quorate.api.settings;

import io.quorate.api.text.SavedText;
import io.quorate.crypto.keystore.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The token of a file, read again for each request: a client must outlive a restart of its node, which replaces the operator's
 * token, and the rotation of any other (client.md, Tokens that change). Thread-safe.
 */
public final class TokenSource implements Supplier<Optional<String>> {
    private static final int MAX_BYTES = 65_536;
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
        return checked(file, firstLine(file));
    }

    private static String firstLine(Path file) throws IOException {
        return SavedText.firstLine(new String(PrivateFile.read(file, MAX_BYTES), StandardCharsets.US_ASCII));
    }

    private static String checked(Path file, String token) {
        if (token.length() < MIN_CHARACTERS || !token.matches("[\\x21-\\x7e]+")) {
            throw new UnusableTokenException("token file " + file + " has no token in its first line: " + MIN_CHARACTERS
                    + " or more printable characters, no spaces");
        }
        if (token.length() > TokenText.MAX_CHARACTERS) {
            throw new UnusableTokenException(TokenText.tooLong("the token in " + file));
        }
        return token;
    }

    /** Whether a token or a JWT was given in place of a path. The usual message about a missing file would print that secret. */
    public static boolean isToken(Path file) {
        return file.toString().matches("[0-9a-f]{64}|eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]+") && !Files.exists(file);
    }

    /**
     * Returns the file's token, or the last one while the file is missing or empty, as it is during a replacement.
     *
     * @throws UnusableTokenException if the file has anything else, or cannot be read
     */
    @Override
    public Optional<String> get() {
        try {
            // A pipe can be read only once.
            String line = Files.isRegularFile(file) ? firstLine(file) : "";
            if (line.isEmpty()) {
                return last;
            }
            Optional<String> token = Optional.of(checked(file, line));
            last = token;
            return token;
        } catch (NoSuchFileException _) {
            return last;
        } catch (IOException e) {
            throw new UnusableTokenException("cannot read token file " + file + ": " + reasonOf(e), e);
        }
    }

    private static String reasonOf(IOException failure) {
        return failure instanceof FileSystemException known && known.getReason() != null
                ? known.getReason()
                : failure.getClass().getSimpleName();
    }
}
