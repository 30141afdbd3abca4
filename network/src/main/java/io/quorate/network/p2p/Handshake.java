package io.quorate.network.p2p;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.quorate.api.text.PrintableText;
import io.quorate.api.version.BuildInfo;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.FailedConnection.Kind;
import io.quorate.network.p2p.connection.Frame;
import io.quorate.network.p2p.connection.FrameDecoder;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.connection.PeerFaultException;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Tls;
import io.quorate.network.transport.Transport;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the handshake: TLS, then a hello from each side, then each side's acceptance. After that it registers the
 * connection in the {@link PeerTable} and hands the channel over to a {@link PeerConnection}. One timeout covers the
 * whole handshake.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write or close that fails shows as a channel that is inactive
final class Handshake extends SimpleChannelInboundHandler<Frame> {
    /** Outcome of a handshake, for the dialler. */
    enum Outcome {
        /** The peer is connected. */
        OPEN,
        /** Another connection to the peer is kept. */
        DUPLICATE,
        /** The handshake failed; a retry may succeed. */
        FAILED,
        /** One side does not admit the other, which a new block may change. */
        NOT_ADMITTED,
        /** The handshake cannot succeed until an operator changes something. */
        INCOMPATIBLE
    }

    /** Receives the outcome, once, on the event loop. */
    interface Callback {
        void ended(Outcome outcome);
    }

    private final Environment environment;
    private final FrameDecoder decoder;
    private final String address;
    private final Optional<PeerId> expected;
    private final Callback callback;
    private final Consumer<FailedConnection> unidentified;
    private @Nullable PeerId remote;
    private @Nullable Hello hello;
    private Optional<PublicKey> provenKey = Optional.empty();
    /**
     * A refusal that waits for the peer's accept. If that met a closed socket, the reset could overtake the refusal,
     * which tells the peer how to be admitted.
     */
    private Optional<ConnectionRefusal> deferred = Optional.empty();

    private boolean ended;
    private @Nullable Future<?> timeout;

    private Handshake(
            Environment environment,
            FrameDecoder decoder,
            String address,
            Optional<PeerId> expected,
            Callback callback,
            Consumer<FailedConnection> unidentified) {
        this.environment = environment;
        this.decoder = decoder;
        this.address = address;
        this.expected = expected;
        this.callback = callback;
        this.unidentified = unidentified;
    }

    /**
     * Creates the handshake with a peer that this node dialled.
     *
     * @param unidentified is told in place of the listener and the callback, if the handshake fails before the other
     *     side has proved that it is the expected peer
     */
    static Handshake outgoing(
            Environment environment,
            FrameDecoder decoder,
            String address,
            PeerId expected,
            Callback callback,
            Consumer<FailedConnection> unidentified) {
        return new Handshake(environment, decoder, address, Optional.of(expected), callback, unidentified);
    }

    /** Creates the handshake with a peer that dialled this node. */
    static Handshake incoming(Environment environment, FrameDecoder decoder, String address, Callback callback) {
        return new Handshake(environment, decoder, address, Optional.empty(), callback, failure -> {
            environment.listener().refused(failure);
            callback.ended(Outcome.FAILED);
        });
    }

    private boolean inbound() {
        return expected.isEmpty();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        long millis = environment.config().times().handshake().toMillis();
        timeout = ctx.executor()
                .schedule(() -> fail(ctx, "handshake timeout after " + millis + " ms"), millis, TimeUnit.MILLISECONDS);
    }

