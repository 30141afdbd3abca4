package io.quorate.network.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.Utf8FrameValidator;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ScheduledFuture;
import io.quorate.network.limits.ReadThrottle;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import java.io.ByteArrayOutputStream;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one WebSocket, from its handshake until it is closed. Bytes count as queued until the kernel has taken them,
 * so a client that does not read is recognized by the size of its queue and disconnected.
 */
final class WebSocketConnection extends SimpleChannelInboundHandler<WebSocketFrame> implements SocketPeer {
    private static final Logger LOG = LoggerFactory.getLogger(WebSocketConnection.class);
    private static final int MAX_UNANSWERED_PINGS = 3;
    /** Pings and pongs between two checks. No call is charged for them, and each ping costs a write. */
    private static final int MAX_CONTROL_FRAMES = 20;

    private static final int MAX_REASON_BYTES = 120;

    /** How many times per timeout the connection is checked for progress. */
    private static final int CHECKS_PER_TIMEOUT = 10;

    /** Estimated memory of a queued frame besides its content. */
    private static final int FRAME_BYTES = 512;

    /** The resources that all WebSockets of a server share. */
    record Shared(Capacity slots, Capacity queued, AtomicLong opened) {
        Shared(LimitTree tree) {
            this(tree.capacity(Resource.WEBSOCKETS), tree.capacity(Resource.WEBSOCKET_QUEUE), new AtomicLong());
        }
    }

    private final SocketLimits limits;
    private final Channel channel;
    /** Received bytes of incomplete frames and messages, and of messages that are being processed. */
    private final Lease incoming;

    private final QueuedBytes queued;
    /**
     * Writes that wait for the event loop. They are kept here, so that an eviction frees them however busy the loop is.
     */
    private final Queue<Runnable> unsent = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean closing = new AtomicBoolean();

    private volatile Supplier<Optional<WebSocketCloseStatus>> denial = Optional::empty;

    private Optional<Lease> slot = Optional.empty();
    private SocketService.@Nullable Listener listener;
    private @Nullable ScheduledFuture<?> pings;
    private @Nullable ScheduledFuture<?> checks;
    private int inFlight;
    private int unansweredPings;
    private int controlFrames;

    /** Received bytes that are not decoded to a frame yet. */
    private long unframed;

    /** The fragments received so far of an incomplete message. */
    private ByteArrayOutputStream fragments = new ByteArrayOutputStream(0);

    /** How much of the buffer being written the kernel has taken. */
    private long partlyWritten;

    private boolean discarding;
    private final Progress written = new Progress();
    private final Progress received = new Progress();

    private WebSocketConnection(Channel channel, SocketLimits limits, Shared shared, Lease incoming) {
        this.channel = channel;
        this.limits = limits;
        ResourceScope own =
                incoming.scope().connection(Long.toString(shared.opened().incrementAndGet()));
        this.queued = new QueuedBytes(shared.queued(), own, limits.queueBytes(), this::tooSlow, this::evict);
        this.incoming = incoming;
    }

    /** Reserves a slot for a client that asks for a WebSocket; null if there is none for it. */
    static @Nullable WebSocketConnection reserve(Channel channel, SocketLimits limits, Shared shared, Lease incoming) {
        WebSocketConnection connection = new WebSocketConnection(channel, limits, shared, incoming);
        // Always in use: a quiet subscriber must not lose its slot to another socket of the same client.
        Optional<Lease> slot = shared.slots()
                .reserve(
                        incoming.scope(),
                        1,
                        () -> connection.close(
                                WebSocketCloseStatus.TRY_AGAIN_LATER.code(),
                                "connection limit reached: evicted for another client"));
        connection.slot = slot;
        return slot.isPresent() ? connection : null;
    }

    /** Releases the slot after a failed handshake or when the connection is closed. */
    void releaseSlot() {
        slot.ifPresent(Lease::close);
    }

    /**
     * Adds this connection's handlers to the pipeline, around the WebSocket codec. The limits hold from now on: a
     * client may send frames and never read the handshake.
     */
    void join(ChannelPipeline pipeline) {
        // A lingering connection stops reading at its first bytes, so they must get there.
        // Only decrypted bytes add up to frames.
        ChannelHandlerContext previous = pipeline.context(SslHandler.class);
        if (previous == null) {
            previous = pipeline.context(LingeringClose.class);
        }
        if (previous == null) {
            pipeline.addFirst(new ReceivedBytes());
        } else {
            pipeline.addAfter(previous.name(), null, new ReceivedBytes());
        }
        // The validator must not write close frames: no queue would count them.
        pipeline.addLast(new Utf8FrameValidator(false)).addLast(this);
        if (channel.isActive()) {

            pings = every(limits.pingInterval().toMillis(), this::ping);
            checks = every(Math.max(1, limits.timeout().toMillis() / CHECKS_PER_TIMEOUT), this::checkProgress);
        }
    }

