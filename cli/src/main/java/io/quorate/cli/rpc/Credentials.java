package io.quorate.cli.rpc;

import io.quorate.api.http.TrustedNetwork;
import io.quorate.api.settings.TokenSource;
import io.quorate.api.text.SavedText;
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
    public static final Credentials DEFAULT = new Credentials(Optional.empty(), Optional.empty(), Optional.empty());

    /** The variable that holds a token itself. */
    public static final String VARIABLE = "QUORATE_RPC_TOKEN";

    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "[::1]");

    private final Optional<Supplier<Optional<String>>> token;
    private final Optional<Authorities> authorities;

    /** The value of {@code --trusted-network}; empty if the command knows only the variable. */
    private final Optional<Boolean> trustedNetwork;

    private Credentials(
            Optional<Supplier<Optional<String>>> token,
            Optional<Authorities> authorities,
            Optional<Boolean> trustedNetwork) {
        this.token = token;
        this.authorities = authorities;
        this.trustedNetwork = trustedNetwork;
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
                        file -> FileErrors.explain("cannot read --rpc-ca-file " + file, () -> Authorities.read(file))),
                Optional.empty());
    }

    /** A copy for a command that has the option {@code --trusted-network}, with that value. */
    public Credentials withOption(boolean isTrusted) {
        return new Credentials(token, authorities, Optional.of(isTrusted));
    }

    private static Supplier<Optional<String>> fromFile(Path file) {
        if (TokenSource.isToken(file)) {
            throw OperatorException.usage("--rpc-token-file takes the path of a file, not the token itself");
        }
        return new TokenSource(file, Optional.of(TokenFile.read(file)));
    }

    private static Optional<Supplier<Optional<String>>> fromVariable(Map<String, String> environment) {
        String secret = SavedText.firstLine(environment.getOrDefault(VARIABLE, ""));
        if (!secret.matches("[!-~]*")) {
            throw OperatorException.usage(VARIABLE + " is not a token: it has spaces or unprintable characters");
        }
        return secret.isEmpty() ? Optional.empty() : Optional.of(() -> Optional.of(secret));
    }

    /**
     * The node at a URL, with these credentials.
     *
     * @throws OperatorException if the text is not an HTTP URL, or the token must not be sent there
     */
    public RpcConnection.Node at(String url) {
        if (token.isPresent()) {
            checkForToken(url, trustedNetwork);
        }
        URI parsed = parse(url);
        return new RpcConnection.Node(
                parsed, token.orElseGet(() -> operatorToken(parsed)), authorities, trustedNetwork.orElse(false));
    }

    private static URI parse(String url) {
        refusePasswords(List.of(url));
        try {
            return new RpcConnection.Node(url, Optional.empty()).url();
        } catch (IllegalArgumentException e) {
            throw OperatorException.usage(
                    "--rpc " + RpcConnection.redacted(url) + ": expected a URL such as " + RpcClient.DEFAULT_URL);
        }
    }

    /**
     * The nodes at the URLs of one {@code --rpc}, with these credentials.
     *
     * @throws OperatorException if one is not an HTTP URL, or the token must not be sent there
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

    /**
     * Checks that a token may be sent to a URL. The connection does that too, but cannot name the option.
     *
     * @param option the value of {@code --trusted-network}; empty if the command knows only the variable
     * @throws OperatorException if it may not
     */
    public static void checkForToken(String url, Optional<Boolean> option) {
        URI parsed = parse(url);
        if (!option.orElse(false) && TrustedNetwork.isNeededFor(parsed, System.getenv())) {
            throw OperatorException.usage(TrustedNetwork.refusal(
                    parsed, option.isPresent() ? "pass --" + TrustedNetwork.SETTING + " or set" : "set"));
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
