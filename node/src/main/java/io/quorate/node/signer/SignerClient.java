package io.quorate.node.signer;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.quorate.api.net.AddressRace;
import io.quorate.api.net.HostResolver;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeCertificate;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.p2p.identity.Tls;
import io.quorate.network.transport.Transport;
import io.quorate.node.config.ConsensusKeyring;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.health.SignerProblem;
import io.quorate.node.log.LogRateLimit;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.NodeStanding;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node connected to its signer, and turns the replies into inputs of the replica. It verifies them on an event
 * loop of its own. Nobody waits for it. The public methods are thread-safe.
 */
public final class SignerClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.signer");
    private static final int REDIAL_MILLIS = 500;
    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;

    /**
     * An older assessment of the node is void, because whatever keeps it from making a new one may keep it from voting.
     */
    private static final long STANDING_LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Multiaddr address;
    private final HostResolver resolver;
    private final AddressRace race = new AddressRace();
    private final NodeKey own;
    private final ChainId chain;
    private final SignatureScheme scheme;
    private final ConsensusKeyring keyring;
    private final Predicate<Input> inbox;
    private final EventLoopGroup loop = Transport.BEST.eventLoops(1, "signer-io");

    /** Looks up names, which may block. */
    private final Thread dialer = new Thread(this::keepConnected, "signer-dialer");

    private final LogRateLimit warnings = new LogRateLimit(1, Duration.ofMinutes(1), System::nanoTime);
    private volatile Optional<SignerSession> session = Optional.empty();
    private volatile Optional<SignerProblem> problem =
            Optional.of(new SignerProblem(NodeSigning.SIGNER_ABSENT, "connecting"));
    private volatile Runnable keysChanged = () -> {};
    private volatile Assessment assessment = new Assessment(NodeStanding.UNABLE, System.nanoTime());
    private volatile boolean closed;

    private record Assessment(NodeStanding standing, long nanos) {}

    private SignerClient(
            Multiaddr address,
            HostResolver resolver,
            NodeKey own,
            ChainId chain,
            SignatureScheme scheme,
            ConsensusKeyring keyring,
            Predicate<Input> inbox) {
        this.address = address;
        this.resolver = resolver;
        this.own = own;
        this.chain = chain;
        this.scheme = scheme;
        this.keyring = keyring;
        this.inbox = inbox;
    }

    /**
     * Begins to dial, and returns at once.
     *
     * @param keyring gets the signer's keys, and sends its requests here
     * @param inbox takes an input without blocking; false if it is full
     */
    public static SignerClient start(
            Multiaddr address,
            NodeKey own,
            ChainId chain,
            SignatureScheme scheme,
            ConsensusKeyring keyring,
            Predicate<Input> inbox) {
        return start(address, HostResolver.SYSTEM, own, chain, scheme, keyring, inbox);
    }

    static SignerClient start(
            Multiaddr address,
            HostResolver resolver,
            NodeKey own,
            ChainId chain,
            SignatureScheme scheme,
            ConsensusKeyring keyring,
            Predicate<Input> inbox) {
        SignerClient client = new SignerClient(address, resolver, own, chain, scheme, keyring, inbox);
        keyring.useSigner(
                request -> client.loop.execute(() -> client.session.ifPresent(open -> open.request(request))));
        var _ = client.loop.scheduleWithFixedDelay(
                () -> client.session.ifPresent(SignerSession::tick), 1, 1, TimeUnit.SECONDS);
        client.dialer.setDaemon(true);
        client.dialer.start();
        return client;
    }

    /**
     * Runs a listener now, and whenever the node can prove other keys, until the result is closed. It must not block.
     */
    public AutoCloseable watchKeys(Runnable listener) {
        keysChanged = listener;
        listener.run();
        return () -> keysChanged = () -> {};
    }

    /** Sets what the node tells its signer about itself. Call it about once a second. */
    public void announce(NodeStanding standing) {
        assessment = new Assessment(standing, System.nanoTime());
    }

    NodeStanding standing() {
        Assessment latest = assessment;
        return System.nanoTime() - latest.nanos() > STANDING_LIFETIME_NANOS ? NodeStanding.UNABLE : latest.standing();
    }

    /** Why the signer gives no signatures now. */
    public Optional<SignerProblem> problem() {
        return problem;
    }

    private void keepConnected() {
        Tls tls = Tls.of(NodeCertificate.of(own));
        Bootstrap bootstrap = new Bootstrap()
                .group(loop)
                .channel(Transport.BEST.connecting())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .handler(Transport.NO_HANDLER);
        try {
            while (!closed) {
                connectOnce(bootstrap, tls);
                TimeUnit.MILLISECONDS.sleep(REDIAL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RejectedExecutionException e) {
            LOG.debug("connected to the signer after the node had stopped");
        }
    }

    /** Returns when the connection has failed or ended. */
    private void connectOnce(Bootstrap bootstrap, Tls tls) throws InterruptedException {
        try {
            List<InetSocketAddress> sockets = address.resolve(resolver);
            try {
                serve(race.connect(sockets, Transport.attempt(bootstrap)).get(), tls);
            } catch (ExecutionException e) {
                // Every reader of the findings sees this text, so the address that Netty appends is removed.
                report(
                        NodeSigning.SIGNER_ABSENT,
                        Transport.reason(Objects.requireNonNull(e.getCause())).replace(": " + sockets.getFirst(), ""));
            }
        } catch (UnknownHostException e) {
            report(NodeSigning.SIGNER_ABSENT, "cannot resolve its host name");
        }
    }

    private void serve(AddressRace.Winner<Channel> winner, Tls tls) throws InterruptedException {
        Channel channel = winner.connection();
        SignerSession fresh = new SignerSession(channel, this);
        loop.submit(() -> {
                    if (channel.isActive()) {
                        session = Optional.of(fresh);
                        Tls.addTo(channel.pipeline(), tls.client());
                        channel.pipeline().addLast(fresh);
                    } else {
                        report(NodeSigning.SIGNER_ABSENT, "the connection was closed");
                    }
                })
                .await();
        channel.closeFuture().await();
        if (!fresh.hasFoundSigner()) {
            race.failed(winner.address());
        }
    }

    ChainId chain() {
        return chain;
    }

    boolean isSigner(PeerId peer) {
        return address.peer().equals(Optional.of(peer));
    }

    /** Throws if the session must end. */
    void opened(List<SignerReply.HeldKey> keys) {
        for (SignerReply.HeldKey held : keys) {
            verify(held.key(), SigningBytes.of(chain, own.peerId()), held.proof());
            held.votes().forEach(vote -> verify(held.key(), SigningBytes.of(chain, vote.subject()), vote.signature()));
        }
        if (keyring.signerServes(keys.stream()
                .map(held -> new Hello.ValidatorProof(held.key(), held.proof()))
                .toList())) {
            keysChanged.run();
        }
        recovered();
        deliver(new Input.SignerOpened(keys));
        warnings.reset();
        LOG.info(
                "signer {} serves this node with the keys {}",
                address.site(),
                keys.stream().map(held -> held.key().brief()).toList());
    }

    /** Throws if the session must end. */
    void signed(SigningRequest request, Signature signature) {
        verify(request.key(), SigningBytes.of(chain, request), signature);
        deliver(new Input.Signed(request, signature));
    }

    /** Peers would ban this node for an invalid signature. */
    private void verify(PublicKey key, byte[] message, Signature signature) {
        if (!scheme.verify(key, message, signature)) {
            throw new IllegalArgumentException("the signer sent an invalid signature of key " + key.brief());
        }
    }

    private void deliver(Input input) {
        if (!inbox.test(input)) {
            throw new IllegalStateException("this node's queue of inputs is full");
        }
    }

    void recovered() {
        problem = Optional.empty();
    }

    void report(NodeSigning state, String detail) {
        if (state == NodeSigning.SIGNER_BUSY && keyring.signerServesAnother()) {
            keysChanged.run();
        }
        problem = Optional.of(new SignerProblem(state, detail));
        if (!closed && warnings.tryLog(state.name())) {
            LOG.warn("signer {}: {}", address.site(), detail);
        }
    }

    @Override
    public void close() {
        closed = true;
        dialer.interrupt();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
