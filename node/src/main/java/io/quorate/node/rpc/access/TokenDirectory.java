package io.quorate.node.rpc.access;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import io.quorate.node.config.Problems;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Stores each token as {@code NAME.json}, so that deleting a file revokes a token of a stopped node. */
record TokenDirectory(Path path) {
    private static final String SUFFIX = ".json";
    private static final int MAX_BYTES = 1 << 20;

    record Stored(Token token, String sha256) {}

    /**
     * Release 0.3.0 does not start if a token has a scope that it does not know, but it ignores unknown fields. A node
     * that goes back can therefore list and revoke a token for writes, and honours its other scopes.
     */
    record FileContent(
            @Doc("the token, with read in place of a scope for writes")
            Token token,

            @Doc("the hash of its secret") String sha256,
            @Doc("the token's real scopes, if they differ") Optional<List<String>> scopes) {
        static FileContent of(Stored stored) {
            List<String> real = stored.token().scopes();
            List<String> known = real.stream()
                    .map(scope -> scope.startsWith(Rights.WRITE_AS) ? Scope.READ.label() : scope)
                    .distinct()
                    .toList();
            return new FileContent(
                    withScopes(stored.token(), known),
                    stored.sha256(),
                    known.equals(real) ? Optional.empty() : Optional.of(real));
        }

        Stored stored() {
            return new Stored(withScopes(token, scopes.orElse(token.scopes())), sha256);
        }

        private static Token withScopes(Token token, List<String> scopes) {
            return new Token(
                    token.name(),
                    scopes,
                    token.createdMillis(),
                    token.createdBy(),
                    token.expiresMillis(),
                    token.person(),
                    token.invitationExpiresMillis());
        }
    }

    /** @param reader throws an {@link IllegalArgumentException} for an invalid token */
    void forEach(Consumer<Stored> reader) {
        Problems problems = new Problems();
        for (Path file : FileErrors.explain("cannot list the tokens in " + path, this::files)) {
            problems.check(() -> read(file, reader));
        }
        problems.requireNone();
    }

    private void read(Path file, Consumer<Stored> reader) {
        byte[] bytes = FileErrors.explain("cannot read token file " + file, () -> PrivateFile.read(file, MAX_BYTES));
        try {
            Stored stored = Json.parse(Json.read(bytes), FileContent.class).stored();
            if (!file.equals(file(stored.token().name()))) {
                throw new IllegalArgumentException("it holds a token of another name");
            }
            reader.accept(stored);
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(
                    "token file " + file + " is damaged (" + e.getMessage()
                            + "): delete it, and create the token again",
                    e);
        }
    }

    private List<Path> files() throws IOException {
        if (Files.notExists(path)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(path)) {
            return all.filter(file -> file.toString().endsWith(SUFFIX)).sorted().toList();
        }
    }

    void write(Stored stored) throws IOException {
        PrivateFile.createDirectories(path);
        PrivateFile.write(file(stored.token().name()), encode(stored));
    }

    void replace(Stored stored) throws IOException {
        PrivateFile.replace(file(stored.token().name()), encode(stored));
    }

    private static byte[] encode(Stored stored) {
        return (Json.of(FileContent.of(stored)) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    void delete(String name) throws IOException {
        Files.deleteIfExists(file(name));
        PrivateFile.syncDirectory(path); // or a power failure could bring the token back
    }

    private Path file(String name) {
        return path.resolve(name + SUFFIX);
    }
}
