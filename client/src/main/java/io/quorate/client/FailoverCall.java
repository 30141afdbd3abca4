package io.quorate.client;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.application.ApplicationLibrary;
import io.quorate.api.application.Applications;
import io.quorate.api.json.UntrustedJson;
import io.quorate.api.rpc.MethodKind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One call, with failover between nodes under a single deadline (consistency.md, Clients). Used once, by one thread.
 */
final class FailoverCall {
    /** Bounds the memory of a parsed response, since each token takes about 50 bytes or more. */
    private static final int MAX_TOKENS = 1 << 20;

    private static final JsonMapper MAPPER = JsonMapper.builder(UntrustedJson.factory(StreamReadConstraints.builder()
                    .maxNestingDepth(64)
                    .maxTokenCount(MAX_TOKENS)
                    .maxStringLength(RpcConnection.MAX_RESPONSE_BYTES)
                    .build()))
            .build();

    /** A read that a stale node refuses. Every node has it, whatever its applications, and its answer is short. */
    private static final String PROBE = "chain.upgrade";

    /** The timeout parameter of each method that waits for a transaction. */
    private static final Map<String, String> TIMEOUT_PARAMETERS =
            Map.of("tx.submit", "waitMillis", "tx.wait", "timeoutMillis");

    /** The statuses without a receipt that another node may improve on, the least informative first. */
    private static final List<String> INCOMPLETE = List.of("UNKNOWN", "PENDING", "EXECUTED");

    private final Session session;
    private final Consistency consistency;
    private final String method;
    private final MethodKind kind;
    private final ObjectNode parameters;
    private final long deadline;
    private final boolean waits;
    /** Time spent on a failed node is not deducted, so that the next one can still finalize the transaction. */
    private Duration waitLeft;

    private final List<Exception> failures = new ArrayList<>();
    /** The failure after which a write may have taken effect. */
    private Optional<Exception> ambiguous = Optional.empty();
    /** The most informative incomplete status so far. */
    private Optional<Reply> best = Optional.empty();

    /** Present while the call is repeated at a node that has made a linearizable read. */
    private Optional<Correction> correction = Optional.empty();

    /** The height of a linearizable read, and the {@link System#nanoTime} at which it began. */
    private record Correction(long height, long beganNanos) {}

    private record Reply(HttpEndpoint node, JsonNode result) {
        String status() {
            return result.path("status").asText();
        }

        int rank() {
            return INCOMPLETE.indexOf(status());
        }
    }

    /**
     * Starts the call's timer.
     *
     * @param limit overall timeout
     * @param wait total server-side wait across all nodes, capped by the limit
     */
    FailoverCall(
            Session session,
            Consistency consistency,
            String method,
            ObjectNode parameters,
            Duration limit,
            Duration wait) {
        this.session = session;
        this.consistency = consistency;
        this.method = method;
        this.kind = kindOf(method);
        this.parameters = parameters.deepCopy();
        this.deadline = System.nanoTime() + limit.toNanos();
        this.waitLeft = wait;
        this.waits = !wait.isZero();
    }

    /** The applications are asked only about methods that the platform's table lacks. */
    static MethodKind kindOf(String method) {
        MethodKind kind = PlatformMethodKinds.of(method);
        if (kind != MethodKind.OTHER) {
            return kind;
        }
        for (ApplicationLibrary library : Applications.libraries()) {
            if (library.methodKind(method) != MethodKind.OTHER) {
                return library.methodKind(method);
            }
        }
        return MethodKind.OTHER;
    }

    static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /**
     * Only the node whose response is returned to the caller changes the session's heights: a skipped node may be
     * Byzantine.
     */
    JsonNode run() throws RpcErrorException, IOException, InterruptedException {
        try {
            JsonNode result = tryNodes();
            observe(result);
            return result;
        } catch (RpcErrorException e) {
            observe(e.details());
            throw e;
        }
    }