    /** Starts serving. Called on the event loop once the handshake is sent and the handlers are in the pipeline. */
    void begin(SocketService service) {
        if (channel.isActive()) {
            denial = service::denial;
            listener = service.opened(this);
        }
    }

    private ScheduledFuture<?> every(long millis, Runnable task) {
        return channel.eventLoop().scheduleWithFixedDelay(task, millis, millis, TimeUnit.MILLISECONDS);
    }

    private void ping() {
        if (++unansweredPings > MAX_UNANSWERED_PINGS) {
            close(WebSocketCloseStatus.POLICY_VIOLATION.code(), "ping timeout");
            return;
        }
        var _ = write(0, PingWebSocketFrame::new, () -> {});
    }

    /** Detects a stall in one direction of the connection. */
    private static final class Progress {
        private long steps;
        private long lastSteps;
        private int checks;

        void step() {
            steps++;
        }

        /** To be called at each check. True if data was pending for a whole timeout without progress. */
        boolean isStalled(boolean pending) {
            checks = pending && steps == lastSteps ? checks + 1 : 0;
            lastSteps = steps;
            return checks > CHECKS_PER_TIMEOUT;
        }
    }

    /** Closes the connection if its service no longer serves this client, and tells whether it did. */
    private boolean closeIfDenied() {
        Optional<WebSocketCloseStatus> reason = denial.get();
        reason.ifPresent(status -> close(status.code(), status.reasonText()));
        return reason.isPresent();
    }

