package io.quorate.apps.abci.rpc;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.apps.abci.rpc.CometDispatcher.CometAnswer;
import io.quorate.apps.abci.rpc.CometWorkers.Ticket;
import io.quorate.network.http.HttpAnswer;
import io.quorate.network.http.HttpHead;
import io.quorate.network.http.HttpService;
import io.quorate.network.http.SocketService;
import io.quorate.protocol.limits.ResourceScope;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Passes HTTP requests from the I/O thread to the workers. */
record CometRoutes(
        CometWorkers workers,
        CometDispatcher dispatcher,
        CometFeed feed,
        Function<String, Optional<Supplier<HttpAnswer>>> pages)
        implements HttpService {
    private static final HttpAnswer INDEX = HttpAnswer.text(
            HttpResponseStatus.OK,
            "Quorate's ABCI adapter serves these methods of CometBFT's RPC: " + CometMethod.listing());

    @Override
    public Optional<HttpAnswer> refuse(HttpHead head) {
        if (!head.method().equals(HttpMethod.GET) && !head.method().equals(HttpMethod.POST)) {
            return Optional.of(HttpAnswer.text(HttpResponseStatus.METHOD_NOT_ALLOWED, "use GET or POST")
                    .with("Allow", "GET, POST"));
        }
        if (!head.path().startsWith("/")) {
            return Optional.of(HttpAnswer.text(HttpResponseStatus.BAD_REQUEST, "the path must begin with a slash"));
        }
        return Optional.empty();
    }

    @Override
    public Optional<SocketService> socket(HttpHead head) {
        ResourceScope scope = scope(head);
        return head.path().equals("/websocket")
                ? Optional.of(peer -> new CometSocket(peer, scope, workers, dispatcher, feed))
                : Optional.empty();
    }

    @Override
    public CompletableFuture<HttpAnswer> serve(HttpHead head, byte[] body) {
        Optional<Ticket> admitted = workers.admit(scope(head));
        if (admitted.isEmpty()) {
            return CompletableFuture.completedFuture(http(CometDispatcher.BUSY));
        }
        Ticket ticket = admitted.get();
        return route(head, body, ticket)
                .exceptionally(failure -> http(CometAnswer.error(CometCall.URI_ID, failure)))
                .thenApply(answer -> answer.whenFinished(ticket::release));
    }

    private CompletableFuture<HttpAnswer> route(HttpHead head, byte[] body, Ticket ticket) {
        if (head.path().equals("/")) {
            return body.length == 0
                    ? CompletableFuture.completedFuture(INDEX)
                    : dispatcher.json(body, ticket, Optional.empty()).thenApply(CometRoutes::http);
        }
        Optional<Supplier<HttpAnswer>> page = pages.apply(head.path());
        if (page.isPresent() && head.method().equals(HttpMethod.GET)) {
            return CompletableFuture.supplyAsync(page.get(), ticket);
        }
        return dispatcher
                .uri(head.path().substring(1), head.query(), body, ticket)
                .thenApply(CometRoutes::http);
    }

    private static HttpAnswer http(CometAnswer answer) {
        return HttpAnswer.json(HttpResponseStatus.valueOf(answer.status()), answer.json());
    }
}
