package io.quorate.node.rpc;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.QuotedName;
import io.quorate.chain.ChainFailures;
import io.quorate.node.metrics.RpcMetrics;
import io.quorate.node.rpc.access.Scope;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.port.StorageException;
import io.quorate.storage.ClosedStoreException;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Answers JSON-RPC 2.0 request bodies, independent of the transport. Thread-safe. */
public final class JsonRpc {
    private static final Logger LOG = LoggerFactory.getLogger(JsonRpc.class);
    private static final JsonNode NO_ID = NullNode.getInstance();

    /** Errors echo the id and are sent even when no memory is left for responses, so an id must be short. */
    private static final int MAX_ID_BYTES = 128;

    /** The scopes of the methods that the node may sign with the key of an instance. */
    private static final Set<Scope> AS_INSTANCE = EnumSet.of(Scope.VOTE, Scope.WRITE, Scope.APPEND, Scope.CALL);

    /** Enough for a call during which its instance gets two new keys. */
    private static final int MAX_REPEATS = 2;

    private final Map<String, RpcMethod> methods = new TreeMap<>();
    private final int maxBatch;
    private final Permissions permissions;
    private final Turns turns;
    private final RpcMetrics metrics;

    /** Lets other callers have their turns between two calls of a batch. */
    public interface Turns {
        /** Runs either {@code next} in the scope's next turn or, if the node is overloaded, {@code refuse}. */
        void resume(ResourceScope from, Runnable next, Runnable refuse);
    }

    /**
     * Creates a dispatcher for these methods.
     *
     * @param maxBatch maximum number of calls in one body
     * @throws IllegalArgumentException if two methods have the same name
     */
    public JsonRpc(
            RpcMetrics metrics, Collection<RpcMethod> methods, Permissions permissions, int maxBatch, Turns turns) {
        for (RpcMethod method : methods) {
            if (this.methods.put(method.name(), method) != null) {
                throw new IllegalArgumentException("duplicate RPC method: " + method.name());
            }
        }
        this.permissions = permissions;
        this.maxBatch = maxBatch;
        this.turns = turns;
        this.metrics = metrics;
    }

    /**
     * Runs the calls of a body and returns the response as JSON in UTF-8; empty if the body has only notifications.
     *
     * <p>The first call starts on this thread, and each further one in a turn of its own. The response is at most
     * slightly longer than the caller's limit.
     */
    public CompletableFuture<Optional<byte[]>> answer(byte[] body, Caller caller) {
        return answer(body, caller, Optional.empty(), CallObserver.NONE);
    }

    /** The same with an observer. If there is a refusal, it answers every call, and none is run. */
    public CompletableFuture<Optional<byte[]>> answer(
            byte[] body, Caller caller, Optional<RpcError> refusal, CallObserver observer) {
        return parseBody(body, request -> new Body(caller, refusal, observer).start(request, body));
    }

    /** The calls of one body, which start in their order. One thread at a time starts them. */
    private final class Body {
        private final Caller caller;
        private final Optional<RpcError> refusal;
        private final CallObserver observer;
        private final ResponseLimit limit;
        private final CallBatch batch = new CallBatch();
        /** Serialized, because a parsed call can take thirty times the memory that the caller is charged for. */
        private final Queue<byte[]> waiting = new ArrayDeque<>();

        private final List<CompletableFuture<Optional<byte[]>>> responses = new ArrayList<>();
        private final CompletableFuture<Boolean> started = new CompletableFuture<>();

        Body(Caller caller, Optional<RpcError> refusal, CallObserver observer) {
            this.observer = observer;
            this.caller = caller;
            this.refusal = refusal;
            this.limit = new ResponseLimit(caller);
        }

        CompletableFuture<Optional<byte[]>> start(JsonNode request, byte[] json) {
            if (!request.isArray()) {
                try {
                    return runOne(request, limit, runner(json), observer);
                } finally {
                    batch.started();
                }
            }
            request.forEach(call -> waiting.add(RpcJson.write(call)));
            takeTurn();
            return started.thenCompose(all -> joined(responses));
        }

        private Runner runner(byte[] call) {
            return (method, params) -> refusal.map(JsonRpc::failed)
                    .orElseGet(() -> withNewKey(run(method, params, caller, batch), method, call, MAX_REPEATS));
        }

