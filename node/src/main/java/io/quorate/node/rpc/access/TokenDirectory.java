package io.quorate.node.rpc.access;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Stores each token as {@code NAME.json}, so that deleting a file revokes a token of a stopped node. */
record TokenDirectory(Path path) {
    private static final String SUFFIX = ".json";
    private static final int MAX_BYTES = 1 << 20;

    /** Token files and backups of 0.6.0 and earlier have this before the scopes for writes and attestations. */
    private static final Pattern OLD_PREFIX = Pattern.compile("^vote:(?=(write|attest):)");

    record Stored(
            @Doc("the token") Token token,
            @Doc("the hash of its secret") String sha256) {
        private Stored migrated() {
            List<String> scopes = token.scopes().stream()
                    .map(scope -> OLD_PREFIX.matcher(scope).replaceFirst(""))
                    .toList();
            return new Stored(
                    new Token(
                            token.name(),
                            scopes,
                            token.createdMillis(),
                            token.createdBy(),
                            token.expiresMillis(),
                            token.person(),
                            token.invitationExpiresMillis()),
                    sha256);
        }
    }

    /** @param reader throws an {@link IllegalArgumentException} for an invalid token */
    void forEach(Consumer<Stored> reader) {
        Problems problems = new Problems();
        for (Path file : FileErrors.explain("cannot list the tokens in " + path, this::files)) {
            problems.check(() -> read(
                    file,
                    FileErrors.explain("cannot read token file " + file, () -> PrivateFile.read(file, MAX_BYTES)),
                    reader));
        }
        problems.requireNone();
    }

    /** Gives the reader the token in the content of one of the directory's files. */
    void read(Path file, byte[] bytes, Consumer<Stored> reader) {
        try {
            Stored stored = Json.parse(Json.read(bytes), Stored.class);
            if (!file.equals(file(stored.token().name()))) {
                throw new IllegalArgumentException("it holds a token of another name");
            }
            reader.accept(stored.migrated());
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(
                    "token file " + file + " is damaged (" + e.getMessage()
                            + "): delete it, and create the token again",
                    e);
        }
    }

    private List<Path> files() throws IOException {
        if (!FileErrors.exists(path)) {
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
        return (Json.of(stored) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    void delete(String name) throws IOException {
        if (Files.deleteIfExists(file(name))) {
            PrivateFile.syncDirectory(path); // or a power failure could bring the token back
        }
    }

    /** Where the tokens are that wait for their confirmation. Release 0.7.0 does not look there, and so refuses them too. */
    TokenDirectory disabled() {
        return new TokenDirectory(path.resolve("disabled"));
    }

    /** Moves a token here from {@link #disabled}. */
    void enable(String name) throws IOException {
        Files.move(disabled().file(name), file(name), StandardCopyOption.ATOMIC_MOVE);
        PrivateFile.syncDirectory(path);
    }

    private Path file(String name) {
        return path.resolve(name + SUFFIX);
    }
}
