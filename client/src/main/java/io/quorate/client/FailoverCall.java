package io.quorate.client;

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
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonPointer;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One call, with failover between nodes under a single deadline (consistency.md, Clients). Used once. Its steps
 * run one after another on an executor, and none of them waits for a node.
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

    /** Where the answer to a read names its chain. */
    private static final List<JsonPointer> CHAIN_ID_POINTERS = Stream.of(
                    "/result/asOf/chainId", "/error/data/asOf/chainId", "/error/data/chainId")
            .map(JsonPointer::compile)
            .toList();

    private static final Pattern CHAIN_ID = Pattern.compile("[0-9a-f]{64}");

    /** A proxy that parses JSON may round numbers above 2^53. */
    private static final long MAX_ID = 1L << 52;

    /** The pause before nodes that lag are asked again. */
    private static final long LAG_PAUSE_MILLIS = 250;

    private final Session session;
    private final Consistency consistency;
    private final String method;
    private final MethodKind kind;
    private final ObjectNode parameters;

    /** Whether the chain executes this write at most once for each member, and there is another node to repeat it at. */
    private final boolean isOncePerMember;

    /** The member that may have signed the write already. */
    private Optional<String> signedBy = Optional.empty();

    /** The parameters of further calls of the method, which make the request a batch. */
    private List<ObjectNode> following = List.of();

    private boolean lean;

    private final long deadline;

    /** Nodes that lag are awaited for half of the timeout, so that the last attempt has time to get its answer. */
    private final long lagDeadline;

    private final boolean waits;
    /** Time spent on a failed node is not deducted, so that the next one can still finalize the transaction. */
    private Duration waitLeft;

    private final Executor executor;
    private final CompletableFuture<JsonNode> outcome = new CompletableFuture<>();

    private final List<Exception> failures = new ArrayList<>();

    /** The nodes whose latest answer was that they lag, with those answers. */
    private final List<Lagging> lagging = new ArrayList<>();
    /** The failure after which a write may have taken effect. */
    private Optional<Exception> ambiguous = Optional.empty();
    /** The most informative incomplete status so far. */
    private Optional<Reply> best = Optional.empty();

    /** Present while the call is repeated at a node that has made a linearizable read. */
    private Optional<Correction> correction = Optional.empty();

    /** The height of a linearizable read, and the {@link System#nanoTime} at which it began. */
    private record Correction(long height, long beganNanos) {}

    private record Lagging(HttpEndpoint node, RpcErrorException refusal) {}

    private record Reply(HttpEndpoint node, JsonNode result) {
        String status() {
            return result.path("status").asString("");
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
            Duration wait,
            Executor executor) {
        this.executor = executor;
        this.session = session;
        this.consistency = consistency;
        this.method = method;
        this.kind = kindOf(method);
        this.parameters = parameters.deepCopy();
        this.isOncePerMember = kind == MethodKind.SIGNED_WRITE
                && session.urls().size() > 1
                && Applications.libraries().stream().anyMatch(library -> library.isOncePerMember(method, parameters));
        this.deadline = System.nanoTime() + limit.toNanos();
        this.lagDeadline = deadline - limit.toNanos() / 2;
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

    /** Like {@link #start}, for a batch. Its result is the array of the results before the first call that has failed. */
    CompletableFuture<JsonNode> startWith(List<ObjectNode> further) {
        following = List.copyOf(further);
        return start();
    }

    /** Like {@link #start}, for a lean answer. */
    CompletableFuture<JsonNode> startLean() {
        lean = true;
        return start();
    }

    /** Sends the first request. Cancelling the future ends the call. */
    CompletableFuture<JsonNode> start() {
        tryNodes(session.inFailoverOrder().iterator());
        return outcome;
    }

    /**
     * Only the node whose response is returned to the caller changes the session's heights: a skipped node may be
     * Byzantine.
     */
    private void succeed(JsonNode result) {
        observe(result);
        outcome.complete(result);
    }

    private void fail(Exception failure) {
        if (failure instanceof RpcErrorException error) {
            observe(error.details());
        }
        outcome.completeExceptionally(failure);
    }

    private void tryNodes(Iterator<HttpEndpoint> nodes) {
        HttpEndpoint node = nodes.next();
        new NodeAttempt(node, !nodes.hasNext(), () -> {
                    if (nodes.hasNext() && !until(deadline).isZero()) {
                        tryNodes(nodes);
                    } else if (best.isEmpty()
                            && !lagging.isEmpty()
                            && until(lagDeadline).toMillis() > LAG_PAUSE_MILLIS) {
                        retryLaggingNodes();
                    } else {
                        settle();
                    }
                })
                .start();
    }

    private void retryLaggingNodes() {
        List<HttpEndpoint> nodes =
                lagging.stream().map(Lagging::node).distinct().toList();
        lagging.forEach(earlier -> failures.remove(earlier.refusal()));
        lagging.clear();
        CompletableFuture<Boolean> pause = new CompletableFuture<>();
        var _ = pause.thenRunAsync(() -> tryNodes(nodes.iterator()), executor)
                .handle((done, failure) -> failure != null && outcome.completeExceptionally(failure));
        ClientThreads.after(Duration.ofMillis(LAG_PAUSE_MILLIS), () -> pause.complete(true));
    }

    /** Ends a call to which no node has given a complete answer. */
    private void settle() {
        if (best.isEmpty()) {
            fail(reportedFailure());
            return;
        }
        Reply reply = best.get();
        session.prefer(reply.node());
        // If the later nodes failed, some wait time remains.
        if (!failures.isEmpty() && !reply.status().equals("EXECUTED") && waitLeft.toMillis() > 0) {
            new NodeAttempt(reply.node(), true, () -> succeed(best.orElseThrow().result())).start();
        } else {
            succeed(reply.result());
        }
    }

    /** The call at one node. It either ends the call or runs {@code next}. */
    private final class NodeAttempt {
        private final HttpEndpoint node;
        private final boolean last;
        private final Runnable next;
        private final int parts;
        private final long end;
        private boolean sent;

        /** @param last only the last node may use all the remaining time */
        NodeAttempt(HttpEndpoint node, boolean last, Runnable next) {
            this.node = node;
            this.last = last;
            this.next = next;
            this.parts = last ? 1 : 2;
            this.end = System.nanoTime() + until(deadline).toNanos() / parts;
        }

        void start() {
            if (isOncePerMember && session.memberOf(node).isEmpty()) {
                // The node may be gone by the time that its member matters.
                exchange(node, "system.identity", object(), end, this::identified, this::failed);
            } else {
                probe();
            }
        }

        private void identified(JsonNode identity) {
            identity.optional("member").ifPresent(member -> session.noteMember(node, member.asString("")));
            probe();
        }

        /** Whether another node may get the call although this one may have executed it. */
        private boolean isRepeatable() {
            return kind.isIdempotent()
                    || (isOncePerMember && session.memberOf(node).isPresent());
        }

        private void probe() {
            if (signedBy.isPresent() && !signedBy.equals(session.memberOf(node))) {
                next.run();
            } else if (!last && needsProbe(node)) {
                exchange(
                        node,
                        PROBE,
                        withReadOptions(object(), Consistency.BOUNDED),
                        end,
                        fresh -> send(),
                        this::failed);
            } else {
                send();
            }
        }

        private void send() {
            // A node must stop waiting early enough for its response to arrive.
            Duration wait = Duration.ofNanos(Math.min(
                    TimeUnit.NANOSECONDS.convert(waitLeft) / parts, until(end).toNanos() / 6 * 5));
            if (waits && TIMEOUT_PARAMETERS.containsKey(method)) {
                parameters.put(TIMEOUT_PARAMETERS.get(method), wait.toMillis());
            }
            sent = true;
            exchange(
                    node,
                    method,
                    kind == MethodKind.READ ? withReadOptions(parameters, consistency) : parameters,
                    isRepeatable() ? end : deadline,
                    result -> {
                        waitLeft = waitLeft.minus(wait);
                        if (kind == MethodKind.SUBMIT && result.has("receipt")) {
                            session.finalizedAt(node);
                        }
                        accept(new Reply(node, result)).ifPresentOrElse(FailoverCall.this::succeed, next);
                    },
                    this::failed);
        }

        private void failed(Exception failure) {
            session.failedAt(node, failure);
            if (!(failure instanceof RpcErrorException error)) {
                unanswered((IOException) failure);
            } else if (error.code() == RpcErrorException.STALE
                    && !error.isLagging()
                    && (!sent || kind == MethodKind.READ)
                    && mayHaveSentFalseHeight()) {
                repeatWithTrueHeight(error);
            } else {
                refused(error);
            }
        }

        /**
         * A node that refuses a height may be behind, or the node that reported the height may have lied. A
         * linearizable read settles this without trusting the latter: it includes every block that was final when it
         * began.
         */
        private void repeatWithTrueHeight(RpcErrorException refusal) {
            long began = System.nanoTime();
            Runnable giveUp = () -> {
                correction = Optional.empty();
                refused(refusal);
            };
            ObjectNode read = object().put("consistency", Consistency.LINEARIZABLE.label());
            exchange(
                    node,
                    PROBE,
                    read,
                    end,
                    result -> {
                        correction = Optional.of(new Correction(heightOfRead(result), began));
                        new NodeAttempt(node, last, giveUp).start();
                    },
                    failure -> giveUp.run());
        }

        private void refused(RpcErrorException e) {
            boolean retry = !sent
                    || (e.isNodeSpecific() && (isRepeatable() || (kind.isWrite() && e.hadNoEffect())))
                    || (isOncePerMember && isRepeatable() && e.mayHaveTakenEffect());
            if (e.isOverloadOfChain()) {
                session.finalizedAt(node);
            }
            if (!retry && ambiguous.isEmpty() && best.isEmpty()) {
                fail(e);
            } else if (e.isOverloadOfChain() && best.isPresent()) {
                // The others would refuse too, and an earlier node holds the transaction.
                failures.add(e);
                settle();
            } else {
                if (retry && e.isLagging()) {
                    lagging.add(new Lagging(node, e));
                }
                skip(e, sent && e.mayHaveTakenEffect());
            }
        }

        private void unanswered(IOException e) {
            boolean received = sent && mayHaveArrived(e);
            if (e instanceof HistoryChangedException
                    || e instanceof ClosedConnectionException
                    || (received && !isRepeatable())) {
                fail(e);
            } else {
                skip(e, received);
            }
        }

        private void skip(Exception failure, boolean mayHaveRun) {
            if (mayHaveRun && kind.isWrite()) {
                ambiguous = Optional.of(failure);
                signedBy = isOncePerMember ? session.memberOf(node) : Optional.empty();
            }
            failures.add(failure);
            session.avoid(node);
            next.run();
        }
    }

    static boolean mayHaveArrived(IOException failure) {
        return !(failure instanceof ConnectException
                || failure instanceof HttpConnectTimeoutException
                || AccessException.isPermanent(failure));
    }

    private boolean mayHaveSentFalseHeight() {
        return correction.isEmpty()
                && session.reported().needed()
                        > Math.max(
                                session.required(), parameters.path("minHeight").asLong(0));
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
    private Exception reportedFailure() {
        Exception reported = ambiguous
                .or(() -> failures.stream()
                        .filter(RpcErrorException.class::isInstance)
                        .findFirst())
                .orElseGet(() -> failures.getLast());
        failures.remove(reported);
        failures.forEach(reported::addSuppressed);
        return reported;
    }

    /** Adds the options of a read to its parameters. The caller's own {@code consistency} takes precedence. */
    private ObjectNode withReadOptions(ObjectNode given, Consistency level) {
        ObjectNode read = given.deepCopy();
        long height =
                Math.max(session.required(), correction.map(Correction::height).orElseGet(session.reported()::needed));
        String label = read.path("consistency").asString(level.label());
        if (!label.equals(Consistency.STALE.label())
                && height > read.path("minHeight").asLong(0)) {
            read.put("minHeight", height);
        }
        return read.put("consistency", label);
    }

    /** Sends a request. {@code onFailure} gets an {@link RpcErrorException} or an {@link IOException}. */
    private void exchange(
            HttpEndpoint node,
            String name,
            ObjectNode arguments,
            long end,
            Consumer<JsonNode> onResult,
            Consumer<Exception> onFailure) {
        if (outcome.isDone()) {
            return;
        }
        // Random, so that the answer to a request of another call or process cannot pass for this one's.
        long id = ThreadLocalRandom.current().nextLong(MAX_ID);
        JsonNode call = request(id, name, arguments);
        boolean isBatch = name.equals(method) && !following.isEmpty();
        if (isBatch) {
            ArrayNode batch = MAPPER.createArrayNode().add(call);
            following.forEach(next -> batch.add(request(id + batch.size(), name, next)));
            call = batch;
        }
        // rpc.md, Naming the chain and Lean answers.
        String query = session.chainFor(kind).map(chain -> "&chainId=" + chain).orElse("") + (lean ? "&lean=true" : "");
        CompletableFuture<HttpEndpoint.Response> posted;
        try {
            posted = node.post(MAPPER.writeValueAsBytes(call), query, until(end), executor);
        } catch (JacksonException e) {
            fail(e);
            return;
        }
        var _ = outcome.whenComplete((result, failure) -> posted.cancel(false));
        var _ = posted.handleAsync(
                        (response, failure) -> {
                            if (failure instanceof IOException unanswered) {
                                onFailure.accept(unanswered);
                            } else if (failure != null) {
                                outcome.completeExceptionally(failure);
                            } else {
                                try {
                                    onResult.accept(resultOf(node, response, id, isBatch));
                                } catch (RpcErrorException | IOException e) {
                                    onFailure.accept(e);
                                }
                            }
                            return true;
                        },
                        executor)
                // The call must also end if the step throws, or the executor rejects it.
                .exceptionally(outcome::completeExceptionally);
    }

    private static ObjectNode request(long id, String name, ObjectNode arguments) {
        return object().put("jsonrpc", "2.0").put("id", id).put("method", name).set("params", arguments);
    }

    private JsonNode resultOf(HttpEndpoint node, HttpEndpoint.Response response, long id, boolean isBatch)
            throws RpcErrorException, IOException {
        JsonNode parsed = parse(response.status(), response.body(), node.through(), isBatch);
        JsonNode answer = parsed.isArray() ? parsed.path(0) : parsed;
        // A node that refuses a request without reading it names no id.
        if (answer.hasNonNull("id") && answer.get("id").asLong(-1) != id) {
            throw new IOException("it answers another request: check any proxy in front of the node");
        }
        session.answered();
        JsonNode error = answer.path("error");
        boolean isMismatch = error.path("code").asInt(0) == RpcErrorException.CHAIN_MISMATCH;
        for (JsonPointer pointer : CHAIN_ID_POINTERS) {
            String chain = answer.at(pointer).asString("");
            if (!isMismatch && CHAIN_ID.matcher(chain).matches()) {
                session.answeredFrom(chain);
            }
        }
        if (error.isObject()) {
            throw new RpcErrorException(
                    error.path("code").asInt(0), error.path("message").asString("unknown error"), error.path("data"));
        }
        if (!isBatch) {
            return answer.path("result");
        }
        ArrayNode results = MAPPER.createArrayNode();
        for (JsonNode each : parsed) {
            if (!each.has("result") || each.path("id").asLong(-1) != id + results.size()) {
                break;
            }
            results.add(each.get("result"));
        }
        if (results.isEmpty()) {
            throw new IOException("the response does not answer the calls of the batch in their order");
        }
        return results;
    }

    /** Records the height of a snapshot that was read, of a write, or of the writes of a batch. */
    private void observe(JsonNode answer) {
        if (answer.isArray() && !following.isEmpty()) {
            answer.forEach(this::observe);
            return;
        }
        ReportedHeights reported = session.reported();
        correction.ifPresent(found -> reported.correct(found.height(), found.beganNanos()));
        if (kind != MethodKind.QUERY) {

            reported.add(Math.max(heightOfRead(answer), answer.path("height").asLong(0)));

            answer.path("results")
                    .forEach(vote -> reported.add(vote.path("height").asLong(0)));
        }
    }

    private static long heightOfRead(JsonNode answer) {
        return answer.path("asOf").path("height").asLong(0);
    }

    private static Duration until(long nanos) {
        return Duration.ofNanos(Math.max(0, nanos - System.nanoTime()));
    }

    private static JsonNode parse(int status, byte[] body, String through, boolean isBatch) throws IOException {
        try {
            JsonNode answer = UntrustedJson.read(MAPPER, body);
            JsonNode first = isBatch && answer.isArray() ? answer.path(0) : answer;
            if (first.has("result") || first.path("error").isObject()) {
                return answer;
            }
        } catch (JacksonException | IOException e) {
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
