package io.quorate.cli.rpc;

import io.quorate.api.http.ProxyException;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.Durations;
import io.quorate.client.AccessException;
import io.quorate.client.BehindPositionException;
import io.quorate.client.Consistency;
import io.quorate.client.HistoryChangedException;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.client.UnprovenException;
import io.quorate.node.errors.OperatorException;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Calls a node's JSON-RPC, with failover. Reports every failure as an OperatorException. Thread-safe. */
public record RpcClient(RpcConnection connection) {
    /** A node's default address. */
    public static final String DEFAULT_URL = "http://127.0.0.1:9944";

    static final String DEFAULT_TIMEOUT = "20s";

    /** Non-retryable errors: an invalid request, method or parameter, a missing permission, or another chain. */
    private static final List<Integer> NON_RETRYABLE = List.of(-32600, -32601, -32602, -32007, -32013);

    /**
     * Creates a client for the node at this URL.
     *
     * @throws OperatorException if the text is not a valid URL
     */
    public static RpcClient at(String url) {
        return at(url, Credentials.DEFAULT);
    }

    /** Creates a client with these credentials. */
    public static RpcClient at(String url, Credentials credentials) {
        return at(List.of(url), credentials);
    }

    /** Creates a client that fails over between these nodes, with the default timeout. */
    public static RpcClient at(List<String> urls, Credentials credentials) {
        return at(urls, credentials, Durations.parse(DEFAULT_TIMEOUT));
    }

    /** Creates a client that fails over to the next node when one is unreachable or stale. */
    static RpcClient at(List<String> urls, Credentials credentials, Duration timeout) {
        return new RpcClient(new RpcConnection(credentials.at(urls), timeout));
    }

    /** A view whose reads have this consistency. */
    public RpcClient with(Consistency level) {
        return new RpcClient(connection.with(level));
    }

    /** A view whose calls all end within this time from now. */
    public RpcClient within(Duration time) {
        return new RpcClient(connection.within(time));
    }

    public interface Call<T> {
        T of(QuorateClient client) throws RpcErrorException, IOException, InterruptedException;
    }

    /**
     * Makes calls through the typed client, all within one timeout.
     *
     * @param what the method, which an error names, and which decides whether a failure leaves a write in doubt
     * @throws OperatorException if the call fails
     */
    public <T> T typed(String what, Call<T> call) throws InterruptedException {
        return typed(what, Duration.ZERO, call);
    }

    /** Like {@link #typed(String, Call)}, with the requested wait added to the timeout. */
    public <T> T typed(String what, Duration wait, Call<T> call) throws InterruptedException {
        return within(connection.timeout().plus(wait)).typedSeries(what, call);
    }

    /** Like {@link #typed(String, Call)}, for a series of any length. Each of its calls has the whole timeout. */
    public <T> T typedSeries(String what, Call<T> call) throws InterruptedException {
        try {
            return call.of(new QuorateClient(connection));
        } catch (RpcErrorException e) {
            throw failure(what, what + ": " + describe(e), e);
        } catch (IOException e) {
            throw failure(what, String.valueOf(unreachable(e).getMessage()), e);
        }
    }

    private static OperatorException failure(String method, String problem, Exception cause) {
        return RpcConnection.mayHaveSigned(method, cause)
                ? OperatorException.inDoubt(problem, cause)
                : OperatorException.failure(problem, cause);
    }

    /**
     * Makes a call and returns its result.
     *
     * @throws OperatorException if the call fails
     */
    public <T extends Record> T call(String method, ObjectNode parameters, Class<T> type) throws InterruptedException {
        return typed(method, client -> tryCall(method, parameters, type));
    }

    public <T extends Record> T call(String method, Class<T> type) throws InterruptedException {
        return call(method, Json.object(), type);
    }

    /** Makes a call. Reports errors of the RPC and of the connection separately. */
    public <T extends Record> T tryCall(String method, ObjectNode parameters, Class<T> type)
            throws RpcErrorException, IOException, InterruptedException {
        return new QuorateClient(connection).call(method, parameters, type);
    }

    /** A member that the response must have. */
    public static <T> T required(Optional<T> member) {
        return member.orElseThrow(() -> OperatorException.failure("incomplete response: try another node"));
    }

    /** A node's error, with its hints translated to commands and options. */
    public static String describe(RpcErrorException e) {
        // Starts with the ledger's own code if there is one, because the documentation lists those.
        return e.data("code").map(word -> word + ": ").orElse("") + e.getMessage() + commandAdvice(e);
    }

