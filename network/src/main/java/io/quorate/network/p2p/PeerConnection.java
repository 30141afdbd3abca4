package io.quorate.network.p2p;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.quorate.api.text.PrintableText;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.limits.ReadThrottle;
import io.quorate.network.p2p.admission.AdmissionDecision;
import io.quorate.network.p2p.admission.AdmissionPolicy;
import io.quorate.network.p2p.admission.Principal;
import io.quorate.network.p2p.connection.Frame;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.connection.MessageReader;
import io.quorate.network.p2p.connection.PeerFaultException;
import io.quorate.network.p2p.discovery.PeerExchange;
import io.quorate.network.p2p.discovery.PeerRecord;
import io.quorate.network.p2p.discovery.PeersMessage;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.transport.Origin;
import io.quorate.network.transport.Transport;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.port.PendingTransaction;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.sending.SendScheduler;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to an accepted peer: decodes received frames, and decides what the peer gets and when the connection ends.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write or close that fails shows as a channel that is inactive
final class PeerConnection extends SimpleChannelInboundHandler<Frame> {
    private static final Logger LOG = LoggerFactory.getLogger(PeerConnection.class);
    /** Peer records are not sent while more than this waits in the channel, which the send scheduler never puts there. */
    private static final int MAX_BYTES_BEFORE_RECORDS = 2 * Frame.CHUNK_BYTES;

    private static final Message NO_TRANSACTIONS = new Message.TransactionsMessage(List.of());
    /** Time for the peer to read a refusal, and to close the connection. */
    private static final Duration CLOSE_DELAY = Duration.ofSeconds(1);

    /** A new connection counts as this many frames, so a member that keeps reconnecting is slowed down and named. */
    private static final int FRAMES_PER_CONNECTION = 250;

    /**
     * A sender is disconnected when its frames would require a longer pause than this. A connection gets one more
     * turn after each pause and when it ends, so pauses alone cannot keep a sender that keeps reconnecting within its
     * share. An honest sender never gets near this debt.
     */
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(5).toNanos();

    private final Environment environment;
    private final PeerId id;
    private final Channel channel;
    private final String address;
    private final boolean inbound;
    private final Hello hello;
    /** The consensus key that this node proved in its own hello. */
    private final Optional<PublicKey> provenKey;

    private final Origin origin;
    private final SendScheduler<WireEncoding.Encoded>.Outlet outlet;
    private final FrameWriter writer;
    private final CloneWatch clones;
    private final DelayedClose delayedClose;
    private final AtomicBoolean drainScheduled = new AtomicBoolean();
    private final AtomicLong bytesIn = new AtomicLong();
    private volatile long lastReadNanos = System.nanoTime();

    /** Whether the connection no longer sends and receives. */
    private volatile boolean closing;
    /** The connection that replaces this one, and gets its queued messages. */
    private volatile @Nullable PeerConnection successor;
    /** What the admission policy says about the peer. The {@link PeerTable} sets it before it lists the connection. */
    private volatile AdmissionDecision decision = new AdmissionDecision.Provisional();

    /** What the connection counts against. It follows the decision. */
    private volatile ResourceScope scope;

    // event loop only
    private final MessageReader messages;
    private final Rate frames;
    /** The peer has chosen another connection, which is not in the peer table yet. */
    private boolean retiring;

    PeerConnection(
            Environment environment,
            PeerId id,
            Channel channel,
            String address,
            boolean inbound,
            Hello hello,
            Optional<PublicKey> provenKey) {
        this.provenKey = provenKey;
        this.environment = environment;
        this.id = id;
        this.channel = channel;
        this.address = address;
        this.inbound = inbound;
        this.hello = hello;
        this.origin = Origin.of(channel.remoteAddress());
        this.scope = scopeOf(Principal.PUBLIC);
        this.outlet = environment.sending().open(new SendSocket());
        this.writer = new FrameWriter(environment, channel, outlet, this::wake);
        this.clones = new CloneWatch(environment.config().times().redial());
        this.delayedClose =
                new DelayedClose(channel, environment.limits().capacity(Resource.CLOSING_PEERS), this::isClosing);
        channel.closeFuture().addListener(closed -> releaseOutlet());
        this.frames = environment.limits().rate(Resource.PEER_FRAMES);
        this.messages = new MessageReader(
                environment.codec(),
                environment.traffic(),
                environment.partial(),
                this::scope,
                task -> channel.eventLoop().execute(task));
    }

