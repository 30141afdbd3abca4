package io.quorate.node.rpc.access;

import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.crypto.file.TextFile;
import io.quorate.crypto.hash.Sha256;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.health.Headroom;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The tokens that a node accepts. A change holds as soon as its method returns. Thread-safe; only the methods that
 * change a token block.
 *
 * <p>A secret has 256 random bits, so a plain hash protects it. It is looked up by that hash, so the time of the
 * look-up says nothing about it.
 *
 * <p>An expired token is kept until it is revoked, so that its holder learns why it is refused.
 *
 * <p>A token from a backup may have been revoked since, so it is disabled until the operator confirms it.
 *
 * <p>A token that names an issuer has no secret. A JWT of that issuer with its claims selects it.
 *
 * <p>A session begins as an invitation: a token whose secret gives no rights, and can be exchanged once for one that
 * does.
 */
public final class Tokens {
    /** The name of the token that a node creates at each start, for commands on its machine. */
    public static final String OPERATOR = "operator";

    private static final int MAX_TOKENS = 1_000;

    /** A token that lives no longer is meant to expire, such as that of one build. */
    private static final Duration SHORT_LIFETIME = Duration.ofDays(1);

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    private final Optional<TokenDirectory> directory;
    private final Map<String, Entry> byKey = new ConcurrentHashMap<>();
    private final AtomicLong revision = new AtomicLong();

    /** Why a token is no longer valid. */
    public sealed interface Invalid {
        /** The reason in words for the token's holder. */
        String text();

        /** The reason in a word, for metrics. */
        String label();

        /** The reason, and what the holder can do. */
        default String withAdvice() {
            return text() + ": ask the node's operator for a new one";
        }
    }

    private record Revoked() implements Invalid {
        @Override
        public String text() {
            return "the token was revoked";
        }

        @Override
        public String label() {
            return "unknown";
        }
    }

    private record Expired(Instant at) implements Invalid {
        @Override
        public String text() {
            return "the token expired at " + at;
        }

        @Override
        public String label() {
            return "expired";
        }
    }

    private record Disabled(String name) implements Invalid {
        @Override
        public String text() {
            return "the token is disabled, because it was restored from a backup";
        }

        @Override
        public String label() {
            return "disabled";
        }

        @Override
        public String withAdvice() {
            return text() + ": ask the node's operator to confirm it (quorate token create " + name + " --confirm)";
        }
    }

    /** A token that the node has or had. Open connections keep it, and so see each change. */
    public static final class Entry {
        private final Optional<String> sha256;
        private final List<ClaimRule> claims;
        private volatile Token token;
        private volatile Rights rights;
        private volatile boolean disabled;
        private volatile boolean revoked;

        private Entry(Token token, Optional<String> sha256) {
            this.sha256 = sha256;
            this.claims = token.claims().map(ClaimRule::parse).orElse(List.of());
            this.token = token;
            this.rights = rightsOf(token);
        }

        private Rights rightsOf(Token described) {
            return new Rights(Optional.of(this), new HashSet<>(described.scopes()));
        }

        public String name() {
            return token.name();
        }

        public Token token() {
            return token;
        }

        private boolean isInvitation() {
            return token.invitationExpiresMillis().isPresent();
        }

        public Rights rights() {
            return rights;
        }

        /** Why the token is no longer valid; empty if it is valid. */
        public Optional<Invalid> whyInvalid(Instant now) {
            if (revoked) {
                return Optional.of(new Revoked());
            }
            Token present = token;
            if (present.isExpiredAt(now)) {
                return present.expiry().map(Expired::new);
            }
            return disabled ? Optional.of(new Disabled(present.name())) : Optional.empty();
        }

        private void revoke() {
            revoked = true;
        }
    }

    private Tokens(Optional<TokenDirectory> directory) {
        this.directory = directory;
    }

    /** No tokens. Those that are created last until the node stops. */
    public static Tokens inMemory() {
        return new Tokens(Optional.empty());
    }

    /**
     * The tokens of a directory, which need not exist. Writes nothing.
     *
     * @throws io.quorate.node.errors.OperatorException if a file is unreadable or damaged
     */
    public static Tokens load(Path path) {
        TokenDirectory directory = new TokenDirectory(path);
        Tokens tokens = new Tokens(Optional.of(directory));
        directory.forEach(tokens::add);
        directory.disabled().forEach(tokens::addDisabled);
        return tokens;
    }

