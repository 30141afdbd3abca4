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
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Stores each token in a file, so that deleting it revokes a token of a stopped node. Release 0.7.0 reads the files {@code NAME.json}, and lets each token read
 * everything. A token that it would misread is therefore in {@code NAME.limited}, which counts only if the other file does not exist.
 */
record TokenDirectory(Path path) {
    private static final String SUFFIX = ".json";
    private static final String LIMITED_SUFFIX = ".limited";
    private static final int MAX_BYTES = 1 << 20;

    /** Token files and backups of 0.6.0 and earlier have this before the scopes for writes and attestations. */
    private static final Pattern OLD_PREFIX = Pattern.compile("^vote:(?=(write|attest):)");

    record Stored(
            @Doc("the token") Token token,

            @Doc("the hash of its secret; absent if it names an issuer")
            Optional<String> sha256) {
        /** What the token is looked up by. For one without a secret, this is nothing that a hash could be. */
        String key() {
            return sha256.orElse("jwt:" + token.name());
        }

        private boolean isLimited() {
            Rights rights = new Rights(Optional.empty(), new HashSet<>(token.scopes()));
            return rights.isLimitedToLogs()
                    || rights.namesPrivateLog()
                    || token.issuer().isPresent();
        }

        /** The token of a file {@code NAME.json}, which may read everything. */
        private Stored migrated() {
            List<String> scopes = new ArrayList<>();
            token.scopes().forEach(scope -> scopes.add(OLD_PREFIX.matcher(scope).replaceFirst("")));
            if (!scopes.isEmpty() && scopes.stream().allMatch(Rights::isForLog)) {
                scopes.add(Scope.READ.label());
            }
            return new Stored(
                    new Token(
                            token.name(),
                            scopes,
                            token.createdMillis(),
                            token.createdBy(),
                            token.expiresMillis(),
                            token.person(),
                            token.invitationExpiresMillis(),
                            token.issuer(),
                            token.claims()),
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
            if (!files(stored.token().name()).contains(file)) {
                throw new IllegalArgumentException("it holds a token of another name");
            }
            reader.accept(file.toString().endsWith(SUFFIX) ? stored.migrated() : stored);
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
            return all.filter(TokenDirectory::counts).sorted().toList();
        }
    }

    /** Whether an existing file is that of a token. */
    static boolean counts(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.endsWith(SUFFIX)
                || (name.endsWith(LIMITED_SUFFIX)
                        && !FileErrors.exists(file.resolveSibling(
                                name.substring(0, name.length() - LIMITED_SUFFIX.length()) + SUFFIX)));
    }

    void write(Stored stored) throws IOException {
        PrivateFile.createDirectories(path);
        PrivateFile.write(file(stored), encode(stored));
    }

    void replace(Stored stored) throws IOException {
        PrivateFile.replace(file(stored), encode(stored));
        delete(files(stored.token().name()).stream()
                .filter(other -> !other.equals(file(stored)))
                .toList());
    }

    private static byte[] encode(Stored stored) {
        return (Json.of(stored) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    void delete(String name) throws IOException {
        delete(files(name));
    }

    private void delete(List<Path> files) throws IOException {
        for (Path file : files) {
            if (Files.deleteIfExists(file)) {
                PrivateFile.syncDirectory(path); // or a power failure could bring the token back
            }
        }
    }

    /** Where the tokens are that wait for their confirmation. Release 0.7.0 does not look there, and so refuses them too. */
    TokenDirectory disabled() {
        return new TokenDirectory(path.resolve("disabled"));
    }

    /** Moves a token here from {@link #disabled}. */
    void enable(String name) throws IOException {
        Path file = disabled().files(name).stream()
                .filter(FileErrors::exists)
                .reduce((_, later) -> later)
                .orElseThrow(() -> new NoSuchFileException(name + SUFFIX));
        Files.move(file, path.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
        PrivateFile.syncDirectory(path);
    }

    /** The files that a token can be in. The one that takes precedence is the last. */
    List<Path> files(String name) {
        return List.of(path.resolve(name + LIMITED_SUFFIX), path.resolve(name + SUFFIX));
    }

    private Path file(Stored stored) {
        return path.resolve(stored.token().name() + (stored.isLimited() ? LIMITED_SUFFIX : SUFFIX));
    }
}