    private final class SendSocket implements SendScheduler.Socket {
        @Override
        public ResourceScope scope() {
            return scope;
        }

        @Override
        public void wake() {
            PeerConnection.this.wake();
        }

        @Override
        public void abort() {
            channel.eventLoop()
                    .execute(() -> disconnect("it reads so slowly that its send queue holds too much memory"));
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        ReadThrottle.admit(channel, this::scope);
        if (scope.isReserved()) {
            ReadThrottle.delay(channel, frames.charge(scope, FRAMES_PER_CONNECTION));
        } else if (channel.isActive()) {
            // After a plain close, the kernel would keep megabytes for minutes for a peer that does not read.
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        }
    }

    ResourceScope scope() {
        return scope;
    }

    /** A node that the operator named has a share like a member. A reserved one may carry all consensus traffic. */
    private ResourceScope scopeOf(Principal principal) {
        if (principal instanceof Principal.Public) {
            return origin.publicScope().connection(id.toString());
        }
        String member = principal.member().orElse("peer " + id);
        boolean carriesConsensus = environment.peerTable().isTrusted(id, hello);
        return (carriesConsensus ? ResourceScope.validatorOf(member) : ResourceScope.nodesOf(member))
                .connection(id.toString());
    }

    AdmissionDecision decision() {
        return decision;
    }

    /** Whose connection this is. */
    Principal principal() {
        return decision.principal();
    }

    /** Admits the peer: when it is registered, and again whenever the decision about it changes. */
    void admit(AdmissionDecision admitted) {
        decision = admitted;
        scope = scopeOf(admitted.principal());
    }

    /** Applies a later decision about the connected peer. Any thread. */
    void onDecision(AdmissionDecision next) {
        if (closing) {
            return;
        }
        if (next instanceof AdmissionDecision.Denied refused) {
            ConnectionRefusal refusal = ConnectionRefusal.of(refused.cause());
            environment.listener().refused(FailedConnection.of(address, inbound, refusal.reason()));
            refuse(refusal);
            return;
        }
        boolean wasProvisional = decision instanceof AdmissionDecision.Provisional;
        admit(next);
        if (wasProvisional) {
            sendKnownPeers();
        }
    }

    /** Whether this node has rotated its consensus key since the connection began. */
    boolean provesOldKey() {
        return !provenKey.equals(environment.identity().consensusKey());
    }

    /** Whether a new connection with this hello shows a new consensus key of either side. */
    boolean isRenewedBy(Hello newer) {
        return provesOldKey() || !consensusKey().equals(newer.validator().map(Hello.ValidatorProof::key));
    }

    PeerId id() {
        return id;
    }

    boolean inbound() {
        return inbound;
    }

    Hello hello() {
        return hello;
    }

    /** Whether the connection no longer sends and receives. */
    boolean isClosing() {
        return closing;
    }

    SocketAddress remote() {
        return channel.remoteAddress();
    }

    /** The peer's host and network. */
    Origin origin() {
        return origin;
    }

    Optional<PublicKey> consensusKey() {
        return hello.validator().map(Hello.ValidatorProof::key);
    }

    private Duration silence() {
        return Duration.ofNanos(System.nanoTime() - lastReadNanos);
    }

    /** Whether a frame arrived within the keep-alive interval. */
    boolean isAlive() {
        Duration keepAlive = environment.config().times().keepAlive();
        return !closing && channel.isActive() && silence().compareTo(keepAlive.plusSeconds(1)) < 0;
    }

    /** The refusal of a second connection with this node key. */
    private ConnectionRefusal nodeKeyInUse() {
        return ConnectionRefusal.of(ConnectionRefusal.Cause.NODE_KEY_IN_USE, "The connected one is at " + address);
    }