    /**
     * Adds the token in the content of a file, as {@link #load} would. Writes nothing.
     *
     * @throws io.quorate.node.errors.OperatorException if it is damaged
     */
    public void add(Path file, byte[] content) {
        new TokenDirectory(file.resolveSibling(""))
                .read(
                        file,
                        FileErrors.explain(
                                "cannot read token file " + file, () -> TextFile.content(content, file.toString())),
                        this::add);
    }

    private Entry add(TokenDirectory.Stored stored) {
        checkNew(stored);
        Entry entry = new Entry(stored.token(), stored.sha256());
        byKey.put(stored.key(), entry);
        return entry;
    }

    /** A restore into a base path in use can bring back a token whose name or secret another one has by now. That one counts. */
    private void addDisabled(TokenDirectory.Stored stored) {
        if (keyOf(stored.token().name()).isEmpty() && !byKey.containsKey(stored.key())) {
            add(stored).disabled = true;
        }
    }

    /** Adds the operator's token, which is not stored, and returns this. */
    public Tokens withOperator(String secret) {
        byKey.put(
                hash(secret),
                new Entry(
                        new Token(
                                OPERATOR,
                                List.of(Scope.ADMIN.label()),
                                0,
                                OPERATOR,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()),
                        Optional.of(hash(secret))));
        return this;
    }

    /** The SHA-256 hash of a secret, in hexadecimal. */
    public static String hash(String secret) {
        return Sha256.hash(secret.getBytes(StandardCharsets.UTF_8)).toHex();
    }

    /** The token with this secret, which may have expired. The secret of an invitation finds none. */
    public Optional<Entry> find(String secret) {
        return Optional.ofNullable(byKey.get(hash(secret))).filter(entry -> !entry.isInvitation());
    }

    /** The tokens, valid or not, whose claims a verified JWT of this issuer has. */
    public List<Entry> selectedBy(String issuer, JsonNode claims) {
        return ofIssuer(issuer)
                .filter(entry -> entry.claims.stream().allMatch(rule -> rule.matches(claims)))
                .toList();
    }

    private Stream<Entry> ofIssuer(String issuer) {
        return byKey.values().stream().filter(entry -> entry.token.issuer().equals(Optional.of(issuer)));
    }

    /** A number that changes after each change of what {@link #selectedBy} returns. */
    public long revision() {
        return revision.get();
    }

    /**
     * Exchanges the secret of an invitation for that of its session, and returns the session. One file holds first the
     * one and then the other, so no crash leaves both valid.
     *
     * @return empty if there is no such invitation, or it has expired
     */
    public synchronized Optional<Token> redeem(String invitation, String secret, Instant now) throws IOException {
        Entry invited = byKey.get(hash(invitation));
        if (invited == null
                || invited.disabled
                || now.toEpochMilli() >= invited.token.invitationExpiresMillis().orElse(Long.MIN_VALUE)) {
            return Optional.empty();
        }
        Token old = invited.token;
        Token session = new Token(
                old.name(),
                old.scopes(),
                old.createdMillis(),
                old.createdBy(),
                old.expiresMillis(),
                old.person(),
                Optional.empty());
        if (directory.isPresent()) {
            directory.get().replace(new TokenDirectory.Stored(session, Optional.of(hash(secret))));
        }
        byKey.remove(hash(invitation));
        byKey.put(hash(secret), new Entry(session, Optional.of(hash(secret))));
        return Optional.of(session);
    }

    /** All tokens but the operator's, by name. */
    public List<Token> list() {
        return byKey.values().stream()
                .map(entry -> entry.token)
                .filter(token -> !token.name().equals(OPERATOR))
                .sorted(Comparator.comparing(Token::name))
                .toList();
    }

    /** The names of the tokens that wait for their confirmation, in order. */
    public List<String> disabled() {
        return byKey.values().stream()
                .filter(entry -> entry.disabled)
                .map(Entry::name)
                .sorted()
                .toList();
    }

