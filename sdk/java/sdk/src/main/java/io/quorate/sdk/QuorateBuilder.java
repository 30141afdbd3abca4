package io.quorate.sdk;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.api.genesis.GenesisException;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.http.TrustedNetwork;
import io.quorate.api.settings.TokenSource;
import io.quorate.api.settings.TokenText;
import io.quorate.api.text.Nearest;
import io.quorate.api.text.Quoted;
import io.quorate.api.text.SavedText;
import io.quorate.client.Authorities;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.client.VerifyingReader;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Genesis;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The settings of a {@link Quorate} client. It needs URLs and a genesis, or a profile that has them. A setting that you give replaces
 * that of the profile. A wrong value, or a file that cannot be used, is an {@link IllegalArgumentException}. Not thread-safe.
 */
public final class QuorateBuilder {
    /** A node that is silent must leave time for the others, and for further attempts. */
    private static final int ATTEMPTS = 4;

    private static final Duration SHORTEST_ATTEMPT = Duration.ofSeconds(15);
    private static final Duration LONGEST_TIME = Duration.ofDays(365);
    private static final int MAX_KEY_FILE_BYTES = 1 << 20;

    private List<URI> urls = List.of();
    private Optional<Genesis> genesis = Optional.empty();
    private Optional<Supplier<Optional<String>>> token = Optional.empty();
    private Optional<Authorities> authorities = Optional.empty();
    private Optional<Boolean> trustedNetwork = Optional.empty();
    private Optional<Supplier<Signer>> key = Optional.empty();
    private Optional<char[]> passphrase = Optional.empty();
    private Optional<Profile> profile = Optional.empty();
    private Optional<TrustedBlock> trusted = Optional.empty();
    private Duration timeout = Duration.ofMinutes(1);
    private Duration maxAge = Duration.ofMinutes(5);
    private int bufferBytes = 32 << 20;
    private Duration maxBlock = ChronoUnit.FOREVER.getDuration();

    QuorateBuilder() {}

    /**
     * Sets the nodes, such as {@code https://node.example.org:9944}, in the order of failover. Unless you give a {@linkplain #key key},
     * they must all be your member's, because the node that signs an entry decides whose it is.
     */
    public QuorateBuilder urls(String... nodes) {
        return urls(List.of(nodes));
    }

    /** Like {@link #urls(String...)}. */
    public QuorateBuilder urls(Collection<String> nodes) {
        urls = parse(nodes);
        return this;
    }

    private static List<URI> parse(Collection<String> nodes) {
        return nodes.stream()
                .map(url -> new RpcConnection.Node(url, Optional.empty()).url())
                .toList();
    }

    /** Reads the genesis file of the chain. The client writes only to that chain, and verifies against it. */
    public QuorateBuilder genesis(Path file) {
        return genesis(readGenesis(file));
    }

    /** Like {@link #genesis(Path)}. */
    public QuorateBuilder genesis(Genesis chain) {
        genesis = Optional.of(chain);
        return this;
    }

    /** Uses the genesis of a built-in chain: {@code local4} for {@code quorate devnet}, or {@code dev}, {@code local} or {@code local4-pq}. */
    public QuorateBuilder developmentChain(String name) {
        return genesis(builtIn(name));
    }

    private static Genesis builtIn(String name) {
        if (!DevelopmentChains.NAMES.contains(name)) {
            throw new IllegalArgumentException("there is no development chain " + Quoted.of(name) + "; "
                    + Nearest.hint(name, DevelopmentChains.NAMES));
        }
        return GenesisFormat.parse(DevelopmentChains.bytes(name), "chain " + name);
    }