    /** Refuses another process that has this node key, and remembers it. */
    ConnectionRefusal refuseRival() {
        clones.onRivalRefused();
        noticeClone();
        return nodeKeyInUse();
    }

    /** Tells the peer that a second process has one of its keys, because only its operator can stop that. Any thread. */
    void noticeClone() {
        channel.eventLoop().execute(() -> {
            if (!closing && channel.isWritable()) {
                writer.writeControl(FrameKind.CLONE, new byte[0]);
            }
        });
    }

    PeerInfo info() {
        return new PeerInfo(
                id,
                address,
                inbound,
                environment.peerTable().isReserved(id),
                hello.software(),
                hello.name(),
                consensusKey(),
                silence(),
                bytesIn.get(),
                writer.bytesOut(),
                outlet.queuedBytes(),
                outlet.dropped(),
                environment.reputation().penaltyScore(id),
                clones.isCloned(lastReadNanos),
                clones.reportsClone(),
                Transport.roundTrip(channel));
    }

    SendScheduler<WireEncoding.Encoded>.Outlet outlet() {
        return outlet;
    }

    /** Queues a message if the peer is to get such messages. Within a batch it leaves when that ends. Any thread. */
    void send(Message message, Optional<SendBatch> batch) {
        PeerConnection other = successor;
        if (other != null) {
            other.send(message, batch);
        } else if (!closing && decision.sends(message)) {
            outlet.add(message);
            // A proposal may be long, and does not wait until it has been added for all other peers.
            wake(batch.filter(any -> message.kind() != MessageKind.PROPOSAL || outlet.hasRoom(TrafficClass.PROPOSALS)));
        }
    }

    /** The same for pending transactions. */
    void gossip(List<PendingTransaction> transactions, Optional<SendBatch> batch) {
        if (!closing && decision.sends(NO_TRANSACTIONS)) {
            outlet.gossip(transactions);
            wake(batch);
        }
    }

    private void wake(Optional<SendBatch> batch) {
        batch.ifPresentOrElse(open -> open.add(channel.eventLoop(), this), this::wake);
    }

    /** Sends those records that the admission policy lets this node relay. Any thread. */
    void sendRecords(List<PeerRecord> records) {
        AdmissionPolicy policy = environment.peerTable().policy();
        List<PeerRecord> allowed = records.stream()
                .filter(record -> record.nodeKey()
                                .equals(environment.identity().nodeKey().publicKey())
                        || policy.relays(record.nodeKey(), record.validator().map(Hello.ValidatorProof::key)))
                .toList();
        if (decision instanceof AdmissionDecision.Admitted && !allowed.isEmpty()) {
            sendPeers(PeersMessage.of(allowed));
        }
    }

    /** Sends a message of peer exchange, unless the peer is slow to read. Any thread. */
    void sendPeers(PeersMessage message) {
        if (decision instanceof AdmissionDecision.ConsensusOnly) {
            return;
        }
        byte[] encoded = message.encode();
        channel.eventLoop().execute(() -> {
            if (channel.bytesBeforeWritable() <= MAX_BYTES_BEFORE_RECORDS) {
                writer.writeControl(FrameKind.PEERS, encoded);
            }
        });
    }

    /** Sends this node's record and a sample of others. Any thread. */
    void sendKnownPeers() {
        if (channel.localAddress() instanceof InetSocketAddress local) {
            sendRecords(environment.peerExchange().recordsToSend(local));
        }
    }

    /** Closes the connection and tells the peer the reason. Any thread. */
    void refuse(ConnectionRefusal refusal) {
        closing = true;
        channel.eventLoop().execute(() -> {
            channel.writeAndFlush(Frame.encode(channel.alloc(), FrameKind.REFUSE, refusal.encode()));
            // The peer closes when it has read the refusal. A reset right now could overtake that.
            delayedClose.closeAfter(CLOSE_DELAY, scope);
        });
    }