        /**
         * Runs a call again if its instance's key was revoked while it waited, as when the instance gets other prefixes. Its
         * transaction had no effect. All checks are repeated, so the call succeeds only if the token and the new key allow it.
         */
        private CompletableFuture<RpcAnswer<JsonNode>> withNewKey(
                CompletableFuture<RpcAnswer<JsonNode>> attempt, String method, byte[] call, int repeats) {
            return attempt.thenCompose(answer -> {
                if (repeats == 0 || !lostItsKey(method, answer)) {
                    return attempt;
                }
                CompletableFuture<Boolean> turn = new CompletableFuture<>();
                CompletableFuture<RpcAnswer<JsonNode>> next = turn.thenCompose(granted ->
                        granted ? withNewKey(runAlone(method, call, caller), method, call, repeats - 1) : attempt);
                turns.resume(caller.from(), () -> turn.complete(true), () -> turn.complete(false));
                return next;
            });
        }

        private void takeTurn() {
            startNext(runner(waiting.element()));
            if (waiting.isEmpty()) {
                end();
            } else {
                turns.resume(caller.from(), this::takeTurn, this::end);
            }
        }

        private void startNext(Runner runner) {
            // Each result is serialized as soon as it is ready, to free the objects it was made of.
            responses.add(parse(waiting.remove(), call -> runOne(call, limit, runner, observer)));
        }

        /** Refuses the calls that have had no turn. */
        private void end() {
            while (!waiting.isEmpty()) {
                startNext((method, params) -> failed(notExecuted("the node is overloaded")));
            }
            batch.started();
            started.complete(true);
        }
    }

    private static RpcError notExecuted(String reason) {
        return RpcError.of(ErrorCode.OVERLOADED, "not executed: " + reason + "; send a smaller batch")
                .with("done", false);
    }

    /** Answers every call of a body with this error, without running any. */
    public CompletableFuture<Optional<byte[]>> refuse(byte[] body, RpcError error) {
        ResponseLimit limit = new ResponseLimit();
        Function<JsonNode, CompletableFuture<Optional<byte[]>>> refuse =
                call -> runOne(call, limit, (method, params) -> failed(error), CallObserver.NONE);
        return parseBody(
                body,
                request -> request.isArray()
                        ? joined(request.valueStream().map(refuse).toList())
                        : refuse.apply(request));
    }

    /** Answers a body with this error without parsing it. */
    public static CompletableFuture<Optional<byte[]>> refuseUnread(RpcError error) {
        return CompletableFuture.completedFuture(Optional.of(refusal(error)));
    }

    /** The response to a body that was not read. */
    public static byte[] refusal(RpcError error) {
        return RpcJson.write(failure(NO_ID, error));
    }

    /** Runs a call or refuses it. */
    private interface Runner {
        CompletableFuture<RpcAnswer<JsonNode>> run(String method, JsonNode params);
    }

    /** Never throws: a body holds its memory until it is answered. */
    private static CompletableFuture<Optional<byte[]>> parse(
            byte[] json, Function<JsonNode, CompletableFuture<Optional<byte[]>>> answer) {
        try {
            return answer.apply(RpcJson.read(json));
        } catch (RpcException e) {
            return refuseUnread(e.error());
        } catch (RuntimeException e) {
            return refuseUnread(internal(e));
        }
    }

    private CompletableFuture<Optional<byte[]>> parseBody(
            byte[] body, Function<JsonNode, CompletableFuture<Optional<byte[]>>> answer) {
        return parse(body, request -> {
            if (request.isArray() && request.isEmpty()) {
                return refuseUnread(invalid("a batch must not be empty"));
            }
            if (request.isArray() && request.size() > maxBatch) {
                return refuseUnread(
                        invalid("a batch may contain at most " + maxBatch + " calls, not " + request.size()));
            }
            return answer.apply(request);
        });
    }

    /** Limits the total length of the responses to one body. Thread-safe. */
    private static final class ResponseLimit {
        private final int maxBytes;
        private final Predicate<Integer> tryReserve;
        private final AtomicLong written = new AtomicLong();
        private volatile boolean exceeded;

        ResponseLimit() {
            maxBytes = Integer.MAX_VALUE;
            tryReserve = bytes -> true;
        }

        ResponseLimit(Caller caller) {
            maxBytes = caller.maxResponseBytes();
            tryReserve = caller::tryReserve;
        }

