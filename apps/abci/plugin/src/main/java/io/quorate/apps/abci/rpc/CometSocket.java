package io.quorate.apps.abci.rpc;

import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.quorate.apps.abci.rpc.CometWorkers.Ticket;
import io.quorate.network.http.SocketPeer;
import io.quorate.network.http.SocketService;
import io.quorate.protocol.limits.ResourceScope;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One WebSocket. Its requests are answered one after another, so that its transactions keep their order. */
final class CometSocket implements SocketService.Listener {
    private final SocketPeer peer;
    private final ResourceScope scope;
    private final CometWorkers workers;
    private final CometDispatcher dispatcher;
    private final CometFeed feed;
    private final CometSubscriber subscriber;
    private CompletableFuture<?> previous = CompletableFuture.completedFuture(true);

    CometSocket(
            SocketPeer peer, ResourceScope scope, CometWorkers workers, CometDispatcher dispatcher, CometFeed feed) {
        this.peer = peer;
        this.scope = scope;
        this.workers = workers;
        this.dispatcher = dispatcher;
        this.feed = feed;
        this.subscriber = new CometSubscriber(feed, peer, task -> workers.execute(scope, task));
        feed.add(subscriber);
    }

    @Override
    public void received(byte[] message) {
        Optional<Ticket> admitted = workers.admit(scope);
        if (admitted.isEmpty()) {
            // An error would lack the call's id, and the client would go on waiting.
            peer.close(WebSocketCloseStatus.TRY_AGAIN_LATER.code(), "too many pending calls: retry later");
            peer.done(message.length);
            return;
        }
        Ticket ticket = admitted.get();
        previous = previous.thenCompose(done -> dispatcher.json(message, ticket, Optional.of(subscriber)))
                .thenApply(answer -> peer.send(answer.json()))
                .whenComplete((sent, failure) -> {
                    ticket.release();
                    peer.done(message.length);
                    subscriber.confirm();
                });
    }

    @Override
    public void drained() {
        subscriber.wake();
    }

    @Override
    public void closed() {
        feed.remove(subscriber);
    }
}
