package io.quorate.node.rpc.server;

import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.quorate.api.json.JsonStyle;
import io.quorate.network.http.SocketLimits;
import io.quorate.network.http.SocketPeer;
import io.quorate.network.http.SocketService;
import io.quorate.node.rpc.CallObserver;
import io.quorate.node.rpc.JsonRpc;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.Workers;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.feed.Feed;
import io.quorate.node.rpc.feed.Subscriber;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.ResourceScope;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves JSON-RPC over one WebSocket. Each message is a request body, as over HTTP; responses are sent as they are
 * ready.
 */
record CallSocket(
        JsonRpc rpc,
        Workers calls,
        Feed feed,
        Function<ResourceScope, Lease> shares,
        ResourceScope from,
        Rights rights,
        Optional<RpcError> refusal,
        JsonStyle style,
        Supplier<Optional<String>> tokenProblem,
        SocketLimits limits,
        Drain drain,
        CallObserver observer)
        implements SocketService {
    private static final String PROTOCOL = "quorate";
    private static final int INTERNAL_ERROR = 1011;

    @Override
    public Optional<String> protocol() {
        return Optional.of(PROTOCOL);
    }

    @Override
    public Optional<WebSocketCloseStatus> denial() {
        return tokenProblem
                .get()
                .map(why -> new WebSocketCloseStatus(WebSocketCloseStatus.POLICY_VIOLATION.code(), why));
    }

    @Override
    public Listener opened(SocketPeer peer) {
        // A response may take at most half of the send queue, so that a single long one cannot overflow the queue and
        // close the connection.
        Subscriber subscriber = feed.connect(peer, from, rights, limits.queueBytes() / 2);
        return new Listener() {
            @Override
            public void received(byte[] message) {
                Subscriber.Message caller = subscriber.message(shares.apply(from), style);
                int length = message.length;
                drain.callBegan();
                calls.admit(
                        from,
                        () -> answer(peer, caller, length, rpc.answer(message, caller, refusal, observer)),
                        () -> answer(peer, caller, length, RpcServer.busy(rpc, message, observer)));
            }

            @Override
            public void drained() {
                feed.wake();
            }

            @Override
            public void closed() {
                subscriber.close();
            }
        };
    }

    private void answer(
            SocketPeer peer, Subscriber.Message caller, int length, CompletableFuture<Optional<byte[]>> answer) {
        var _ = answer.whenComplete((document, failure) -> {
            if (failure != null) {
                peer.close(INTERNAL_ERROR, "internal error");
            } else {
                document.ifPresent(peer::send);
            }
            caller.answered();
            peer.done(length);
            drain.callEnded();
        });
    }
}