    /**
     * The node's advice names methods and parameters, so this adds the commands and options that correspond to them.
     */
    private static String commandAdvice(RpcErrorException e) {
        if (e.code() == ErrorCode.NOT_FINAL_IN_TIME.number()) {
            return "; see quorate diagnose, and quorate tx " + e.data("txId").orElse("ID")
                    + e.data("expiryMillis").map(time -> " --expiry " + time).orElse("");
        }
        return e.code() == ErrorCode.STALE.number()
                ? "; see quorate diagnose; read-only commands accept --consistency stale"
                : "";
    }

    /** The error message for a call without a response. */
    public OperatorException unreachable(IOException e) {
        // The failures of earlier nodes are attached as suppressed exceptions.
        String where = e.getSuppressed().length == 0
                ? shown()
                : connection.urls().stream().map(RpcClient::shown).collect(Collectors.joining(" or "));
        String through = connection.proxies().isEmpty() ? "" : " through " + String.join(" or ", connection.proxies());
        String line;
        if (e instanceof ProxyException || e.getCause() instanceof ProxyException) {
            line = "cannot connect to " + where + ": " + e.getMessage()
                    + "; check --rpc and the proxy, or add the node's host to NO_PROXY";
        } else if (e instanceof HttpTimeoutException) {
            line = "request to " + where + through + " timed out";
        } else if (e instanceof ConnectException || e.getCause() instanceof ConnectException) {
            line = "cannot connect to " + where + through + ": start the node, or specify its address with --rpc URL"
                    + (connection.urls().stream().allMatch(Credentials::isLoopback)
                            ? ""
                            : "; a node accepts other machines only with --rpc-external");
        } else if (e instanceof SocketException || e instanceof EOFException) {
            line = "the server at " + where + (through.isEmpty() ? "" : ", reached" + through + ",")
                    + " closed the connection, possibly after accepting the request: the node may be stopping or"
                    + " overloaded, or listen only on loopback behind a forwarded port, as in a container without"
                    + " --rpc-external; otherwise check --rpc";
        } else if (e instanceof UnprovenException
                || e instanceof HistoryChangedException
                || e instanceof BehindPositionException) {
            line = where + ": " + e.getMessage();
        } else if (e instanceof AccessException access) {
            line = where + ": " + e.getMessage() + "; " + advice(access.reason());
        } else {
            line = "invalid response from " + where + ": " + e.getMessage();
        }
        return OperatorException.failure(line, e);
    }

    /** What the user can do about a failure. */
    public static String advice(AccessException.Reason reason) {
        return switch (reason) {
            case AUTHENTICATION -> "pass a token with --rpc-token-file";
            case CERTIFICATE ->
                "check that the node's certificate is for this host name and has not expired, and that --rpc-ca-file has its authority";
            case TLS -> "check whether --rpc needs http:// or https://";
            case FORBIDDEN -> "check the host name in --rpc";
            case PROXY_REFUSED -> "check --rpc, and the proxy's configuration";
            case PROXY_UNAVAILABLE -> "check that the node behind the proxy is running";
        };
    }

    /** The URL without the trailing slash, which the user has not typed. */
    public String shown() {
        return shown(connection.url());
    }

    private static String shown(URI url) {
        String text = RpcConnection.redacted(url.toString());
        return text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
    }

    /**
     * Says why a read had no answer, for a command that waits. Before the first answer, a refused token, certificate or
     * URL is a mistake in the options. After it, something around the command has changed, and may change back.
     *
     * @throws OperatorException if no node has ever answered, and trying again cannot help
     */
    public String reasonToRetry(IOException e) {
        return reason(e, !connection.hasHadAnswer());
    }

    /**
     * A node's error as a reason to wait.
     *
     * @throws OperatorException if waiting cannot help
     */
    public String reasonToRetry(RpcErrorException e) {
        if (NON_RETRYABLE.contains(e.code()) || e.isUnprovable()) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
        return describe(e);
    }

    /**
     * Says why a write had no answer, for a command that must now find out whether it took effect.
     *
     * @throws OperatorException if the write was refused on its way to every node, and so had no effect
     */
    public String reasonForDoubt(IOException e) {
        return reason(e, true);
    }

    private String reason(IOException e, boolean refusalIsFinal) {
        if (refusalIsFinal && AccessException.isPermanent(e)) {
            throw unreachable(e);
        }
        return String.valueOf(unreachable(e).getMessage());
    }
}
