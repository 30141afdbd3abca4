package io.quorate.cli.rpc;

import io.quorate.api.settings.TokenSource;
import io.quorate.client.Authorities;
import io.quorate.client.RpcConnection;
import io.quorate.node.config.TokenFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** How a command authenticates to nodes, and whom it trusts to certify them (rpc-access.md, Commands and clients). */
public final class Credentials {
    /** The platform's authorities, and the operator's token for a node on this machine. */
    public static final Credentials DEFAULT = new Credentials(Optional.empty(), Optional.empty());

    /** The variable that holds a token itself. */
    public static final String VARIABLE = "QUORATE_RPC_TOKEN";

    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "[::1]");

    private final Optional<Supplier<Optional<String>>> token;
    private final Optional<Authorities> authorities;

    private Credentials(Optional<Supplier<Optional<String>>> token, Optional<Authorities> authorities) {
        this.token = token;
        this.authorities = authorities;
    }

    /**
     * Takes the token from the file, or else from the environment.
     *
     * @throws OperatorException if a file or the variable cannot be used
     */
    public static Credentials of(Optional<Path> tokenFile, Optional<Path> caFile, Map<String, String> environment) {
        return new Credentials(
                tokenFile.map(Credentials::fromFile).or(() -> fromVariable(environment)),
                caFile.map(
                        file -> FileErrors.explain("cannot read --rpc-ca-file " + file, () -> Authorities.read(file))));
    }

    private static Supplier<Optional<String>> fromFile(Path file) {
        if (TokenSource.isToken(file)) {
            throw OperatorException.usage("--rpc-token-file takes the path of a file, not the token itself");
        }
        return new TokenSource(file, Optional.of(TokenFile.read(file)));
    }

    private static Optional<Supplier<Optional<String>>> fromVariable(Map<String, String> environment) {
        String secret = environment.getOrDefault(VARIABLE, "").strip();
        if (!secret.matches("[!-~]*")) {
            throw OperatorException.usage(VARIABLE + " is not a token: it has spaces or unprintable characters");
        }
        return secret.isEmpty() ? Optional.empty() : Optional.of(() -> Optional.of(secret));
    }

    /**
     * The node at a URL, with these credentials.
     *
     * @throws OperatorException if the text is not an HTTP URL
     */
    public RpcConnection.Node at(String url) {
        refusePasswords(List.of(url));
        try {
            URI parsed = new RpcConnection.Node(url, Optional.empty()).url();
            return new RpcConnection.Node(parsed, token.orElseGet(() -> operatorToken(parsed)), authorities);
        } catch (IllegalArgumentException e) {
            throw OperatorException.usage(
                    "--rpc " + RpcConnection.redacted(url) + ": expected a URL such as " + RpcClient.DEFAULT_URL);
        }
    }

    /**
     * The nodes at the URLs of one {@code --rpc}, with these credentials.
     *
     * @throws OperatorException if one is not an HTTP URL
     */
    public List<RpcConnection.Node> at(List<String> urls) {
        // A comma in a password splits its URL, and the error about the first half would show a part of the password.
        refusePasswords(urls);
        return urls.stream().map(this::at).toList();
    }

    /**
     * Checks that no URL has a user name or password.
     *
     * @throws OperatorException if one has; the message repeats no part of any URL
     */
    public static void refusePasswords(List<String> urls) {
        if (urls.stream().anyMatch(RpcConnection::hasUser)) {
            throw OperatorException.usage(
                    "--rpc: a URL must not contain a user name or password, because nodes accept only tokens: remove it, and pass a token with --rpc-token-file");
        }
    }

    static boolean isLoopback(URI url) {
        return LOOPBACK.contains(url.getHost());
    }

    /** Whether the URL is that of a node on this machine which has left its operator's token for this user. */
    public static boolean hasOperatorToken(String url) {
        try {
            return operatorToken(new RpcConnection.Node(url, Optional.empty()).url())
                    .get()
                    .isPresent();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static Supplier<Optional<String>> operatorToken(URI url) {
        return TokenFile.ofPort(url.getPort())
                .filter(file -> isLoopback(url))
                .map(file -> Files.exists(file) ? fromFile(file) : new TokenSource(file, Optional.empty()))
                .orElse(Optional::empty);
    }
}
