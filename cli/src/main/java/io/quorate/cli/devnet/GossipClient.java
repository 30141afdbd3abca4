package io.quorate.cli.devnet;

import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.FailedConnection;
import io.quorate.network.p2p.FaultReport;
import io.quorate.network.p2p.NetworkConfig;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Vote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A connection to one node's peer port that only sends. It proves a consensus key under a new node key, so that the
 * validator's own node can stay connected.
 */
final class GossipClient implements AutoCloseable {
    private static final long CONNECT_TIMEOUT_SECONDS = 30;

    private final PeerNetwork network;
    private final Multiaddr peer;

    GossipClient(Genesis genesis, Signer consensus, Multiaddr peer) {
        SignatureScheme votes = Chains.votes(genesis);
        byte[] seed = new byte[SignatureSchemes.ed25519().seedLength()];
        new SecureRandom().nextBytes(seed);
        this.peer = peer;
        this.network = new PeerNetwork(
                new Identity(NodeKey.of(seed), genesis.chain(), votes, Optional.of(consensus)),
                NetworkConfig.listeningOn(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .withReserved(List.of(peer), true),
                MessageCodec.within(Limits.of(votes)),
                new LimitTree(Clocks.system()));
    }

    /**
     * Returns the name that the peer gives itself, once it is connected.
     *
     * @throws OperatorException if the first attempt fails
     */
    String connect() throws InterruptedException {
        CompletableFuture<String> name = new CompletableFuture<>();
        try {
            network.start(new FirstAttempt(name));
            return name.get(CONNECT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (IOException e) {
            throw failure(String.valueOf(e.getMessage()), e);
        } catch (ExecutionException e) {
            throw failure(String.valueOf(Objects.requireNonNull(e.getCause()).getMessage()), e);
        } catch (TimeoutException e) {
            throw failure("timed out", e);
        }
    }

    private OperatorException failure(String reason, Exception cause) {
        return OperatorException.failure(
                "cannot connect to the peer " + peer + " (" + reason
                        + "): check --chain, and pass --peer with the address that a running node logs after \"listening on\"",
                cause);
    }

    void send(Vote vote) {
        network.broadcast(new Message.VoteMessage(vote));
    }

    @Override
    public void close() {
        network.close();
    }

    /** Reports the outcome of the first attempt to connect, and ignores all that the peer sends. */
    private record FirstAttempt(CompletableFuture<String> name) implements PeerNetwork.Listener {
        @Override
        public void connected(PeerId peer, PeerInfo info) {
            name.complete(info.name().isEmpty() ? peer.text() : info.name());
        }

        @Override
        public void refused(FailedConnection connection) {
            if (!connection.inbound()) {
                name.completeExceptionally(new IOException(connection.reason()));
            }
        }

        @Override
        public void disconnected(PeerId peer, PeerInfo info) {}

        @Override
        public void received(PeerId peer, Message message, int bytes) {}

        @Override
        public void faulted(FaultReport report) {}
    }
}