    private static Genesis readGenesis(Path file) {
        try {
            return SettingFiles.read("the genesis file", file, GenesisFormat::read);
        } catch (GenesisException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Sets the token that gives access to the nodes. Without a {@linkplain #key key}, the nodes sign the writes that it allows. */
    public QuorateBuilder token(String secret) {
        String stripped = TokenText.parse(secret);
        token = Optional.of(() -> Optional.of(stripped));
        return this;
    }

    /**
     * Like {@link #token(String)}, for a token that changes, such as one of an identity provider. The client calls the function for each
     * request, from several threads, so it should cache its token. If it throws or returns no token, the call is denied and nothing is sent.
     */
    public QuorateBuilder token(Supplier<String> current) {
        token = Optional.of(TokenText.suppliedBy(Objects.requireNonNull(current, "current")));
        return this;
    }

    /** Like {@link #token(String)}, from a file that only its owner may read. It is read again for each request, so you can replace it. */
    public QuorateBuilder tokenFile(Path file) {
        token = Optional.of(readToken(file));
        return this;
    }

    private static Supplier<Optional<String>> readToken(Path file) {
        if (TokenSource.isToken(file)) {
            throw new IllegalArgumentException("tokenFile takes the path of a file: pass the token itself to token");
        }
        return new TokenSource(file, Optional.of(SettingFiles.read("the token file", file, TokenSource::read)));
    }

    /**
     * Allows the token for {@code http} URLs outside loopback, where it is sent unencrypted. So does the environment variable {@code
     * QUORATE_CLIENT_TRUSTED_NETWORK=true}. Otherwise {@link #build} refuses such a URL.
     */
    public QuorateBuilder trustedNetwork(boolean isTrusted) {
        trustedNetwork = Optional.of(isTrusted);
        return this;
    }

    /** Trusts only the certificate authorities in this PEM file for {@code https} URLs, in place of those of the Java runtime. */
    public QuorateBuilder caFile(Path file) {
        authorities = Optional.of(readAuthorities(file));
        return this;
    }

    private static Authorities readAuthorities(Path file) {
        return SettingFiles.read("the certificate authorities", file, Authorities::read);
    }

    /** Signs all writes in this process, with a key that is registered for a member. The nodes of any member can then carry them. */
    public QuorateBuilder key(Signer signer) {
        Objects.requireNonNull(signer, "signer");
        key = Optional.of(() -> signer);
        return this;
    }

    /** Like {@link #key}, from a file that {@code quorate key generate} has written. An encrypted one needs a {@link #passphrase}. */
    public QuorateBuilder keyFile(Path file) {
        byte[] content = SettingFiles.read("the key file", file, path -> PrivateFile.read(path, MAX_KEY_FILE_BYTES));
        key = Optional.of(() -> unlock(file, content));
        return this;
    }

    /** Sets the passphrase of the key file. {@link #build} reads the array, so wipe it afterwards. */
    public QuorateBuilder passphrase(char[] characters) {
        passphrase = Optional.of(characters);
        return this;
    }

    private Signer unlock(Path file, byte[] content) {
        Optional<Passphrase> secret = passphrase.map(characters -> Passphrase.of(characters.clone()));
        try {
            return Keystore.load(file, content, secret).signer();
        } catch (KeystoreException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } finally {
            secret.ifPresent(Passphrase::wipe);
        }
    }

    /** Takes the settings from the profile that the {@code quorate} command would use: that of {@code QUORATE_PROFILE}, or the default one. */
    public QuorateBuilder defaultProfile() {
        profile = Optional.of(Profile.ofUser(Optional.empty(), System.getenv()));
        return this;
    }

    /** Takes the settings from a profile that {@code quorate profile set} has saved for this user. */
    public QuorateBuilder profile(String name) {
        profile = Optional.of(Profile.ofUser(Optional.of(name), System.getenv()));
        return this;
    }

    /** Takes the settings from a profile in another file, such as that of {@code quorate devnet --write-profiles}. */
    public QuorateBuilder profile(Path file, String name) {
        profile = Optional.of(Profile.in(file, Optional.of(name), System.getenv()));
        return this;
    }

    /** Makes proofs begin at a block that you know from another source, given as {@code HEIGHT:ID}, and not at the genesis. */
    public QuorateBuilder trustedBlock(String block) {
        trusted = Optional.of(TrustedBlock.parse(SavedText.trimmed(block)));
        return this;
    }

    /**
     * Sets for how long a call is repeated while the nodes are unavailable or overloaded. Its last attempt may add a quarter of that, or
     * up to 15 seconds if that is more. For an append, the time begins when all earlier ones have their outcome. The default is a minute.
     */
    public QuorateBuilder timeout(Duration time) {
        timeout = requireTime("timeout", time);
        return this;
    }

    /** Sets how old the block may be for which a read is proven. This bounds what a node can hide. The default is 5 minutes. */
    public QuorateBuilder maxAge(Duration age) {
        maxAge = requireTime("maxAge", age);
        return this;
    }

    private static Duration requireTime(String name, Duration time) {
        if (time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(LONGEST_TIME) > 0) {
            throw new IllegalArgumentException(name + " must be from 1 ms to 365 days, not " + time);
        }
        return time;
    }

    /** Sets the memory for appends that have no outcome yet, at least 64 KiB. While it is full, appends block. The default is 32 MiB. */
    public QuorateBuilder bufferBytes(int bytes) {
        if (bytes < Producer.MIN_BUFFER_BYTES) {
            throw new IllegalArgumentException(
                    "bufferBytes must be at least " + Producer.MIN_BUFFER_BYTES + ", not " + bytes);
        }
        bufferBytes = bytes;
        return this;
    }

    /**
     * Sets for how long an append may block while the {@linkplain #bufferBytes buffer} is full, like Kafka's {@code max.block.ms}. It then throws
     * with the reason {@link QuorateException.Reason#TIMED_OUT}. The client has not taken that entry, so neither its id nor its number is used,
     * and no flush reports it. With zero, an append never blocks. By default there is no limit.
     */
    public QuorateBuilder maxBlock(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("maxBlock must not be negative, but is " + time);
        }
        maxBlock = time;
        return this;
    }

    /** Creates the client. It connects with its first call. */
    public Quorate build() {
        List<RpcConnection.Node> nodes = nodes();
        Genesis chain = genesis.or(() -> profile.flatMap(QuorateBuilder::genesisOf))
                .orElseThrow(() -> missing("the chain's genesis", "genesis or developmentChain", "chain"));
        // An unknown signature scheme must be refused while there is nothing to close.
        var _ = new OfflineVerifier(chain);
        if (key.isEmpty()) {
            profile.flatMap(saved -> saved.file("key-file")).ifPresent(this::keyFile);
        }
        Optional<Signer> signer = key.map(Supplier::get);

        RpcConnection connection = new RpcConnection(nodes, timeOfAttempt());
        connection.requireChain(chain.chain());
        QuorateClient client = new QuorateClient(connection);
        Function<QuorateClient, VerifyingReader> readers = readers(chain, trusted, maxAge);
        ChainAccess access =
                new ChainAccess(chain, client, readers.apply(client), readers, new Retries(connection, timeout));
        Signing signing = signer.isPresent() ? new KeySigning(access, signer.get()) : new SigningByNode(access);
        return new Quorate(access, signing, new Producer(signing, bufferBytes, maxBlock));
    }

    private static Function<QuorateClient, VerifyingReader> readers(
            Genesis chain, Optional<TrustedBlock> start, Duration age) {
        return view -> new VerifyingReader(view, chain, start, age);
    }

    private Duration timeOfAttempt() {
        return timeout.compareTo(SHORTEST_ATTEMPT) < 0
                ? timeout
                : Duration.ofNanos(Math.max(SHORTEST_ATTEMPT.toNanos(), timeout.toNanos() / ATTEMPTS));
    }

    private static Optional<Genesis> genesisOf(Profile saved) {
        return saved.get("chain")
                .filter(DevelopmentChains.NAMES::contains)
                .map(QuorateBuilder::builtIn)
                .or(() -> saved.file("chain").map(QuorateBuilder::readGenesis));
    }

    private List<RpcConnection.Node> nodes() {
        List<URI> saved = profile.map(known -> parse(known.urls())).orElse(List.of());
        List<URI> all = urls.isEmpty() ? saved : urls;
        if (all.isEmpty()) {
            throw missing("the URL of a node", "urls", "rpc");
        }
        // profiles.md: a profile's token must not reach a node for which it was not meant.
        Optional<Profile> meant = profile.filter(known -> saved.containsAll(all));
        Supplier<Optional<String>> secret = token.or(() ->
                        meant.flatMap(known -> known.file("rpc-token-file")).map(QuorateBuilder::readToken))
                .orElse(Optional::empty);
        Optional<Authorities> trust = authorities.or(
                () -> meant.flatMap(known -> known.file("rpc-ca-file")).map(QuorateBuilder::readAuthorities));
        boolean isTrusted = trustedNetwork
                .or(() -> meant.flatMap(known -> known.get(TrustedNetwork.SETTING))
                        .map(Boolean::parseBoolean))
                .orElse(false);
        return all.stream()
                .map(url -> new RpcConnection.Node(url, secret, trust, isTrusted))
                .toList();
    }

    private IllegalArgumentException missing(String what, String method, String setting) {
        return new IllegalArgumentException("the client needs " + what + ": call " + method
                + profile.map(saved -> ", or set " + setting + " in the " + saved.description())
                        .orElse(", or name a profile"));
    }
}
