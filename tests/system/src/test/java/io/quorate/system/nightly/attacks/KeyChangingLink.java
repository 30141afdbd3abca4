package io.quorate.system.nightly.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.FailedConnection;
import io.quorate.network.p2p.FaultReport;
import io.quorate.network.p2p.NetworkConfig;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.Chains;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A validator's connection to one node, which it can replace by one with a new node key. It answers no request, but
 * claims to have come as far as that node, so that it seems worth asking. Thread-safe.
 */
final class KeyChangingLink implements AutoCloseable {

    private final Genesis genesis;
    private final Signer validator;
    private final NetworkConfig config;
    private final PeerId sortsBefore;
    private final Consumer<Message> received;
    private final Random seeds = new Random(1);
    private final AtomicInteger acceptedKeys = new AtomicInteger();
    /** Starting and closing a network block, so neither may happen on an event loop. */
    private final ExecutorService changes = Executors.newSingleThreadExecutor();

    private volatile Optional<PeerNetwork> current = Optional.empty();

    /** Prepares a link all of whose peer ids sort before the given one. {@link #changeKey} opens it. */
    KeyChangingLink(
            Genesis genesis, Signer validator, NetworkConfig config, PeerId sortsBefore, Consumer<Message> received) {
        this.genesis = genesis;
        this.validator = validator;
        this.config = config;
        this.sortsBefore = sortsBefore;
        this.received = received;
    }

    void send(Message message) {
        current.ifPresent(network -> network.broadcast(message));
    }

    /** The number of node keys to which the node has sent its status. */
    int acceptedKeys() {
        return acceptedKeys.get();
    }

    synchronized void changeKey() {
        if (!changes.isShutdown()) {
            changes.execute(this::reconnect);
        }
    }

    /** The connections overlap, because others relay a leader's block to a node that reports no connection to it. */
    private void reconnect() {
        SignatureScheme votes = Chains.votes(genesis);
        PeerNetwork next = new PeerNetwork(
                new Identity(nextKey(), genesis.chain(), votes, Optional.of(validator)),
                config,
                MessageCodec.within(Limits.of(votes)),
                new LimitTree(Clocks.system()));
        StatusEcho echo = new StatusEcho(next);
        Optional<PeerNetwork> previous = current;
        try {
            next.start(echo);
            echo.firstStatus.await();
            acceptedKeys.incrementAndGet();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            current = Optional.of(next);
            previous.ifPresent(PeerNetwork::close);
        }
    }

    private NodeKey nextKey() {
        while (true) {
            byte[] seed = new byte[32];
            seeds.nextBytes(seed);
            NodeKey key = NodeKey.of(seed);
            if (key.peerId().compareTo(sortsBefore) < 0) {
                return key;
            }
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            changes.shutdownNow();
        }
        try {
            assertThat(changes.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        current.ifPresent(PeerNetwork::close);
    }

    private final class StatusEcho implements PeerNetwork.Listener {
        private final PeerNetwork network;
        private final CountDownLatch firstStatus = new CountDownLatch(1);

        StatusEcho(PeerNetwork network) {
            this.network = network;
        }

        @Override
        public void received(PeerId peer, Message message, int bytes) {
            if (message instanceof Message.StatusMessage) {
                network.send(peer, message);
                firstStatus.countDown();
            }
            received.accept(message);
        }

        @Override
        public void connected(PeerId peer, PeerInfo info) {}

        @Override
        public void disconnected(PeerId peer, PeerInfo info) {}

        @Override
        public void refused(FailedConnection connection) {}

        @Override
        public void faulted(FaultReport report) {}
    }
}