        /** Reserves bytes for one response. Returns an error if a limit is exceeded. */
        Optional<RpcError> reserve(int bytes) {
            if (written.addAndGet(bytes) > maxBytes) {
                exceeded = true;
                return Optional.of(RpcError.of(
                        ErrorCode.OVERLOADED, "the response exceeds " + maxBytes + " bytes: request less data"));
            }
            if (tryReserve.test(bytes)) {
                return Optional.empty();
            }
            exceeded = true;
            return Optional.of(RpcError.of(
                    ErrorCode.OVERLOADED, "the node's response buffers are full: retry later, or request less data"));
        }

        /** Whether a response did not fit: then later calls of the body are not run. */
        boolean exceeded() {
            return exceeded;
        }
    }

    /**
     * Serializes a response; empty for a notification. A result that does not fit is replaced by an error that carries
     * {@link RpcAnswer.Result#errorData}. Errors are never replaced, as the replacement would be about as long.
     */
    private static Optional<byte[]> serialized(
            ResponseLimit limit, JsonNode id, boolean notification, RpcAnswer<JsonNode> answer) {
        Optional<byte[]> bytes = notification ? Optional.empty() : Optional.of(RpcJson.write(response(id, answer)));
        Optional<RpcError> problem = bytes.flatMap(response -> limit.reserve(response.length));
        if (!(answer instanceof RpcAnswer.Result<JsonNode> result)) {
            return bytes;
        }
        if (notification || problem.isPresent()) {
            result.onUnsent().run();
        }
        return problem.map(error ->
                        RpcJson.write(failure(id, new RpcError(error.code(), error.message(), result.errorData()))))
                .or(() -> bytes);
    }

    private static CompletableFuture<Optional<byte[]>> joined(List<CompletableFuture<Optional<byte[]>>> calls) {
        return CompletableFuture.allOf(calls.toArray(new CompletableFuture<?>[0]))
                .thenApply(done -> array(calls));
    }

