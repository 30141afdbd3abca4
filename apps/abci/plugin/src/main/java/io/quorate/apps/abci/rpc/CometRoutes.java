package io.quorate.apps.abci.rpc;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.apps.abci.rpc.CometDispatcher.CometAnswer;
import io.quorate.apps.abci.rpc.CometWorkers.Ticket;
import io.quorate.network.http.HostNames;
import io.quorate.network.http.HttpAnswer;
import io.quorate.network.http.HttpHead;
import io.quorate.network.http.HttpService;
import io.quorate.network.http.SocketService;
import io.quorate.protocol.limits.ResourceScope;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Passes HTTP requests from the I/O thread to the workers.
 *
 * @param onLoopback whether the server listens only there. Otherwise it does not know by which names it is called
 */
record CometRoutes(
        boolean onLoopback,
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
        if (onLoopback && !HostNames.isOwn(head)) {
            return Optional.of(HttpAnswer.text(
                    HttpResponseStatus.FORBIDDEN, "Host header not allowed: use localhost, also in a proxy"));
        }
        if (isFromForeignPage(head)) {
            return Optional.of(HttpAnswer.text(
                    HttpResponseStatus.FORBIDDEN,
                    "web pages may not call the adapter: use a proxy that removes Origin and Sec-Fetch-Site"));
        }
        if (!head.method().equals(HttpMethod.GET) && !head.method().equals(HttpMethod.POST)) {
            return Optional.of(HttpAnswer.text(HttpResponseStatus.METHOD_NOT_ALLOWED, "use GET or POST")
                    .with("Allow", "GET, POST"));
        }
        if (!head.path().startsWith("/")) {
            return Optional.of(HttpAnswer.text(HttpResponseStatus.BAD_REQUEST, "the path must begin with a slash"));
        }
        return Optional.empty();
    }

    /** CometBFT's default for the head of a request. */
    @Override
    public int lineBytes() {
        return 1 << 20;
    }

    /** A GET can send a transaction, and that of an image or a link has no Origin header. */
    private static boolean isFromForeignPage(HttpHead head) {
        return head.isCrossOrigin()
                || !List.of("none", "same-origin").containsAll(head.headers().getAll("Sec-Fetch-Site"));
    }

    /** The users behind a proxy must not count as one caller on this machine, whose processor time has no limit. */
    @Override
    public ResourceScope scope(HttpHead head) {
        return head.client().callerScope();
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