    /**
     * Replaces this connection by another one to the same peer. Moves the queued messages there, and still receives
     * what the peer has already sent. Any thread.
     */
    void replaceBy(PeerConnection other) {
        successor = other;
        channel.eventLoop().execute(() -> {
            drain();
            // If the peer has restarted, nobody reads the refusal on this old connection. If a different process does
            // read it, then two processes share one node key, and the refusal says so.
            boolean sameProcess = other.hello().instance() == hello().instance();
            ConnectionRefusal duplicate =
                    sameProcess ? ConnectionRefusal.of(ConnectionRefusal.Cause.DUPLICATE) : other.nodeKeyInUse();
            channel.writeAndFlush(Frame.encode(channel.alloc(), FrameKind.REFUSE, duplicate.encode()));
            if (!sameProcess) {
                delayedClose.closeAfter(CLOSE_DELAY, scope);
            } else if (retiring) {
                finish();
            } else {
                awaitPeer();
            }
        });
    }

    /**
     * Ends a replaced connection of which both sides have sent everything, and this one has read everything. The peer
     * closes it when it has read the end of TLS. A reset from here would drop what the peer has not received yet.
     */
    private void finish() {
        awaitPeer();
        Optional.ofNullable(channel.pipeline().get(SslHandler.class)).ifPresent(SslHandler::closeOutbound);
    }

    /** Waits for the peer's part of a replacement. Its reading may be paused, as may the handshake of the successor. */
    private void awaitPeer() {
        delayedClose.closeAfter(environment.config().times().handshake(), scope);
    }

    /** Closes the connection without telling the peer. Any thread. */
    void disconnect(String reason) {
        if (!closing) {
            closing = true;
            LOG.debug("disconnecting {} at {}: {}", id.shortText(), address, PrintableText.ascii(reason, 300));
        }
        channel.close();
    }

    private void wake() {
        if (claimDrain()) {
            channel.eventLoop().execute(this::drain);
        }
    }

    /** Whether the caller has to schedule {@link #drain}; false if that is scheduled already. Any thread. */
    boolean claimDrain() {
        return drainScheduled.compareAndSet(false, true);
    }

    /** Writes queued messages. Event loop only. */
    void drain() {
        drainScheduled.set(false);
        if (successor != null) {
            releaseOutlet();
            return;
        }
        if (retiring) {
            return; // the successor will send the queue
        }
        writer.drain();
    }