    private void checkProgress() {
        closeIfDenied();
        controlFrames = 0;
        ChannelOutboundBuffer outbound = channel.unsafe().outboundBuffer();
        long progress = outbound == null ? 0 : outbound.currentProgress();
        if (progress != partlyWritten) {
            partlyWritten = progress;
            written.step(); // a long message over a slow connection makes progress in parts
        }
        // node-limits.md, HTTP: clients that do not read are disconnected
        if (written.isStalled(queued.get() > 0)) {
            queued.evict();
        }
        // While the client is at its limit of calls in flight, the node stops reading, so an unfinished message is not
        // the client's fault. A pause because the client exceeded its share does count against it.
        boolean unfinished = inFlight < limits.inFlight() && (unframed > 0 || fragments.size() > 0);
        if (received.isStalled(unfinished)) {
            close(
                    WebSocketCloseStatus.POLICY_VIOLATION.code(),
                    "too slow: a message must arrive within " + limits.timeout().toSeconds() + " s");
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        closing.set(true);
        discarding = true; // nobody would release what is counted later
        queued.close();
        releaseSlot();
        incoming.release(unframed + fragments.size());
        unframed = 0;
        fragments = new ByteArrayOutputStream(0);
        for (ScheduledFuture<?> task :
                Stream.of(pings, checks).filter(Objects::nonNull).toList()) {
            task.cancel(false);
        }
        if (listener != null) {
            listener.closed();
        }
    }

    /** First in the pipeline: charges received bytes to the budget before they are decoded. */
    private final class ReceivedBytes extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof ByteBuf bytes && !reserve(bytes.readableBytes())) {
                bytes.release();
                return;
            }
            context.fireChannelRead(message);
        }
    }

    private boolean reserve(int length) {
        if (discarding || !incoming.tryReserve(length)) {
            overloaded();
            return false;
        }
        unframed += length;
        return true;
    }

    /** Closes the connection because the budget has no room for received bytes. Later bytes are discarded. */
    private void overloaded() {
        discarding = true;
        close(WebSocketCloseStatus.TRY_AGAIN_LATER.code(), "out of buffer memory: retry later");
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
        unansweredPings = 0;
        long framed = Math.min(unframed, bytesOf(frame));
        unframed -= framed;
        incoming.release(framed);
        if (closing.get()) {
            return;
        }
        boolean control = frame instanceof PingWebSocketFrame || frame instanceof PongWebSocketFrame;
        if (control && ++controlFrames > MAX_CONTROL_FRAMES) {
            discarding = true;
            close(WebSocketCloseStatus.POLICY_VIOLATION.code(), "too many pings or pongs: send at most one per second");
        } else if (frame instanceof PingWebSocketFrame) {
            pong(frame);
        } else if (frame instanceof CloseWebSocketFrame close) {
            int status = close.statusCode() < 0 ? WebSocketCloseStatus.NORMAL_CLOSURE.code() : close.statusCode();
            close(status, "");
        } else if (!(frame instanceof PongWebSocketFrame)) {
            collect(frame);
        }
    }

    /** Length of a client's frame on the wire. The codec rejects frames whose length field is longer than needed. */
    private static long bytesOf(WebSocketFrame frame) {
        int length = frame.content().readableBytes();
        return 6L + (length < 126 ? 0 : length < 65_536 ? 2 : 8) + length;
    }

    /** Pongs count in the queue: a peer that sends pings but does not read must not fill the memory. */
    private void pong(WebSocketFrame ping) {
        byte[] content = ByteBufUtil.getBytes(ping.content());
        var _ = write(content.length, () -> new PongWebSocketFrame(Unpooled.wrappedBuffer(content)), () -> {});
    }

    /** Takes a message or a fragment of one. The codec has checked the order of fragments. */
    private void collect(WebSocketFrame frame) {
        byte[] bytes = ByteBufUtil.getBytes(frame.content());
        if (fragments.size() + bytes.length > limits.messageBytes()) {
            tooLong();
        } else if (!incoming.tryReserve(bytes.length)) {
            overloaded();
        } else if (frame.isFinalFragment() && fragments.size() == 0) {
            receive(bytes);
        } else {
            fragments.writeBytes(bytes);
            if (frame.isFinalFragment()) {
                byte[] message = fragments.toByteArray();
                fragments = new ByteArrayOutputStream(0);
                receive(message);
            }
        }
    }

    private void receive(byte[] message) {
        received.step();
        if (listener == null || closeIfDenied()) {
            incoming.release(message.length);
            return;
        }
        if (++inFlight >= limits.inFlight()) {
            ReadThrottle.want(channel, false);
        }
        listener.received(message);
    }

    @Override
    public void done(int bytes) {
        incoming.release(bytes);
        run(() -> {
            inFlight--;
            ReadThrottle.want(channel, true);
        });
    }

    @Override
    public boolean send(byte[] text) {
        return !closeIfDenied()
                && write(text.length, () -> new TextWebSocketFrame(Unpooled.wrappedBuffer(text)), this::drained);
    }

    private boolean write(int length, Supplier<WebSocketFrame> frame, Runnable then) {
        int cost = length + FRAME_BYTES;
        if (closing.get() || !queued.add(cost)) {
            return false;
        }
        unsent.add(() -> {
            var _ = channel.writeAndFlush(frame.get()).addListener(sent -> {
                if (sent.isSuccess()) {
                    written.step();
                }
                queued.remove(cost);
                then.run();
            });
        });
        boolean accepted = run(() -> Optional.ofNullable(unsent.poll()).ifPresent(Runnable::run));
        if (!accepted) {
            queued.remove(cost);
        }
        return accepted;
    }

    /** node-limits.md, HTTP: slow subscribers are disconnected. */
    private void tooSlow() {
        close(
                WebSocketCloseStatus.POLICY_VIOLATION.code(),
                "too slow: more than " + limits.queueBytes() + " bytes are queued for this connection");
    }

    /** Resets the connection without a close frame, which a client that does not read would not see. */
    private void evict() {
        closing.set(true);
        unsent.clear();
        run(this::reset);
    }

    private void drained() {
        if (queued.get() <= limits.queueBytes() / 4 && listener != null) {
            listener.drained();
        }
    }

    @Override
    public long queued() {
        return queued.get();
    }

    @Override
    public void close(int status, String reason) {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        String shown = reason.length() <= MAX_REASON_BYTES ? reason : reason.substring(0, MAX_REASON_BYTES);
        run(() -> {
            CloseWebSocketFrame frame = WebSocketCloseStatus.isValidStatusCode(status)
                    ? new CloseWebSocketFrame(status, shown)
                    : new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE);
            // A client that does not read the close frame within 1 s is reset.
            ScheduledFuture<?> reset = channel.eventLoop().schedule(this::reset, 1, TimeUnit.SECONDS);
            var _ = channel.writeAndFlush(frame).addListener(sent -> {
                reset.cancel(false);
                end();
            });
        });
    }

    private void tooLong() {
        close(
                WebSocketCloseStatus.MESSAGE_TOO_BIG.code(),
                "message exceeds the limit of " + limits.messageBytes() + " bytes");
    }

    private void end() {
        var _ = channel.close();
    }

    /**
     * Closes with a TCP reset. Otherwise the kernel would keep megabytes for minutes for a client that does not read.
     */
    private void reset() {
        if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            LingeringClose.closeNow(channel);
        }
    }

    /**
     * A client pays for its answers, and for messages that were read long ago. A pause would not slow its
     * subscriptions.
     */
    private void charged(Runnable task) {
        if (inFlight > 0) {
            ReadThrottle.charged(channel, task);
        } else {
            task.run();
        }
    }

    private boolean run(Runnable task) {
        try {
            channel.eventLoop().execute(() -> charged(task));
            return true;
        } catch (RejectedExecutionException e) {
            LOG.debug("task dropped: the server is closing");
            return false;
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        discarding = true;
        if (cause instanceof TooLongFrameException) {
            tooLong();
        } else if (cause instanceof CorruptedWebSocketFrameException corrupted) {
            close(corrupted.closeStatus().code(), "malformed WebSocket frame");
        } else {
            LOG.debug("connection with {} failed", channel.remoteAddress(), cause);
            var _ = context.close();
        }
    }
}