    private JsonNode tryNodes() throws RpcErrorException, IOException, InterruptedException {
        List<HttpEndpoint> nodes = session.inFailoverOrder();
        for (int i = 0; i < nodes.size(); i++) {
            Optional<JsonNode> result = attempt(nodes.get(i), i == nodes.size() - 1);
            if (result.isPresent()) {
                return result.get();
            }
            if (until(deadline).isZero()) {
                break;
            }
        }
        if (best.isEmpty()) {
            return fail();
        }
        Reply reply = best.get();
        session.prefer(reply.node());
        // The later nodes failed, so some wait time remains.
        boolean keepWaiting = !failures.isEmpty() && !reply.status().equals("EXECUTED") && waitLeft.toMillis() > 0;
        return keepWaiting
                ? attempt(reply.node(), true).orElseGet(() -> best.orElseThrow().result())
                : reply.result();
    }

    /**
     * Returns the result, or empty if the next node should be tried. Only the last node may use all the remaining time.
     */
    private Optional<JsonNode> attempt(HttpEndpoint node, boolean last)
            throws RpcErrorException, IOException, InterruptedException {
        int parts = last ? 1 : 2;
        long end = System.nanoTime() + until(deadline).toNanos() / parts;
        boolean sent = false;
        try {
            if (!last && needsProbe(node)) {
                var unused = exchange(node, PROBE, withReadOptions(object(), Consistency.BOUNDED), end);
            }
            // A node must stop waiting early enough for its response to arrive.
            Duration wait = Collections.min(List.of(
                    waitLeft.dividedBy(parts), until(end).multipliedBy(5).dividedBy(6)));
            if (waits && TIMEOUT_PARAMETERS.containsKey(method)) {
                parameters.put(TIMEOUT_PARAMETERS.get(method), wait.toMillis());
            }
            sent = true;
            JsonNode result = exchange(
                    node,
                    method,
                    kind == MethodKind.READ ? withReadOptions(parameters, consistency) : parameters,
                    kind.isIdempotent() ? end : deadline);
            waitLeft = waitLeft.minus(wait);
            if (kind == MethodKind.SUBMIT && result.has("receipt")) {
                session.finalizedAt(node);
            }
            return accept(new Reply(node, result));
        } catch (RpcErrorException e) {
            if (e.code() == RpcErrorException.STALE && (!sent || kind == MethodKind.READ) && mayHaveSentFalseHeight()) {
                Optional<JsonNode> repeated = repeatWithTrueHeight(node, last, end);
                if (repeated.isPresent()) {
                    return repeated;
                }
            }
            boolean retry =
                    !sent || (e.isNodeSpecific() && (kind.isIdempotent() || (kind.isWrite() && e.hadNoEffect())));
            if (!retry && ambiguous.isEmpty() && best.isEmpty()) {
                throw e;
            }
            if (sent && kind.isWrite() && e.mayHaveTakenEffect()) {
                ambiguous = Optional.of(e);
            }
            failures.add(e);
        } catch (IOException e) {
            boolean received = sent
                    && !(e instanceof ConnectException
                            || e instanceof HttpConnectTimeoutException
                            || AccessException.isPermanent(e));
            if (received && !kind.isIdempotent()) {
                throw e;
            }
            if (received && kind.isWrite()) {
                ambiguous = Optional.of(e);
            }
            failures.add(e);
        }
        session.avoid(node);
        return Optional.empty();
    }

    private boolean mayHaveSentFalseHeight() {
        return correction.isEmpty()
                && session.reported().needed()
                        > Math.max(
                                session.required(), parameters.path("minHeight").asLong());
    }

    /**
     * A node that refuses a height may be behind, or the node that reported the height may have lied. A linearizable
     * read settles this without trusting the latter: it includes every block that was final when it began.
     */
    private Optional<JsonNode> repeatWithTrueHeight(HttpEndpoint node, boolean last, long end)
            throws RpcErrorException, IOException, InterruptedException {
        long began = System.nanoTime();
        ObjectNode read = object().put("consistency", Consistency.LINEARIZABLE.label());
        try {
            correction = Optional.of(new Correction(heightOfRead(exchange(node, PROBE, read, end)), began));
        } catch (RpcErrorException | IOException e) {
            return Optional.empty(); // the caller reports the first refusal
        }
        Optional<JsonNode> result = attempt(node, last);
        if (result.isEmpty()) {
            correction = Optional.empty();
        }
        return result;
    }

