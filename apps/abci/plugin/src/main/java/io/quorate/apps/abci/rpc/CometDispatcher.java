package io.quorate.apps.abci.rpc;

import io.quorate.api.json.Json;
import io.quorate.apps.abci.core.AdapterFinding;
import io.quorate.apps.abci.core.AdapterStatus;
import io.quorate.apps.abci.rpc.CometWorkers.Ticket;
import io.quorate.apps.abci.runtime.AdapterService;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Answers requests on the workers, whichever way they have come. Errors become answers. Thread-safe. */
final class CometDispatcher {
    /** A message of JSON-RPC, and its status if it is sent by HTTP. */
    @SuppressWarnings("ArrayRecordComponent") // it is never compared, and may be too long to copy
    record CometAnswer(int status, byte[] json) {
        static CometAnswer error(JsonNode id, Throwable failure) {
            CometException error = CometException.of(failure);
            return new CometAnswer(error.kind.status, CometWire.error(id, error));
        }
    }

    /** The answer to a request that gets no ticket, and so is not read. */
    static final CometAnswer BUSY = CometAnswer.error(NullNode.instance, CometException.busy());

    private static final int OK = 200;

    private final AdapterService adapter;
    private final ApplicationCalls application;
    private final CometHistory history;
    private final CometChainJson chain;

    CometDispatcher(AdapterService adapter, ApplicationCalls application, CometHistory history, CometChainJson chain) {
        this.adapter = adapter;
        this.application = application;
        this.history = history;
        this.chain = chain;
    }

    /** Answers a call whose method is in the path, and whose parameters are in the query or a posted form. */
    CompletableFuture<CometAnswer> uri(String method, String query, byte[] form, Ticket ticket) {
        // curl sends UTF-8 without escaping it.
        String text = new String(query.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        Supplier<CometCall> call = () -> CometCall.ofUri(method, text + "&" + new String(form, StandardCharsets.UTF_8));
        return onWorker(
                ticket, () -> answer(CometCall.URI_ID, call, ticket, Optional.empty(), CometWire.MAX_ANSWER_BYTES));
    }

    /** Answers a call or a batch. There is a subscriber if it has come by a WebSocket. */
    CompletableFuture<CometAnswer> json(byte[] message, Ticket ticket, Optional<CometSubscriber> subscriber) {
        return onWorker(ticket, () -> {
            JsonNode request = CometWire.read(message);
            if (request.isArray()) {
                return batch(request, new ArrayList<>(), ticket, subscriber);
            }
            // Clients read an error only from a response with the status 200, but probes read only the status.
            boolean isProbe = request.path("method").asString("").equals("health");
            return answer(
                            CometCall.idOf(request),
                            () -> CometCall.of(request),
                            ticket,
                            subscriber,
                            CometWire.MAX_ANSWER_BYTES)
                    .thenApply(answer -> isProbe ? answer : new CometAnswer(OK, answer.json()));
        });
    }

    /** One call after another, so that transactions keep their order, and other callers get their turns between. */
    private CompletableFuture<CometAnswer> batch(
            JsonNode requests, List<byte[]> answers, Ticket ticket, Optional<CometSubscriber> subscriber) {
        if (answers.size() == requests.size()) {
            return CompletableFuture.completedFuture(new CometAnswer(OK, CometWire.batch(answers)));
        }
        JsonNode request = requests.get(answers.size());
        int room = CometWire.MAX_ANSWER_BYTES
                - answers.stream().mapToInt(answer -> answer.length).sum();
        return answer(CometCall.idOf(request), () -> CometCall.of(request), ticket, subscriber, room)
                .thenAccept(answer -> answers.add(answer.json()))
                .thenComposeAsync(done -> batch(requests, answers, ticket, subscriber), ticket);
    }

    private static CompletableFuture<CometAnswer> onWorker(
            Ticket ticket, Supplier<CompletableFuture<CometAnswer>> work) {
        return CompletableFuture.completedFuture(work)
                .thenComposeAsync(Supplier::get, ticket)
                .exceptionallyAsync(failure -> CometAnswer.error(NullNode.instance, failure), ticket);
    }

    private CompletableFuture<CometAnswer> answer(
            JsonNode id, Supplier<CometCall> call, Ticket ticket, Optional<CometSubscriber> subscriber, int room) {
        return CompletableFuture.completedFuture(call)
                .thenCompose(parser -> run(parser.get(), ticket, subscriber))
                .thenApply(result -> {
                    byte[] json = CometWire.result(id, result, room);
                    ticket.hold(json.length);
                    return new CometAnswer(OK, json);
                })
                .exceptionallyAsync(failure -> CometAnswer.error(id, failure), ticket);
    }

    private CompletableFuture<JsonNode> run(CometCall call, Ticket ticket, Optional<CometSubscriber> subscriber) {
        if (ticket.isLate()) {
            throw CometException.busy();
        }
        AdapterStatus status = adapter.status();
        refusal(call.method(), status).ifPresent(finding -> {
            throw CometException.unavailable(finding);
        });
        long committed = status.state().getHeight();
        return switch (call.method()) {
            case HEALTH -> now(Json.object());
            case STATUS -> now(history.status(status));
            case NET_INFO -> now(CometChainJson.network());
            case GENESIS -> now(chain.genesis());
            case ABCI_INFO -> application.info(ticket);
            case ABCI_QUERY -> application.query(call, ticket);
            case CHECK_TX -> application.check(call.base64("tx"), ticket);
            // An answer before the admission would report success for transactions that the pool then refuses.
            case BROADCAST_TX_ASYNC, BROADCAST_TX_SYNC -> application.broadcast(call.base64("tx"), ticket);
            case BROADCAST_TX_COMMIT -> application.commit(call.base64("tx"), ticket);
            case UNCONFIRMED_TXS -> application.pool(call.pageSize("limit"), ticket);
            case NUM_UNCONFIRMED_TXS -> application.poolSize(ticket);
            case TX -> now(history.tx(call, committed));
            case TX_SEARCH -> now(history.search(call, committed));
            case BLOCK -> now(history.block(call, committed));
            case BLOCK_BY_HASH -> now(history.blockByHash(call, committed));
            case BLOCK_RESULTS -> now(history.blockResults(call, committed));
            case BLOCKCHAIN -> now(history.blockchain(call, committed));
            case HEADER -> now(history.header(call, committed));
            case HEADER_BY_HASH -> now(history.headerByHash(call, committed));
            case SUBSCRIBE, UNSUBSCRIBE, UNSUBSCRIBE_ALL -> {
                subscriber
                        .orElseThrow(() -> new CometException(
                                CometException.Kind.METHOD, "subscriptions need a WebSocket: connect to /websocket"))
                        .change(call);
                yield now(Json.object());
            }
        };
    }

    private static Optional<AdapterFinding> refusal(CometMethod method, AdapterStatus status) {
        return switch (method) {
            case STATUS, GENESIS -> Optional.empty();
            case HEALTH -> status.refusal().filter(finding -> finding.code().impact() == AdapterFinding.Impact.STOPPED);
            default -> status.refusal();
        };
    }

    private static CompletableFuture<JsonNode> now(JsonNode result) {
        return CompletableFuture.completedFuture(result);
    }
}
