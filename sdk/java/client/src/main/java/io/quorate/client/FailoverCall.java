package io.quorate.client;

import io.quorate.api.application.ApplicationLibrary;
import io.quorate.api.application.Applications;
import io.quorate.api.application.Screening;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.MethodKind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One call, which tries the nodes in turn under a single deadline (client-rules.md). Used once. */
final class FailoverCall {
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
    private final RetryPolicy retries;

    /** Whether the chain executes this write at most once for each member, and there is another node to repeat it at. */
    private final boolean isOncePerMember;

    private final Optional<Screening> screening;

    /** The member that may have signed the write already. */
    private Optional<String> signedBy = Optional.empty();

    /** The parameters of further calls of the method, which make the request a batch. */
    private List<ObjectNode> following = List.of();

    private boolean lean;

    private final boolean waits;

    /** Time spent on a failed node is not deducted, so that the next one can still finalize the transaction. */
    private Duration waitLeft;

    /** Whether the latest attempt has got as far as sending the call itself. */
    private boolean sent;

    /** The most informative incomplete status so far. */
    private Optional<Reply> best = Optional.empty();

    /** Present while the call is repeated at a node that has made a linearizable read. */
    private Optional<Correction> correction = Optional.empty();

    /** The height of a linearizable read, and the {@link System#nanoTime} at which it began. */
    private record Correction(long height, long beganNanos) {}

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
            Duration wait) {
        this.session = session;
        this.consistency = consistency;
        this.method = method;
        this.kind = kindOf(method);
        this.parameters = parameters.deepCopy();
        this.isOncePerMember = kind == MethodKind.SIGNED_WRITE
                && session.urls().size() > 1
                && Applications.libraries().stream().anyMatch(library -> library.isOncePerMember(method, parameters));
        this.screening = Applications.libraries().stream()
                .flatMap(library -> library.screening(method, parameters).stream())
                .findFirst()
                // A former reader may still search what it could read, at the one node that it has named.
                .filter(_ -> kind.isWrite() || session.urls().size() > 1);
        this.deadline = System.nanoTime() + limit.toNanos();
        // Nodes that lag are awaited for half of the timeout, so that the last attempt has time to get its answer.
        this.retries = new RetryPolicy(limit.dividedBy(2));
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

    /** Makes it a batch, whose result is the array of the results before the first call that has failed. */
    FailoverCall followedBy(List<ObjectNode> further) {
        following = further.stream().map(ObjectNode::deepCopy).toList();
        return this;
    }

    /** Asks for a lean answer. */
    FailoverCall lean() {
        lean = true;
        return this;
    }

    /** Only the response that the caller gets changes the session's heights: a skipped node may be Byzantine. */
    JsonNode run() throws RpcErrorException, IOException, InterruptedException {
        try {
            Optional<JsonNode> complete = tryNodes();
            JsonNode result = complete.isPresent() ? complete.get() : settle();
            observe(result);
            return result;
        } catch (RpcErrorException e) {
            observe(e.details());
            throw e;
        }
    }

    /** Returns the first complete answer. Each node is asked once, and those that lag again after a pause. */
    private Optional<JsonNode> tryNodes() throws RpcErrorException, IOException, InterruptedException {
        List<HttpEndpoint> nodes = session.inFailoverOrder();
        while (true) {
            List<HttpEndpoint> lagging = new ArrayList<>();
            List<RpcErrorException> lags = new ArrayList<>();
            for (HttpEndpoint node : nodes) {
                try {
                    Optional<JsonNode> result = ask(node, node.equals(nodes.getLast()));
                    if (result.isPresent()) {
                        return result;
                    }
                } catch (RpcErrorException | IOException e) {
                    boolean allowsAnother = !sent || RetryPolicy.allowsAnotherNode(e, kind, isRepeatable(node));
                    // One node's refusal cannot undo what another may have done.
                    boolean isOpen = e instanceof RpcErrorException && (retries.isInDoubt() || best.isPresent());
                    if (RetryPolicy.isFatal(e) || !(allowsAnother || isOpen)) {
                        throw e;
                    }
                    retries.failed(e, sent && kind.isWrite());
                    if (e instanceof RpcErrorException error && error.isOverloadOfChain() && best.isPresent()) {
                        return Optional
                                .empty(); // the others would refuse too, and an earlier node holds the transaction
                    }
                    if (e instanceof RpcErrorException error && error.isLagging() && allowsAnother) {
                        lagging.add(node);
                        lags.add(error);
                    }
                    leave(node);
                }
                if (until(deadline).isZero()) {
                    break;
                }
            }
            if (best.isPresent() || lagging.isEmpty() || !retries.pause(Optional.empty())) {
                return Optional.empty();
            }
            retries.forget(lags);
            nodes = lagging;
        }
    }

    private void leave(HttpEndpoint node) {
        session.avoid(node);
        if (isOncePerMember && retries.isInDoubt() && signedBy.isEmpty()) {
            signedBy = session.memberOf(node);
        }
    }

    /** Ends a call to which no node has given a complete answer. */
    private JsonNode settle() throws RpcErrorException, IOException, InterruptedException {
        correction = Optional.empty();
        if (best.isEmpty()) {
            throw retries.giveUp();
        }
        HttpEndpoint holder = best.get().node();
        session.prefer(holder);
        // If the later nodes failed, some wait time remains.
        if (retries.hasFailed() && !best.get().status().equals("EXECUTED") && waitLeft.toMillis() > 0) {
            try {
                return ask(holder, true).orElseGet(() -> best.orElseThrow().result());
            } catch (RpcErrorException | IOException e) {
                if (RetryPolicy.isFatal(e)) {
                    throw e;
                }
                session.avoid(holder);
            }
        }
        return best.orElseThrow().result();
    }

    /**
     * Makes the call at one node; empty if another node should have it too.
     *
     * <p>A node that refuses a height may be behind, or the node that reported the height may have lied. A linearizable
     * read settles this without trusting the latter: it includes every block that was final when it began.
     *
     * @param last only the last node may use all the remaining time
     */
    private Optional<JsonNode> ask(HttpEndpoint node, boolean last)
            throws RpcErrorException, IOException, InterruptedException {
        correction = Optional.empty();
        long end = endOfTurn(last);
        try {
            return attempt(node, last, end);
        } catch (RpcErrorException refusal) {
            if (!mayRefuseFalseHeight(refusal)) {
                throw refusal;
            }
            long began = System.nanoTime();
            ObjectNode read = Json.object().put("consistency", Consistency.LINEARIZABLE.label());
            try {
                correction =
                        Optional.of(new Correction(heightOfRead(exchange(node, PROBE, List.of(read), end)), began));
            } catch (RpcErrorException | IOException e) {
                throw refusal;
            }
            return attempt(node, last, endOfTurn(last));
        }
    }

    private long endOfTurn(boolean last) {
        return System.nanoTime() + until(deadline).toNanos() / (last ? 1 : 2);
    }

    private Optional<JsonNode> attempt(HttpEndpoint node, boolean last, long end)
            throws RpcErrorException, IOException, InterruptedException {
        sent = false;
        if (isOncePerMember && session.memberOf(node).isEmpty()) {
            // The node may be gone by the time that its member matters.
            exchange(node, "system.identity", List.of(Json.object()), end)
                    .path("member")
                    .stringValueOpt()
                    .ifPresent(member -> session.noteMember(node, member));
        }
        if (signedBy.isPresent() && !signedBy.equals(session.memberOf(node))) {
            return Optional.empty();
        }
        if (screening.isPresent()
                && !session.hasJustPassed(node, screening.get().parameters())) {
            screen(node, screening.get(), end);
        }
        if (!last && needsProbe(node)) {
            var _ = exchange(node, PROBE, List.of(withReadOptions(Json.object(), Consistency.BOUNDED)), end);
        }
        // A node must stop waiting early enough for its response to arrive.
        Duration wait = Duration.ofNanos(Math.min(
                TimeUnit.NANOSECONDS.convert(waitLeft) / (last ? 1 : 2),
                until(end).toNanos() / 6 * 5));
        if (waits && TIMEOUT_PARAMETERS.containsKey(method)) {
            parameters.put(TIMEOUT_PARAMETERS.get(method), wait.toMillis());
        }
        List<ObjectNode> calls = new ArrayList<>(following);
        calls.addFirst(kind == MethodKind.READ ? withReadOptions(parameters, consistency) : parameters);
        sent = true;
        JsonNode result = exchange(node, method, calls, isRepeatable(node) ? end : deadline);
        waitLeft = waitLeft.minus(wait);
        if (kind == MethodKind.SUBMIT && result.has("receipt")) {
            session.finalizedAt(node);
        }
        return accept(new Reply(node, result));
    }

    private void screen(HttpEndpoint node, Screening check, long end)
            throws RpcErrorException, IOException, InterruptedException {
        JsonNode answer = exchange(
                node,
                check.method(),
                List.of(withReadOptions(
                        check.parameters(), consistency == Consistency.STALE ? consistency : Consistency.BOUNDED)),
                end);
        Optional<Screening.Refusal> refusal = check.judge().apply(answer);
        if (refusal.isPresent()) {
            RpcErrorException error = new RpcErrorException(
                    refusal.get().error().number(),
                    refusal.get().message(),
                    Json.object().put("code", refusal.get().code()));
            session.failedAt(node, error);
            throw error;
        }
        session.passed(node, check.parameters());
    }

    private JsonNode exchange(HttpEndpoint node, String name, List<ObjectNode> calls, long end)
            throws RpcErrorException, IOException, InterruptedException {
        // rpc.md, Naming the chain and Lean answers.
        String query = session.chainFor(kind).map(chain -> "&chainId=" + chain).orElse("")
                + (lean ? "&lean=true&bytes=base64" : "");
        try {
            return new RpcExchange(session, node, query).call(name, calls, until(end));
        } catch (RpcErrorException | IOException e) {
            session.failedAt(node, e);
            if (e instanceof RpcErrorException error && error.isOverloadOfChain()) {
                session.finalizedAt(node);
            }
            throw e;
        }
    }

    /** Whether another node may get the call although this one may have executed it. */
    private boolean isRepeatable(HttpEndpoint node) {
        return kind.isIdempotent() || (isOncePerMember && session.memberOf(node).isPresent());
    }

    private boolean mayRefuseFalseHeight(RpcErrorException refusal) {
        long demanded =
                Math.max(session.required(), parameters.path("minHeight").asLong(0));
        return refusal.code() == RpcErrorException.STALE
                && !refusal.isLagging()
                && (!sent || kind == MethodKind.READ)
                && session.reported().needed() > demanded;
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
}