    /** Gives what waits to the connection that replaces this one, or else drops it. */
    private void releaseOutlet() {
        PeerConnection other = successor;
        if (other == null) {
            outlet.close();
        } else {
            outlet.moveTo(other.outlet);
            other.wake();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, Frame frame) {
        if (!environment.peerTable().isConnected(id)) {
            // The peer already counts as disconnected, so nothing would ever release the memory of further messages
            // from it.
            disconnect("the connection that replaced this one has ended");
        }
        if (closing) {
            return;
        }
        lastReadNanos = System.nanoTime();
        bytesIn.addAndGet(Frame.HEADER_BYTES + frame.content().readableBytes());
        // network.md, Defence: a sender over its share is read more slowly, and is never at fault
        long pause = frames.charge(scope, 1);
        if (pause > MAX_PAUSE_NANOS) {
            disconnect("it sends frames faster than pauses can slow it down");
            return;
        }
        ReadThrottle.delay(channel, pause);
        byte[] bytes;
        Message message;
        try {
            Optional<byte[]> encoded = read(frame);
            if (encoded.isEmpty()) {
                return;
            }
            bytes = encoded.get();
            if (bytes.length > DecoderPool.MAX_INLINE_BYTES) {
                decodeInPool(bytes);
                return;
            }
            message = environment.codec().decode(bytes);
        } catch (IllegalArgumentException e) {
            fault(PeerFault.MALFORMED, String.valueOf(e.getMessage()));
            return;
        }
        // Outside the try block: an error in the listener is this node's fault, not the peer's.
        deliver(message, bytes.length);
    }

    /** Nothing more is read meanwhile, so the messages of a connection keep their order and cannot pile up. */
    private void decodeInPool(byte[] bytes) {
        int length = bytes.length;
        ReadThrottle.suspend(channel);
        environment
                .decoders()
                .decode(scope, bytes)
                .whenCompleteAsync(
                        (message, failure) -> onDecoded(failure == null ? message : Optional.empty(), length, failure),
                        channel.eventLoop());
    }

    private void onDecoded(Optional<Message> message, int bytes, @Nullable Throwable failure) {
        ReadThrottle.proceed(channel);
        if (failure instanceof IllegalArgumentException) {
            fault(PeerFault.MALFORMED, String.valueOf(failure.getMessage()));
        } else if (failure != null) {
            fail(failure);
        } else if ((!closing || successor != null) && environment.peerTable().isConnected(id)) {
            try {
                ReadThrottle.charged(channel, () -> message.ifPresent(decoded -> deliver(decoded, bytes)));
            } catch (RuntimeException e) {
                fail(e);
            }
        }
    }

    private void deliver(Message message, int bytes) {
        if (decision.receives(message)) {
            environment.listener().received(id, message, bytes);
        }
    }

    /**
     * The message that the frame completes, if any; throws {@link IllegalArgumentException} if the frame is invalid.
     */
    private Optional<byte[]> read(Frame frame) {
        return switch (frame.kind()) {
            case MESSAGE, BEGIN, MORE -> messages.read(frame);
            case PEERS -> {
                receiveRecords(frame.bytes());
                yield Optional.empty();
            }
            case PING -> {
                environment.traffic().transportReceived(Frame.HEADER_BYTES);
                yield Optional.empty();
            }
            case CLONE -> {
                environment.traffic().transportReceived(Frame.HEADER_BYTES);
                clones.onNotice(lastReadNanos);
                yield Optional.empty();
            }
            case REFUSE -> {
                refusedBy(ConnectionRefusal.decode(frame.bytes()));
                yield Optional.empty();
            }
            case HELLO, ACCEPT -> throw new IllegalArgumentException("a second " + frame.kind());
        };
    }

    private void receiveRecords(byte[] bytes) {
        environment.traffic().transportReceived(Frame.HEADER_BYTES + bytes.length);
        if (!(channel.remoteAddress() instanceof InetSocketAddress remote)) {
            return; // the channel is closed already
        }
        if (!(decision instanceof AdmissionDecision.ConsensusOnly)) {
            sendRecords(
                    environment.peerExchange().receive(new PeerExchange.Sender(id, remote.getAddress(), scope), bytes));
        }
    }

    private void refusedBy(ConnectionRefusal refusal) {
        if (refusal.cause() != ConnectionRefusal.Cause.DUPLICATE) {
            environment.peerTable().refusedBy(id, refusal);
            String reason = "refused by the peer: " + refusal.reason();
            environment.listener().refused(FailedConnection.of(address, inbound, reason));
            disconnect(refusal.reason());
        } else if (successor != null) {
            finish();
        } else {
            retiring = true;
            awaitPeer();
        }
    }

    private void fault(PeerFault peerFault, String reason) {
        environment.penalties().penalize(id, peerFault, reason);
        disconnect(reason);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (channel.isWritable()) {
            writer.onWritable();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof IdleStateEvent idle) {
            switch (idle.state()) {
                case READER_IDLE ->
                    disconnect(
                            "idle timeout after " + environment.config().times().idle());
                case WRITER_IDLE -> {
                    if (!writer.keepAlive()) {
                        disconnect("write timeout after "
                                + environment.config().times().idle());
                    }
                }
                case ALL_IDLE -> {}
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        closing = true;
        delayedClose.cancel();
        messages.close();
        environment.peerTable().remove(this, () -> {
            environment.listener().disconnected(id, info());
            environment.redial().run();
        });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        fail(cause);
    }

    /** Ends the connection after an error. */
    void fail(Throwable cause) {
        if (cause instanceof PeerFaultException) {
            fault(PeerFault.MALFORMED, String.valueOf(cause.getMessage()));
        } else if (cause instanceof java.io.IOException || cause instanceof io.netty.handler.codec.DecoderException) {
            disconnect("connection error: " + Transport.reason(cause));
        } else {
            LOG.error("internal error while serving peer {}", id, cause);
            disconnect("internal error");
        }
    }
}
