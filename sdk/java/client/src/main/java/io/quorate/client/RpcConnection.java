package io.quorate.client;

import io.quorate.api.http.HostText;
import io.quorate.api.http.TrustedNetwork;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.MethodKind;
import io.quorate.api.settings.TokenText;
import io.quorate.api.text.SavedText;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A JSON-RPC 2.0 connection over HTTP to one node at a time. Responses are not verified. A response longer than {@link
 * #MAX_RESPONSE_BYTES} fails. The environment variables {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}
 * choose a proxy; Java's own proxy settings are ignored. Thread-safe.
 *
 * <p>A read reflects all earlier writes and reads of this connection, on any node. With several nodes, a call fails
 * over to the next if one is unreachable, stale or overloaded, unless this could apply a change twice. One timeout
 * covers all attempts. See docs/concepts/consistency.md.
 */
public final class RpcConnection implements AutoCloseable {
    /** Maximum length of a response, in bytes: the longest result that a node sends, with its envelope. */
    public static final int MAX_RESPONSE_BYTES = 16 * 1024 * 1024 + 64 * 1024;

    /** Longer timeouts are capped at this one, so that nanoseconds do not overflow. */
    private static final Duration MAX_TIMEOUT = Duration.ofDays(36_500);

    private static final int MAX_PORT = 65_535;
    private static final Pattern SCHEME = Pattern.compile("(?i)^https?:");

    private final Session session;
    private final Duration timeout;
    private final Consistency consistency;
    /** The {@link System#nanoTime} at which all calls end. */
    private final long deadline;

    /**
     * A node to call.
     *
     * @param url such as {@code http://127.0.0.1:9944}; it must not contain a user name or password
     * @param token supplies the token for {@code Authorization: Bearer}, for each request, so that it can be replaced; see {@link TokenText#suppliedBy}
     * @param authorities whom to trust for an https URL; empty for the platform's authorities
     * @param trustedNetwork whether the token may be sent unencrypted, to an http URL outside loopback. The environment
     *     variable {@code QUORATE_CLIENT_TRUSTED_NETWORK=true} allows that too
     */
    public record Node(
            URI url, Supplier<Optional<String>> token, Optional<Authorities> authorities, boolean trustedNetwork) {
        /**
         * @throws IllegalArgumentException if it is not an HTTP URL or has a password
         */
        public Node {
            url = uri(url.toString());
        }

        /**
         * @throws IllegalArgumentException if it is not an HTTP URL or has a password
         */
        public Node(URI url, Supplier<Optional<String>> token, Optional<Authorities> authorities) {
            this(url, token, authorities, false);
        }

        /**
         * @throws IllegalArgumentException if it is not an HTTP URL or has a password, or the token has a line break or is too long
         */
        public Node(URI url, Optional<String> token) {
            token.ifPresent(TokenText::requireSendable);
            this(url, () -> token, Optional.empty());
        }

        /**
         * @throws IllegalArgumentException if it is not an HTTP URL or has a password, or the token has a line break or is too long
         */
        public Node(String url, Optional<String> token) {
            this(uri(url), token);
        }

        /** A copy that trusts only these authorities. */
        public Node trusting(Authorities others) {
            return new Node(url, token, Optional.of(others), trustedNetwork);
        }

        /** A copy whose token may, or may not, be sent unencrypted. */
        public Node trustedNetwork(boolean trusted) {
            return new Node(url, token, authorities, trusted);
        }

        /** Refuses a token that must not go to this URL: now, and at each request, since the supplier may get one later. */
        Node guarded() {
            if (trustedNetwork || !TrustedNetwork.isNeededFor(url, System.getenv())) {
                return this;
            }
            Supplier<Optional<String>> none = () -> {
                if (token.get().isPresent()) {
                    throw new IllegalArgumentException(TrustedNetwork.refusal(url, "call trustedNetwork(true) or set"));
                }
                return Optional.empty();
            };
            var _ = none.get();
            return new Node(url, none, authorities);
        }

        @Override
        public String toString() {
            return redacted(url.toString());
        }
    }

    /**
     * Creates a connection to the node at a URL. Sends nothing yet.
     *
     * @param url such as {@code http://127.0.0.1:9944}
     * @param timeout request timeout, in addition to the wait time of a call
     * @param token the token for {@code Authorization: Bearer}, if the node requires one
     * @throws IllegalArgumentException if it is not an HTTP URL, or the token would be sent {@linkplain Node unencrypted}
     */
    public RpcConnection(String url, Duration timeout, Optional<String> token) {
        this(List.of(new Node(url, token)), timeout);
    }

    /**
     * Creates a connection to the first of these nodes that answers. Sends nothing yet.
     *
     * @param timeout maximum time for a call at all nodes together, in addition to the wait time of a call
     * @throws IllegalArgumentException if there is no node, or a token would be sent {@linkplain Node unencrypted}
     */
    public RpcConnection(List<Node> nodes, Duration timeout) {
        this(
                new Session(nodes.stream().map(Node::guarded).toList(), System::nanoTime),
                min(timeout, MAX_TIMEOUT),
                Consistency.BOUNDED,
                System.nanoTime() + MAX_TIMEOUT.toNanos());
    }

    private RpcConnection(Session session, Duration timeout, Consistency consistency, long deadline) {
        this.session = session;
        this.timeout = timeout;
        this.consistency = consistency;
        this.deadline = deadline;
    }

    /**
     * A view of this connection whose reads have another consistency. Both share their sockets and their
     * {@link #height}.
     */
    public RpcConnection with(Consistency level) {
        return new RpcConnection(session, timeout, level, deadline);
    }

    /** A view of this connection whose calls share one deadline, this long from now. */
    public RpcConnection within(Duration time) {
        return new RpcConnection(
                session,
                timeout,
                consistency,
                System.nanoTime() + min(time, remaining()).toNanos());
    }

    /** Maximum time for a call, in addition to its wait time. */
    public Duration timeout() {
        return timeout;
    }

    /**
     * The greatest height of this connection's writes and reads, as the nodes reported it. It falls if a report was
     * false.
     */
    public Height height() {
        return new Height(Math.max(session.required(), session.reported().greatest()));
    }

    /**
     * Makes all later reads include this block, such as the {@link #height} of another process. Stale reads ignore it.
     * The connection never doubts this height, as it does those that nodes report.
     */
    public void observe(Height height) {
        session.require(height.number());
    }

    /** The heights that are only the word of nodes. */
    ReportedHeights reported() {
        return session.reported();
    }

    /**
     * Makes all later reads of this connection and its views fail with {@link HistoryChangedException} at a node that is on another
     * chain than that of the latest answer. Writes name that chain. Call this before you resume from a height or an index.
     */
    public void stayOnChain() {
        session.stayOnChain();
    }

    /**
     * Makes all later calls of this connection and its views name a chain. A node of any other refuses them with {@link
     * RpcErrorException#CHAIN_MISMATCH} before it does anything. A {@link VerifyingReader} does this for writes.
     */
    public void requireChain(ChainId chain) {
        session.requireChain(chain);
    }

    /** Like {@link #requireChain}, for the calls that may change something. */
    void verifyAgainst(ChainId chain) {
        session.verifyAgainst(chain);
    }

    /** Makes the next call begin at another node, if there is one. */
    public void failOver() {
        session.avoid(session.inFailoverOrder().getFirst());
    }

    /** Leaves the node whose error a check has refuted. The check may have moved on to another one, which is not to blame. */
    void failOverAfter(Exception refusal) {
        Optional<URI> blamed = refusal.getCause() instanceof Exception cause ? nodeOf(cause) : Optional.empty();
        if (blamed.isEmpty() || blamed.get().equals(url())) {
            failOver();
        }
    }

    boolean allowsStale() {
        return consistency == Consistency.STALE;
    }

    private Duration remaining() {
        return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** A URL, valid or not, without the parts in which people put secrets: user name, password and query. */
    public static String redacted(String url) {
        // A password may contain any character, so a question mark before an @ may be a part of it or begin the query.
        return url.replaceFirst("(?s)^(\\w+://)?.*\\?.*@.*", "$1...")
                .replaceFirst("(?s)^(\\w+://)?.*@", "$1")
                .replaceFirst("(?s)\\?.*", "");
    }

    /**
     * Whether a URL, valid or not, seems to contain a user name or password. Every {@code @} counts, because a password
     * with a slash in it would otherwise pass for a port and a path.
     */
    public static boolean hasUser(String url) {
        return url.contains("@");
    }

    private static URI uri(String text) {
        String url = SCHEME.matcher(SavedText.trimmed(text))
                .replaceFirst(scheme -> scheme.group().toLowerCase(Locale.ROOT));
        if (hasUser(url)) {
            throw new IllegalArgumentException(
                    "a node's URL must not contain a user name or password: pass a token instead");
        }
        try {
            URI uri = new URI(url);
            if (uri.getPort() == 0 || uri.getPort() > MAX_PORT) {
                throw new IllegalArgumentException(
                        "invalid node URL \"" + redacted(url) + "\": a port is from 1 to " + MAX_PORT);
            }
            if (uri.getHost() != null
                    && !HostText.isAmbiguous(uri.getHost())
                    && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
                return uri.getPath().isEmpty() ? uri.resolve("/") : uri;
            }
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("invalid node URL \"" + redacted(url) + "\": "
                    + e.getReason()); // the cause would repeat the whole URL
        }
        throw new IllegalArgumentException("invalid node URL \"" + redacted(url)
                + "\": write it as http://HOST:PORT or https://HOST:PORT, with a name or a full IP address");
    }

    /** The URL of the node that calls go to. */
    public URI url() {
        return session.inFailoverOrder().getFirst().url();
    }

    /** The URLs of all nodes. */
    public List<URI> urls() {
        return session.urls();
    }

    /** The node at which a call of this connection has had this failure, or one of its suppressed ones. */
    public Optional<URI> nodeOf(Exception failure) {
        return session.nodeOf(failure);
    }

    /**
     * Closes the sockets of this connection and of its views. Pending and later calls fail with a {@link ClosedConnectionException}.
     */
    @Override
    public void close() {
        session.close();
    }

    /** Names, for a message, the outgoing proxies through which nodes are called. */
    public List<String> proxies() {
        return session.proxies();
    }

    /**
     * Whether a node has ever answered this connection or one of its views, which shows that its settings were right.
     */
    public boolean hasHadAnswer() {
        return session.hasHadAnswer();
    }

    /** Whether a method makes the node sign a transaction, and may have done so although its call has failed like this. */
    public static boolean mayHaveSigned(String method, Exception failure) {
        return FailoverCall.kindOf(method) == MethodKind.SIGNED_WRITE && mayHaveRun(failure);
    }

    /** Whether a write may have taken effect, or still may, although its call has failed like this. */
    public static boolean mayHaveRun(Exception failure) {
        return RetryPolicy.mayHaveRun(failure);
    }

    /** A new, empty object for the parameters of a call. */
    public static ObjectNode parameters() {
        return Json.object();
    }

    /**
     * Calls a method and returns its result.
     *
     * @param wait how long the call asks the node to wait; added to the timeout
     * @throws RpcErrorException if the node answers with an error
     * @throws AccessException if TLS, a proxy or authentication fails
     * @throws IOException if there is no JSON-RPC response in time; a write may have taken effect. The failures of
     *     other nodes are attached as suppressed exceptions
     */
    public JsonNode call(String method, ObjectNode parameters, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        return newCall(method, parameters, wait).run();
    }

    /**
     * Like {@link #call}, but does not wait. The future fails with the exceptions that {@code call} throws. Cancelling
     * it closes the call's socket, but a write may still take effect.
     *
     * <p>A pending call occupies a socket and a virtual thread. The caller must limit the number of pending calls: by default,
     * a node accepts 1,000 connections from all its clients together.
     *
     * @param executor completes the future, and so runs its callbacks
     */
    public CompletableFuture<JsonNode> callAsync(
            String method, ObjectNode parameters, Duration wait, Executor executor) {
        return BackgroundCall.start(newCall(method, parameters, wait)::run, executor);
    }

    /** Like {@link #call}, for a result that is bound to a record, which restores what a lean answer leaves out. */
    JsonNode callLean(String method, ObjectNode parameters, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        return newCall(method, parameters, wait).lean().run();
    }

    FailoverCall newCall(String method, ObjectNode parameters, Duration wait) {
        Duration limit = min(timeout.plus(wait), remaining());
        return new FailoverCall(session, consistency, method, parameters, limit, wait);
    }

    /**
     * Like {@link #callAsync}, for several writes in one JSON-RPC batch. A node starts them in their order, and waits for them together,
     * but the chain may execute them in another.
     * They must be safe to repeat, because all are sent to the next node if the first call fails there without effect.
     *
     * @param calls the parameters of 1 to 100 calls, of at most 1 MiB together
     * @return the results before the first call that has failed, at least one. Later calls may have taken effect. The future fails if the
     *     first call does
     */
    public CompletableFuture<List<JsonNode>> callInOrder(String method, List<ObjectNode> calls, Executor executor) {
        FailoverCall batch =
                newCall(method, calls.getFirst(), Duration.ZERO).followedBy(calls.subList(1, calls.size()));
        boolean isSingle = calls.size() == 1;
        return BackgroundCall.start(
                () -> isSingle
                        ? List.of(batch.run())
                        : batch.run().valueStream().toList(),
                executor);
    }
}