    private static Optional<byte[]> array(List<CompletableFuture<Optional<byte[]>>> calls) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (CompletableFuture<Optional<byte[]>> call : calls) {
            call.join().ifPresent(response -> {
                all.write(all.size() == 0 ? '[' : ',');
                all.writeBytes(response);
            });
        }
        if (all.size() == 0) {
            return Optional.empty();
        }
        all.write(']');
        return Optional.of(all.toByteArray());
    }

    /** Runs one call; empty for a notification. */
    private CompletableFuture<Optional<byte[]>> runOne(
            JsonNode request, ResponseLimit limit, Runner runner, CallObserver observer) {
        JsonNode id = request.path("id");
        boolean validId = id.isMissingNode()
                || id.isNumber()
                || id.isNull()
                || (id.isString() && RpcJson.write(id).length <= MAX_ID_BYTES);
        JsonNode echoed = validId && !id.isMissingNode() ? id : NO_ID;
        Optional<RpcError> problem = problem(request, validId);
        if (problem.isPresent()) {
            RpcAnswer<JsonNode> refused = new RpcAnswer.Failure<>(problem.get());
            return CompletableFuture.completedFuture(serialized(limit, echoed, false, refused));
        }
        boolean notification = id.isMissingNode();
        String method = request.path("method").stringValue();
        Consumer<RpcAnswer<JsonNode>> observed =
                observer.began(Optional.ofNullable(methods.get(method)), request.path("params"));
        if (limit.exceeded()) {
            RpcAnswer<JsonNode> refused =
                    new RpcAnswer.Failure<>(notExecuted("earlier calls in the batch filled the response buffer"));
            observed.accept(refused);
            return CompletableFuture.completedFuture(serialized(limit, echoed, notification, refused));
        }
        Consumer<Optional<ErrorCode>> ended = metrics.begin(methods.containsKey(method) ? method : RpcMetrics.UNKNOWN);
        return runner.run(method, request.path("params"))
                .exceptionally(failure -> new RpcAnswer.Failure<>(internal(failure)))
                .thenApply(answer -> {
                    ended.accept(
                            answer instanceof RpcAnswer.Failure<JsonNode> failed
                                    ? Optional.of(failed.error().code())
                                    : Optional.empty());
                    observed.accept(answer);
                    return serialized(limit, echoed, notification, answer);
                });
    }

    private static Optional<RpcError> problem(JsonNode request, boolean validId) {
        if (!request.isObject()) {
            return Optional.of(invalid("a request must be a JSON object"));
        }
        if (!validId) {
            return Optional.of(invalid(
                    "\"id\" must be a number, null, or a string of at most " + MAX_ID_BYTES + " bytes of JSON"));
        }
        if (!"2.0".equals(request.path("jsonrpc").stringValue(""))) {
            return Optional.of(invalid("\"jsonrpc\" must be \"2.0\""));
        }
        if (!request.path("method").isString()) {
            return Optional.of(invalid("\"method\" must be a string"));
        }
        JsonNode params = request.path("params");
        return params.isMissingNode() || params.isContainer()
                ? Optional.empty()
                : Optional.of(invalid("\"params\" must be an array or an object"));
    }

    private CompletableFuture<RpcAnswer<JsonNode>> run(
            String name, JsonNode params, Caller caller, CallBatch callBatch) {
        RpcMethod method = methods.get(name);
        if (method == null) {
            return failed(unknown(name));
        }
        try {
            permissions.checkScope(method, caller.rights());
            Arguments arguments = Arguments.of(method, params, caller, callBatch);
            permissions.checkInstances(method, arguments);
            return method.handler().call(arguments);
        } catch (RpcException e) {
            return failed(e.error());
        } catch (RuntimeException | Error e) {
            // Errors are caught too: the caller must get a response, and the log must show the cause.
            return CompletableFuture.failedFuture(e);
        }
    }

    private boolean lostItsKey(String name, RpcAnswer<JsonNode> answer) {
        return answer instanceof RpcAnswer.Failure<JsonNode> failed
                && StringNode.valueOf(ChainFailures.KEY_REVOKED.code())
                        .equals(failed.error().data().get("code"))
                && Optional.ofNullable(methods.get(name))
                        .filter(method -> AS_INSTANCE.contains(method.scope()))
                        .isPresent();
    }

    private CompletableFuture<RpcAnswer<JsonNode>> runAlone(String name, byte[] call, Caller caller) {
        CallBatch alone = new CallBatch();
        try {
            return run(name, RpcJson.read(call).path("params"), caller, alone);
        } catch (RpcException e) {
            return failed(e.error());
        } finally {
            alone.started();
        }
    }

    private RpcError unknown(String name) {
        String shown = QuotedName.shown(name);
        Optional<String> nearest = QuotedName.nearest(name, methods.keySet());
        RpcError error = RpcError.of(
                ErrorCode.METHOD_NOT_FOUND,
                "unknown method \"" + shown + "\""
                        + nearest.map(near -> "; did you mean \"" + near + "\"?")
                                .orElse(""));
        return nearest.map(near -> error.with("nearest", near)).orElse(error);
    }

    /** Returns the error for the caller of a call that threw, and logs an unexpected exception. */
    public static RpcError internal(Throwable failure) {
        if (Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof StorageException || cause instanceof ClosedStoreException)) {
            // Corruption is logged once, not for every request. A call that a stop has aborted may outlive the store.
            return RpcError.of(
                    ErrorCode.STORAGE_FAILED,
                    "this node cannot read the requested data from its disk: try another node");
        }
        LOG.error("RPC call failed with an unexpected exception", failure);
        return RpcError.of(ErrorCode.INTERNAL_ERROR, "internal error: see the node's log");
    }

    private static RpcError invalid(String problem) {
        return RpcError.of(ErrorCode.INVALID_REQUEST, problem);
    }

    private static CompletableFuture<RpcAnswer<JsonNode>> failed(RpcError error) {
        return CompletableFuture.completedFuture(new RpcAnswer.Failure<>(error));
    }

    private static ObjectNode response(JsonNode id, RpcAnswer<JsonNode> answer) {
        if (answer instanceof RpcAnswer.Result<JsonNode> result) {
            ObjectNode response = Json.object().put("jsonrpc", "2.0");
            response.set("result", result.value());
            response.set("id", id);
            return response;
        }
        return failure(id, ((RpcAnswer.Failure<JsonNode>) answer).error());
    }

    private static ObjectNode failure(JsonNode id, RpcError error) {
        ObjectNode response = Json.object().put("jsonrpc", "2.0");
        response.set("error", error.toJson());
        response.set("id", id);
        return response;
    }
}
