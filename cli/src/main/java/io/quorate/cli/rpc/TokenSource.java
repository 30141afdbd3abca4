package io.quorate.cli.rpc;

import io.quorate.node.config.TokenFile;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The token of a file, read again for each request: a command that waits must outlive a restart of its node, which
 * replaces the operator's token. Thread-safe.
 */
final class TokenSource implements Supplier<Optional<String>> {
    private final Path file;
    private volatile Optional<String> last;

    private TokenSource(Path file, Optional<String> first) {
        this.file = file;
        this.last = first;
    }

    /** @throws OperatorException if the file has no token now */
    static TokenSource of(Path file) {
        if (Files.notExists(file) && file.toString().matches("[0-9a-f]{64}")) {
            // The argument looks like a token. The usual message about a missing file would print that secret.
            throw OperatorException.usage("--rpc-token-file takes the path of a file, not the token itself");
        }
        return new TokenSource(file, Optional.of(TokenFile.read(file)));
    }

    /** For a file that may appear later. */
    static TokenSource ifPresent(Path file) {
        return Files.exists(file) ? of(file) : new TokenSource(file, Optional.empty());
    }

    @Override
    public Optional<String> get() {
        // A pipe can be read only once.
        if (Files.isRegularFile(file)) {
            try {
                last = Optional.of(TokenFile.read(file));
            } catch (OperatorException e) {
                return last; // it is being replaced
            }
        }
        return last;
    }
}