    /**
     * The room for more tokens, the time until the next ones expire, and the part that is enabled. It names no token, as only
     * admins may list them.
     */
    public List<Headroom> headroom(Instant now) {
        List<Token> all = list();
        long unconfirmed = byKey.values().stream()
                .filter(entry -> entry.disabled && !entry.token.isExpiredAt(now))
                .count();
        List<Lifetime> running = all.stream()
                .filter(token -> !token.isExpiredAt(now)
                        && token.invitationExpiresMillis().isEmpty())
                .flatMap(token ->
                        token
                                .expiry()
                                .map(end -> new Lifetime(Instant.ofEpochMilli(token.createdMillis()), end))
                                .stream())
                .filter(lifetime -> lifetime.length().compareTo(SHORT_LIFETIME) > 0)
                .toList();
        List<Instant> soon = running.stream()
                .filter(lifetime -> Headroom.endsSoon(lifetime.start(), lifetime.end(), now))
                .map(Lifetime::end)
                .sorted()
                .toList();
        return List.of(
                Headroom.of(
                        "tokens",
                        "this node's list of tokens",
                        (long) MAX_TOKENS - all.size(),
                        MAX_TOKENS,
                        "places",
                        "revoke the tokens that have expired or are no longer used"),
                new Headroom(
                        "token_lifetime",
                        running.stream()
                                .mapToDouble(lifetime -> lifetime.ratioLeft(now))
                                .min()
                                .orElse(1),
                        soon.isEmpty() ? Headroom.Level.ENOUGH : Headroom.Level.LOW,
                        "tokens and sessions that expire soon: " + soon.size()
                                + (soon.isEmpty() ? "" : ", the first at " + soon.getFirst()),
                        "find them with quorate token list, and replace them, or extend them with quorate token create NAME --change"
                                + " --expires WHEN"),
                new Headroom(
                        "enabled_tokens",
                        1 - (double) unconfirmed / Math.max(1, all.size()),
                        unconfirmed == 0 ? Headroom.Level.ENOUGH : Headroom.Level.LOW,
                        "tokens and sessions that are disabled, because they were restored from a backup: "
                                + unconfirmed,
                        "find them with quorate token list, revoke those that you had revoked since the backup, and enable the"
                                + " others with quorate token create --confirm-all"));
    }

    private record Lifetime(Instant start, Instant end) {
        Duration length() {
            return Duration.between(start, end);
        }

        double ratioLeft(Instant now) {
            return (double) Duration.between(now, end).toSeconds() / length().toSeconds();
        }
    }

    /**
     * Stores a token, and accepts it from now on.
     *
     * @param creator the caller's token, if it sent one
     * @throws IllegalArgumentException if the token is invalid, is not new, is one too many, or would outlive its
     *     creator
     */
    public void create(Token token, String sha256, Optional<Entry> creator) throws IOException {
        create(token, Optional.of(sha256), creator);
    }

    /** The same for any token. One that names an issuer has no hash. */
    public synchronized void create(Token token, Optional<String> sha256, Optional<Entry> creator) throws IOException {
        creator.ifPresent(entry -> checkCreator(entry, token));
        TokenDirectory.Stored stored = new TokenDirectory.Stored(token, sha256);
        checkNew(stored);
        Entry entry = new Entry(token, sha256);
        token.issuer().stream()
                .flatMap(this::ofIssuer)
                .forEach(other -> require(
                        !other.claims.containsAll(entry.claims) && !entry.claims.containsAll(other.claims),
                        "token \"" + other.name()
                                + "\" matches the same JWTs, and a JWT that matches two tokens is refused:"
                                + " change or revoke that token, or name other claims"));
        if (directory.isPresent()) {
            directory.get().write(stored);
        }
        byKey.put(stored.key(), entry);
        revision.incrementAndGet();
    }

    /**
     * Changes a token, and returns it. Its secret stays, and so does whether it is disabled.
     *
     * @param editor the caller's token, if it sent one
     * @return empty if there is no token of that name
     * @throws IllegalArgumentException if the token is a session, or would be invalid, expired, or outlive its editor
     */
    public synchronized Optional<Token> change(String name, Change change, Optional<Entry> editor, Instant now)
            throws IOException {
        Optional<Token> changed = preview(name, change, editor, now);
        if (changed.isPresent()) {
            Entry entry = named(name).orElseThrow();
            if (directory.isPresent()) {
                (entry.disabled ? directory.get().disabled() : directory.get())
                        .replace(new TokenDirectory.Stored(changed.get(), entry.sha256));
            }
            entry.rights = entry.rightsOf(changed.get());
            entry.token = changed.get();
        }
        return changed;
    }

    /** The new scopes and expiry of a token. What is empty stays as it is. */
    public record Change(Optional<List<String>> scopes, Optional<Long> expiresMillis) {}

    /** Checks and returns what {@link #change} would, and changes nothing. */
    public synchronized Optional<Token> preview(String name, Change change, Optional<Entry> editor, Instant now) {
        return named(name).map(entry -> {
            Token old = entry.token;
            require(
                    old.person().isEmpty(),
                    "token \"" + name + "\" is a person's session, which cannot be changed: invite the person again");
            // Whoever looks for the work of a leaked token must find both what it has created and what it has changed.
            String editorName = editor.map(Entry::name).orElse(OPERATOR);
            boolean isNamed = List.of(old.createdBy().split(",", -1)).contains(editorName);
            Token token = new Token(
                    name,
                    change.scopes().orElse(old.scopes()),
                    old.createdMillis(),
                    isNamed ? old.createdBy() : old.createdBy() + "," + editorName,
                    change.expiresMillis().or(old::expiresMillis),
                    Optional.empty(),
                    Optional.empty(),
                    old.issuer(),
                    old.claims());
            var _ = entry.rightsOf(token);
            checkExpiry(token, now);
            editor.ifPresent(caller -> checkCreator(caller, token));
            return token;
        });
    }

