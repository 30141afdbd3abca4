package io.quorate.network.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import io.quorate.network.limits.ReadThrottle;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.ResourceScope;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one HTTP connection. Requests are served one at a time; the next is not read before the response is written.
 *
 * <pre>
 *   IDLE --head--> RECEIVING --last of the body--> RESPONDING --written--> IDLE
 *     \________________\__refused__> DRAINING --rest of the body, or 1 s--> closed
 *                       \__asks for a WebSocket--> a {@link WebSocketConnection} takes its place
 * </pre>
 *
 * <p>After refusing a request, the server discards its body for up to 1 s before closing. Closing at once would reset
 * the connection, and the client might never see the error.
 */
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);
    private static final byte[] NEW_LINE = {'\n'};
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

    /** Request bodies up to this length are accepted even when the memory budget is used up. */
    private static final int FREE_BYTES = 4_096;

    /** The same for unprocessed bytes of one WebSocket. */
    private static final int FREE_SOCKET_BYTES = 16_384;

    private static final List<String> VERSIONS = List.of(WebSocketVersion.V13.toHttpHeaderValue());

    private enum State {
        IDLE,
        RECEIVING,
        RESPONDING,
        DRAINING
    }

    private final HttpLimits limits;
    private final Capacity buffers;
    private final WebSocketConnection.Shared sockets;
    private final HttpService service;
    private final Origin from;
    private final ConnectionSlot slot;
    private final BooleanSupplier draining;

    private State state = State.IDLE;
    private @Nullable HttpHead head;
    private boolean keepAlive;
    private ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    /** The memory of the body and of a long request line, in the scope of the current request. */
    private Lease share;

    private final Deadline deadline = new Deadline();

    HttpConnection(
            HttpLimits limits,
            Capacity buffers,
            WebSocketConnection.Shared sockets,
            HttpService service,
            Origin from,
            ConnectionSlot slot,
            BooleanSupplier draining) {
        this.limits = limits;
        this.buffers = buffers;
        this.from = from;
        this.share = buffers.open(slot.scope(), FREE_BYTES);
        this.sockets = sockets;
        this.service = service;
        this.slot = slot;
        this.draining = draining;
    }

    /** Precedes the decoder, which gathers a head unseen, and counts that memory while the head arrives. */
    final class HeadMeter extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (state == State.IDLE && message instanceof ByteBuf part && !share.tryReserve(part.readableBytes())) {
                part.release();
                ChannelHandlerContext own = context.pipeline().context(HttpConnection.this);
                refuse(own, busy());
                close(own);
            } else {
                context.fireChannelRead(message);
            }
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        deadline.set(context, limits.requestTimeout());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        discardBody();
        deadline.cancel();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
        if (message.decoderResult().isFailure() && state != State.DRAINING) {
            refuse(context, HttpAnswer.text(HttpResponseStatus.BAD_REQUEST, "malformed or oversized HTTP request"));
            close(context);
            return;
        }
        if (message instanceof HttpRequest request && state == State.IDLE) {
            begin(context, request);
        }
        if (message instanceof HttpContent content && state == State.RECEIVING) {
            receive(context, content);
        }
        if (state == State.DRAINING && message instanceof LastHttpContent) {
            close(context);
        }
    }

    private void begin(ChannelHandlerContext context, HttpRequest request) {
        state = State.RECEIVING;
        String uri = request.uri();
        boolean isLong = uri.length() > HttpService.LINE_BYTES;
        // The decoder keeps a buffer as long as its longest line, until the connection is closed.
        keepAlive = HttpUtil.isKeepAlive(request) && !isLong;
        int query = uri.indexOf('?');
        InetSocketAddress local = (InetSocketAddress) context.channel().localAddress();
        HttpHead requestHead = new HttpHead(
                request.method(),
                query < 0 ? uri : uri.substring(0, query),
                query < 0 ? "" : uri.substring(query + 1),
                request.headers(),
                local.getAddress(),
                from);
        head = requestHead;
        deadline.set(context, extended(limits.requestTimeout(), requestHead));
        ResourceScope scope = service.scope(requestHead);
        slot.use(scope);
        share.close();
        share = buffers.open(scope, FREE_BYTES);
        ReadThrottle.admit(context.channel(), () -> scope);
        Optional<HttpAnswer> refusal = service.refuse(requestHead);
        if (refusal.isPresent()) {
            refuse(context, refusal.get());
        } else if (HttpUtil.getContentLength(request, 0L) > limits.bodyBytes()) {
            refuse(context, tooLong());
        } else if (isLong && !share.tryReserve(uri.length())) {
            refuse(context, busy());
        } else if (HttpUtil.is100ContinueExpected(request)) {
            var _ = context.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    private Duration extended(Duration limit, HttpHead requestHead) {
        Duration longer = service.extendedTimeout(requestHead);
        return longer.compareTo(limit) > 0 ? longer : limit;
    }

    private static HttpAnswer busy() {
        return HttpAnswer.text(HttpResponseStatus.SERVICE_UNAVAILABLE, "too many concurrent requests: retry later");
    }

    private HttpAnswer tooLong() {
        return HttpAnswer.text(
                HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                "request body exceeds the limit of " + limits.bodyBytes() + " bytes");
    }

    private void receive(ChannelHandlerContext context, HttpContent content) {
        ByteBuf part = content.content();
        int length = part.readableBytes();
        if (body.size() + length > limits.bodyBytes()) {
            refuse(context, tooLong());
            return;
        }
        if (!share.tryReserve(length)) {
            refuse(context, busy());
            return;
        }
        body.writeBytes(ByteBufUtil.getBytes(part));
        if (content instanceof LastHttpContent && head != null) {
            Optional<SocketService> socket = isWebSocketUpgrade(head) ? service.socket(head) : Optional.empty();
            if (socket.isPresent()) {
                upgrade(context, head, socket.get());
            } else {
                serve(context, head);
            }
        }
    }

    private static boolean isWebSocketUpgrade(HttpHead head) {
        return head.headers().containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
    }

    /** Hands the connection over to a {@link WebSocketConnection}. */
    private void upgrade(ChannelHandlerContext context, HttpHead requestHead, SocketService socket) {
        WebSocketDecoderConfig decoding = WebSocketDecoderConfig.newBuilder()
                .maxFramePayloadLength(limits.sockets().messageBytes())
                .allowExtensions(false)
                .build();
        if (!requestHead.headers().getAll(HttpHeaderNames.SEC_WEBSOCKET_VERSION).equals(VERSIONS)) {
            refuse(
                    context,
                    HttpAnswer.text(HttpResponseStatus.UPGRADE_REQUIRED, "unsupported WebSocket version: use 13")
                            .with("Sec-WebSocket-Version", WebSocketVersion.V13.toHttpHeaderValue()));
            close(context);
            return;
        }
        WebSocketConnection connection = WebSocketConnection.reserve(
                context.channel(), limits.sockets(), sockets, buffers.open(share.scope(), FREE_SOCKET_BYTES));
        if (connection == null) {
            refuse(context, HttpAnswer.text(HttpResponseStatus.SERVICE_UNAVAILABLE, "too many WebSocket connections"));
            close(context);
            return;
        }
        discardBody();
        deadline.cancel();
        FullHttpRequest request = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1, requestHead.method(), requestHead.path(), Unpooled.EMPTY_BUFFER);
        request.headers().set(requestHead.headers());
        WebSocketServerHandshaker handshaker =
                new WebSocketServerHandshaker13(
                        requestHead.path(), socket.protocol().orElse(null), decoding) {
                    @Override
                    protected WebSocketFrameDecoder newWebsocketDecoder() {
                        return new ShrinkingFrameDecoder(decoding);
                    }
                };
        try {
            var _ = handshaker.handshake(context.channel(), request).addListener(sent -> {
                if (sent.isSuccess()) {
                    connection.begin(socket);
                }
            });
        } catch (RuntimeException e) {
            // The codec rejects malformed heads by exceptions. The reserved slot must be released then.
            LOG.debug("WebSocket handshake with {} failed", context.channel().remoteAddress(), e);
            connection.releaseSlot();
            refuse(context, HttpAnswer.text(HttpResponseStatus.BAD_REQUEST, "invalid WebSocket handshake"));
            close(context);
            return;
        }
        connection.join(context.pipeline());
        context.pipeline().remove(this);
    }

    private void serve(ChannelHandlerContext context, HttpHead requestHead) {
        state = State.RESPONDING;
        ReadThrottle.want(context.channel(), false);
        deadline.set(context, extended(limits.responseTimeout(), requestHead));
        byte[] bytes = body.toByteArray();
        body = new ByteArrayOutputStream(0);
        // The body counts against the budget until the service is done, even if the client disconnects before.
        Lease serving = share;
        share = buffers.open(share.scope(), FREE_BYTES);
        // A call may outlive its connection. No budget counts the headers, so the call must not keep them.
        head = null;
        HttpMethod method = requestHead.method();
        String path = requestHead.path();
        var _ = service.serve(requestHead, bytes).whenComplete((answer, failure) -> {
            HttpAnswer sent = answer;
            if (sent == null) {
                LOG.error("{} {} failed", method, path, failure);
                sent = HttpAnswer.text(HttpResponseStatus.INTERNAL_SERVER_ERROR, "internal server error");
            }
            HttpAnswer done = sent;
            serving.close();
            try {
                context.executor().execute(() -> ReadThrottle.charged(context.channel(), () -> write(context, done)));
            } catch (RejectedExecutionException e) {
                LOG.debug("server closed before {} {} was answered", method, path);
                done.finished().run();
            }
        });
    }

    private void write(ChannelHandlerContext context, HttpAnswer answer) {
        if (!context.channel().isActive()) {
            answer.finished().run(); // to write it would cost a copy, and a caller can abandon any number of requests
            return;
        }
        keepAlive &= !draining.getAsBoolean();
        var _ = context.writeAndFlush(response(answer, keepAlive)).addListener(written -> {
            answer.finished().run();
            if (!written.isSuccess() || !keepAlive) {
                close(context);
                return;
            }
            state = State.IDLE;
            slot.mark(Lease.State.IDLE);
            deadline.set(context, limits.idleTimeout());
            ReadThrottle.want(context.channel(), true);
        });
    }

    private void refuse(ChannelHandlerContext context, HttpAnswer answer) {
        discardBody();
        state = State.DRAINING;
        deadline.set(context, DRAIN_TIMEOUT);
        var _ = context.writeAndFlush(response(answer, false)).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    private static FullHttpResponse response(HttpAnswer answer, boolean keepAlive) {
        // For curl users: the shell prompt then starts on a line of its own.
        ByteBuf body = answer.contentType().equals(HttpAnswer.JSON)
                ? Unpooled.wrappedBuffer(answer.body(), NEW_LINE)
                : Unpooled.wrappedBuffer(answer.body());
        FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, answer.status(), body);
        if (!answer.status().equals(HttpResponseStatus.NO_CONTENT)) {
            HttpUtil.setContentLength(response, body.readableBytes());
            response.headers().set(HttpHeaderNames.CONTENT_TYPE, answer.contentType());
        }
        response.headers().set("X-Content-Type-Options", "nosniff").set(HttpHeaderNames.CACHE_CONTROL, "no-store");
        answer.headers().forEach((name, value) -> response.headers().set(name, value));
        response.headers()
                .set(HttpHeaderNames.CONNECTION, keepAlive ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE);
        return response;
    }

    private void discardBody() {
        share.close();
        share = buffers.open(share.scope(), FREE_BYTES);
        body = new ByteArrayOutputStream(0);
    }

    private static void close(ChannelHandlerContext context) {
        var _ = context.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("connection with {} failed", context.channel().remoteAddress(), cause);
        close(context);
    }
}