    /** A stale node would accept a write and never finalize it, and would report an old head. A read detects this. */
    private boolean needsProbe(HttpEndpoint node) {
        if (kind == MethodKind.SUBMIT && waits && session.hasJustFinalized(node)) {
            // If the node is stale after all, the wait ends without a receipt, and the next node gets the transaction.
            return false;
        }
        return kind.isWrite() || (method.equals("chain.head") && consistency != Consistency.STALE);
    }

    private Optional<JsonNode> accept(Reply reply) {
        if (reply.status().equals("EXPIRED")
                && best.filter(known -> known.status().equals("EXECUTED")).isPresent()) {
            return Optional.empty(); // one of them is wrong, and only EXPIRED invites a duplicate
        }
        boolean incomplete =
                method.startsWith("tx.") && reply.rank() >= 0 && !reply.result().has("receipt");
        boolean pendingSuffices = !waits && reply.status().equals("PENDING") && best.isEmpty();
        if (!incomplete || pendingSuffices) {
            session.prefer(reply.node());
            return Optional.of(reply.result());
        }
        if (best.isEmpty() || reply.rank() >= best.get().rank()) {
            best = Optional.of(reply);
        }
        return Optional.empty();
    }

    /** A later node's rejection must not hide that an earlier node may have accepted the write. */
    private JsonNode fail() throws RpcErrorException, IOException {
        Exception reported = ambiguous
                .or(() -> failures.stream()
                        .filter(RpcErrorException.class::isInstance)
                        .findFirst())
                .orElseGet(() -> failures.get(failures.size() - 1));
        failures.remove(reported);
        failures.forEach(reported::addSuppressed);
        if (reported instanceof RpcErrorException error) {
            throw error;
        }
        throw (IOException) reported;
    }

    /** Adds the options of a read to its parameters. The caller's own {@code consistency} takes precedence. */
    private ObjectNode withReadOptions(ObjectNode given, Consistency level) {
        ObjectNode read = given.deepCopy();
        long height =
                Math.max(session.required(), correction.map(Correction::height).orElseGet(session.reported()::needed));
        String label = read.path("consistency").asText(level.label());
        if (!label.equals(Consistency.STALE.label())
                && height > read.path("minHeight").asLong()) {
            read.put("minHeight", height);
        }
        return read.put("consistency", label);
    }

    private JsonNode exchange(HttpEndpoint node, String name, ObjectNode arguments, long end)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode call =
                object().put("jsonrpc", "2.0").put("id", 1).put("method", name).set("params", arguments);
        HttpEndpoint.Response response = node.post(MAPPER.writeValueAsBytes(call), until(end));
        JsonNode answer = parse(response.status(), response.body(), node.through());
        session.answered();
        JsonNode error = answer.path("error");
        if (error.isObject()) {
            throw new RpcErrorException(
                    error.path("code").asInt(), error.path("message").asText("unknown error"), error.path("data"));
        }
        return answer.path("result");
    }

    /** Records the height of a snapshot that was read, of a write, or of the writes of a batch. */
    private void observe(JsonNode answer) {
        ReportedHeights reported = session.reported();
        correction.ifPresent(found -> reported.correct(found.height(), found.beganNanos()));
        if (kind != MethodKind.QUERY) {

            reported.add(Math.max(heightOfRead(answer), answer.path("height").asLong()));

            answer.path("results")
                    .forEach(vote -> reported.add(vote.path("height").asLong()));
        }
    }

    private static long heightOfRead(JsonNode answer) {
        return answer.path("asOf").path("height").asLong();
    }

    private static Duration until(long nanos) {
        return Duration.ofNanos(Math.max(0, nanos - System.nanoTime()));
    }

    private static JsonNode parse(int status, byte[] body, String through) throws IOException {
        try {
            JsonNode answer = UntrustedJson.read(MAPPER, body);
            if (answer.has("result") || answer.path("error").isObject()) {
                return answer;
            }
        } catch (IOException e) {
            // reported below with the received text
        }
        String text = new String(body, StandardCharsets.UTF_8).strip();
        Optional<AccessException> refused = AccessException.ofResponse(status, text, through);
        if (refused.isPresent()) {
            throw refused.get();
        }
        throw new HttpStatusException(status, text, through);
    }
}