    /** Throws an {@link IllegalArgumentException} if the token has expired. */
    public static void checkExpiry(Token token, Instant now) {
        require(!token.isExpiredAt(now), "the expiry must be in the future: the node's time is " + now);
    }

    /**
     * Enables a token, unless it is enabled, and returns it; empty if there is none of that name.
     *
     * @param caller the caller's token, if it sent one
     * @throws IllegalArgumentException if it would outlive that one
     */
    public synchronized Optional<Token> confirm(String name, Optional<Entry> caller) throws IOException {
        Optional<Entry> entry = named(name);
        if (entry.isPresent() && entry.get().disabled) {
            caller.ifPresent(own -> checkCreator(own, entry.get().token));
            directory.orElseThrow().enable(name);
            entry.get().disabled = false;
        }
        return entry.map(Entry::token);
    }

    private Optional<Entry> named(String name) {
        return keyOf(name).filter(any -> !name.equals(OPERATOR)).map(byKey::get);
    }

    /**
     * Runs under the lock, so that the list of tokens after a revocation has all that the revoked token ever creates.
     */
    private static void checkCreator(Entry creator, Token token) {
        require(!creator.revoked, "a revoked token cannot create or change another");
        // Otherwise the holder of an admin token could undo its expiry.
        creator.token
                .expiry()
                .ifPresent(limit -> require(
                        token.isExpiredAt(limit),
                        "a token cannot outlive the token that creates, changes or confirms it: give it an expiry of "
                                + limit + " or earlier"));
    }

    private void checkNew(TokenDirectory.Stored stored) {
        Token token = stored.token();
        require(
                NAME.matcher(token.name()).matches(),
                "a token's name has up to 64 lower-case letters, digits, '.', '_' and '-', and begins with a letter or"
                        + " digit");
        require(!token.name().equals(OPERATOR), "the name \"operator\" is reserved: choose another");
        require(
                token.issuer().isPresent() == stored.sha256().isEmpty()
                        && token.issuer().isPresent() == token.claims().isPresent(),
                "a token has either the hash of a secret, or an issuer and claims");
        require(
                stored.sha256().stream().allMatch(HASH.asMatchPredicate()),
                "a hash has 64 lower-case hexadecimal digits");
        require(keyOf(token.name()).isEmpty(), exists(token.name()));
        require(!byKey.containsKey(stored.key()), "another token has this secret: use a new one");
        require(byKey.size() <= MAX_TOKENS, "this node has too many tokens: revoke one");
    }

    /** Why a new token cannot have the name of another. */
    public static String exists(String name) {
        return "token \"" + name
                + "\" exists: choose another name, or change that token in place (quorate token create " + name
                + " --change)";
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    /**
     * Revokes a token, and returns it; empty if there is none of that name.
     *
     * @throws IOException if its file remains; the token is then revoked until the node stops
     */
    public synchronized Optional<Token> revoke(String name) throws IOException {
        Optional<Entry> entry =
                keyOf(name).filter(any -> !name.equals(OPERATOR)).map(byKey::remove);
        entry.ifPresent(Entry::revoke);
        revision.incrementAndGet();
        if (entry.isPresent() && directory.isPresent()) {
            directory.get().disabled().delete(name);
            directory.get().delete(name);
        }
        return entry.map(revoked -> revoked.token);
    }

    private Optional<String> keyOf(String name) {
        return byKey.entrySet().stream()
                .filter(each -> each.getValue().token.name().equals(name))
                .map(Map.Entry::getKey)
                .findAny();
    }

    /** Whether a file in the directory of tokens is that of a token. */
    public static boolean isTokenFile(Path file) {
        return TokenDirectory.counts(file);
    }

    /** The files of a directory that the token of this name can be in. */
    public static List<Path> files(Path directory, String name) {
        return new TokenDirectory(directory).files(name);
    }

    /** The directory in which a node keeps its tokens. */
    public static Path directory(Path basePath) {
        return basePath.resolve("tokens");
    }

    /** The directory in which a node keeps the tokens that wait for their confirmation. */
    public static Path disabledDirectory(Path basePath) {
        return new TokenDirectory(directory(basePath)).disabled().path();
    }
}