    /** Cancels the timeout, which would otherwise keep the connection in memory. */
    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        Future<?> running = timeout;
        if (running != null) {
            running.cancel(false);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent completion && !ended) {
            if (completion.isSuccess()) {
                secured(ctx);
            } else {
                fail(ctx, isClosedByPeer(completion.cause()), "TLS failed: " + rootMessage(completion.cause()));
            }
        }
    }

    private void secured(ChannelHandlerContext ctx) {
        PeerId peer;
        try {
            peer = Tls.remote(ctx.pipeline().get(SslHandler.class).engine().getSession());
        } catch (CertificateException e) {
            fail(ctx, String.valueOf(e.getMessage()));
            return;
        }
        if (expected.isPresent() && !expected.get().equals(peer)) {
            fail(
                    ctx,
                    Kind.WRONG_PEER,
                    "expected peer " + expected.get() + " but found " + peer
                            + ": if you gave this address, correct its /p2p/ part");
            return;
        }
        if (peer.equals(environment.ownId())) {
            end(ctx, Outcome.FAILED); // this node dialled itself
            return;
        }
        remote = peer;
        // Only the operator's ban of this peer id applies yet. All other bans depend on the member that the hello
        // shows.
        Optional<Duration> ban = environment.reputation().bannedByOperator(new BanTarget.Peer(peer));
        if (ban.isPresent() && !environment.peerTable().isReserved(peer)) {
            refuse(ctx, ConnectionRefusal.banned(ban.get(), Optional.empty()));
            return;
        }
        NetworkConfig config = environment.config();
        Hello own = Hello.of(
                environment.identity(),
                environment.instance(),
                environment.listenPort(),
                BuildInfo.CURRENT.userAgent(),
                config.name());
        provenKey = own.validator().map(Hello.ValidatorProof::key);
        write(ctx, FrameKind.HELLO, own.encode());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, Frame frame) {
        environment
                .traffic()
                .transportReceived(Frame.HEADER_BYTES + frame.content().readableBytes());
        if (ended) {
            return;
        }
        PeerId peer = remote;
        try {
            if (peer == null) {
                throw new IllegalArgumentException("a frame before TLS is complete");
            }
            switch (frame.kind()) {
                case HELLO -> hello(ctx, peer, frame.bytes());
                case ACCEPT -> accepted(ctx, peer);
                case REFUSE -> refusedBy(ctx, peer, ConnectionRefusal.decode(frame.bytes()));
                case PING, PEERS, MESSAGE, BEGIN, MORE, CLONE ->
                    throw new IllegalArgumentException("a " + frame.kind() + " before the handshake was complete");
            }
        } catch (IllegalArgumentException e) {
            malformed(ctx, String.valueOf(e.getMessage()));
        }
    }

    private void hello(ChannelHandlerContext ctx, PeerId peer, byte[] encoded) {
        if (hello != null) {
            throw new IllegalArgumentException("a second hello");
        }
        Optional<ConnectionRefusal> incompatible = Hello.versionRefusal(encoded);
        if (incompatible.isPresent()) {
            refuse(ctx, incompatible.get());
            return;
        }
        Hello theirs = Hello.decode(encoded);
        Optional<ConnectionRefusal> refusal = theirs.refusal(environment.identity(), peer)
                .or(() -> Tls.hasPeerProtocol(ctx.pipeline()) ? Optional.empty() : Optional.of(tooOld(theirs)))
                .or(() -> environment
                        .peerTable()
                        .refusal(peer, inbound(), theirs, ctx.channel().remoteAddress()));
        hello = theirs;
        if (refusal.isEmpty()) {
            write(ctx, FrameKind.ACCEPT, new byte[0]);
        } else if (inbound()
                && (outcome(refusal.get()) == Outcome.NOT_ADMITTED
                        || refusal.get().cause() == ConnectionRefusal.Cause.BANNED)) {
            deferred = refusal;
        } else {
            refuse(ctx, refusal.get());
        }
    }

    private static ConnectionRefusal tooOld(Hello theirs) {
        return ConnectionRefusal.of(
                ConnectionRefusal.Cause.VERSION,
                "The peer runs " + theirs.software() + ", and this node needs 0.6.0 or later:"
                        + " upgrade all nodes to 0.6.0 before any to a later release");
    }

    private void accepted(ChannelHandlerContext ctx, PeerId peer) {
        Hello theirs = hello;
        if (theirs == null) {
            throw new IllegalArgumentException("an accept without a hello");
        }
        if (deferred.isPresent()) {
            refuse(ctx, deferred.get());
            return;
        }
        PeerConnection connection =
                new PeerConnection(environment, peer, ctx.channel(), address, inbound(), theirs, provenKey);
        Optional<ConnectionRefusal> refusal = environment.peerTable().register(connection, old -> {
            if (old.isPresent()) {
                if (old.get().isRenewedBy(theirs)) {
                    environment.listener().renewing(peer, old.get().info());
                } else {
                    environment.listener().disconnected(peer, old.get().info());
                }
                old.get().replaceBy(connection);
            }
            environment.listener().connected(peer, connection.info());
        });
        if (refusal.isPresent()) {
            refuse(ctx, refusal.get());
            return;
        }
        ended = true;
        environment.peerTable().refusals().connected(peer);
        callback.ended(Outcome.OPEN);
        decoder.open();
        ctx.pipeline().replace(this, "peer", connection);
        connection.sendKnownPeers();
    }

    private void refusedBy(ChannelHandlerContext ctx, PeerId peer, ConnectionRefusal refusal) {
        if (refusal.cause() == ConnectionRefusal.Cause.DUPLICATE) {
            end(ctx, Outcome.DUPLICATE);
            return;
        }
        environment.peerTable().refusedBy(peer, refusal);
        String reason = "refused by the peer: " + refusal.reason();
        environment.listener().refused(new FailedConnection(address, inbound(), kind(refusal), reason));
        end(ctx, outcome(refusal));
    }

    private static Kind kind(ConnectionRefusal refusal) {
        return refusal.cause() == ConnectionRefusal.Cause.CHAIN ? Kind.WRONG_PEER : Kind.OTHER;
    }

    /** Refuses the peer and reports it to the listener, unless the connection is only a duplicate. */
    private void refuse(ChannelHandlerContext ctx, ConnectionRefusal refusal) {
        if (refusal.cause() != ConnectionRefusal.Cause.DUPLICATE) {
            environment.listener().refused(new FailedConnection(address, inbound(), kind(refusal), refusal.reason()));
        }
        PeerId peer = remote;
        // A peer of another chain or version refuses this node at the same moment, but its refusal is no longer read.
        if (peer != null && refusal.cause().isPermanent()) {
            environment.peerTable().refusedBy(peer, refusal);
        }
        ended = true;
        write(ctx, FrameKind.REFUSE, refusal.encode()).addListener(ChannelFutureListener.CLOSE);
        callback.ended(outcome(refusal));
    }

    private static Outcome outcome(ConnectionRefusal refusal) {
        if (refusal.cause() == ConnectionRefusal.Cause.DUPLICATE) {
            return Outcome.DUPLICATE;
        }
        if (refusal.cause() == ConnectionRefusal.Cause.NOT_A_MEMBER
                || refusal.cause() == ConnectionRefusal.Cause.KEY_REVOKED) {
            return Outcome.NOT_ADMITTED;
        }
        return refusal.cause().isPermanent() ? Outcome.INCOMPATIBLE : Outcome.FAILED;
    }

    private static io.netty.channel.ChannelFuture write(ChannelHandlerContext ctx, FrameKind kind, byte[] content) {
        Channel channel = ctx.channel();
        return channel.writeAndFlush(Frame.encode(channel.alloc(), kind, content));
    }

    private void malformed(ChannelHandlerContext ctx, String reason) {
        PeerId peer = remote;
        // After a refusal, frames may still come that the peer sent while it believed itself accepted.
        if (peer != null && !ended) {
            environment.penalties().penalize(peer, PeerFault.MALFORMED, reason);
        }
        fail(ctx, reason);
    }

    private void fail(ChannelHandlerContext ctx, String reason) {
        fail(ctx, Kind.OTHER, reason);
    }

    /** @param gone whether the peer closed or reset the connection */
    private void fail(ChannelHandlerContext ctx, boolean gone, String reason) {
        fail(ctx, gone && inbound() && remote == null ? Kind.CLOSED_EARLY : Kind.OTHER, reason);
    }

    private void fail(ChannelHandlerContext ctx, Kind kind, String reason) {
        if (!ended) {
            FailedConnection failure = new FailedConnection(address, inbound(), kind, PrintableText.ascii(reason, 300));
            if (remote == null) {
                ended = true;
                unidentified.accept(failure);
            } else {
                environment.listener().refused(failure);
            }
        }
        end(ctx, Outcome.FAILED);
    }

    private void end(ChannelHandlerContext ctx, Outcome outcome) {
        if (!ended) {
            ended = true;
            callback.ended(outcome);
        }
        ctx.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        fail(ctx, true, "the connection was closed during the handshake");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof PeerFaultException) {
            malformed(ctx, String.valueOf(cause.getMessage()));
        } else {
            fail(ctx, isClosedByPeer(cause), rootMessage(cause));
        }
    }

    private static boolean isClosedByPeer(Throwable failure) {
        Throwable root = root(failure);
        return root instanceof IOException && !(root instanceof SSLException);
    }

    private static Throwable root(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    private static String rootMessage(Throwable failure) {
        Throwable root = root(failure);
        if (root instanceof ClosedChannelException) {
            return "the connection was closed";
        }
        return Transport.reason(root);
    }
}
