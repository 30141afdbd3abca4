package io.quorate.system.support;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.node.cluster.HostileReplica;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.node.config.Chains;
import io.quorate.node.runtime.core.Published;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.simulator.byzantine.Adversaries;
import io.quorate.simulator.byzantine.Adversary;
import io.quorate.simulator.byzantine.AdversaryContext;
import io.quorate.simulator.byzantine.ByzantineBehavior;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.time.SeededRandom;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A Byzantine validator among the real nodes of an {@link InProcessCluster}. It runs an honest replica with a real key
 * and transport, and distorts its messages with behaviours: those of the simulator, {@code flood}, {@code push},
 * {@code repeat} and {@code occupy-verifiers}.
 */
public final class ByzantineNode implements HostileReplica.Conduct, AutoCloseable {
    private static final long TICK_MILLIS = 100;

    private final ValidatorSet set;
    private final ByzantineBehavior byzantineBehavior;
    private final HostileReplica replica;
    private final ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor();
    private final Published published;
    private final PeerNetwork network;

    private Adversary character(String label, AdversaryContext self, ChainId chain, Signer signer, Signer account) {
        return switch (label) {
            case "flood" -> new Flooder();
            case "push" -> new Pusher();
            case "repeat" -> new Repeater();
            case "occupy-verifiers" -> new Occupier(new VerifierAttack(chain, signer, account));
            case "twins" -> throw new IllegalArgumentException("twins are two machines: start two nodes");
            default ->
                Adversaries.of(
                        BehaviorKind.ofLabel(label)
                                .orElseThrow(() -> new IllegalArgumentException("no character is called " + label)),
                        self);
        };
    }

    /** Sends valid requests, but 50,000 a second to each peer. */
    private final class Flooder implements Adversary {
        private static final int PER_TICK = 5_000;

        @Override
        public void onTick() {
            sendToAll(new Message.VoteRequest(Round.of(1, 1)), PER_TICK);
        }
    }

    /** Sends up to 12,000 signatures a second to each of the first two validators, six times what is reported. */
    private final class Occupier implements Adversary {
        private static final int PER_TICK = 3;

        private final VerifierAttack attack;

        Occupier(VerifierAttack attack) {
            this.attack = attack;
        }

        @Override
        public void onTick() {
            ReplicaSnapshot now = published.snapshot();
            for (int i = 0; i < PER_TICK && now.self().isPresent(); i++) {
                for (Message message :
                        attack.next(now.round().epoch(), now.self().get())) {
                    sendLater(0, message, 0);
                    sendLater(1, message, 0);
                }
            }
        }
    }

    /** Sends unrequested blocks. */
    private final class Pusher implements Adversary {
        private Optional<Block> newest = Optional.empty();

        @Override
        public void onReceive(int from, Message message) {
            if (message instanceof Message.ProposalMessage proposalMessage) {
                newest = Optional.of(proposalMessage.proposal().block());
            }
        }

        @Override
        public void onTick() {
            newest.ifPresent(block -> sendToAll(new Message.BlockResponse(block, Optional.empty()), 1));
        }
    }

    /** Repeats the first votes and certificates that it received for ever: 3,200 a second. */
    private final class Repeater implements Adversary {
        private static final int MAX_KEPT = 64;

        private final List<Message> kept = new ArrayList<>();

        @Override
        public void onReceive(int from, Message message) {
            boolean signed = message instanceof Message.VoteMessage || message instanceof Message.CertificateMessage;
            if (signed && kept.size() < MAX_KEPT) {
                kept.add(message);
            }
        }

        @Override
        public void onTick() {
            kept.forEach(message -> sendToAll(message, 5));
        }
    }

    private ByzantineNode(String characters, Genesis genesis, Signer signer, Signer account, HostileReplica replica) {
        this.set = genesis.validators();
        this.replica = replica;
        this.network = replica.network();
        this.published = replica.published();
        int self = set.indexOf(signer.publicKey()).orElseThrow().number();
        AdversaryContext byzantine = new AdversaryContext(
                self,
                genesis.chain(),
                set,
                epoch -> published.sets().get(epoch),
                signer,
                account,
                SeededRandom.of(1, "byzantine"),
                this::sendLater,
                () -> new BlockTime(System.currentTimeMillis()));
        this.byzantineBehavior = new ByzantineBehavior(
                byzantine,
                Stream.of(characters.split("\\+", -1))
                        .map(label -> character(label, byzantine, genesis.chain(), signer, account))
                        .toList());
    }

    /**
     * Starts the node of a founder that is absent from the cluster.
     *
     * @param characters the names of its behaviours, separated by {@code +}
     */
    public static ByzantineNode start(InProcessCluster cluster, String member, String characters) throws IOException {
        TestMember keys = cluster.keys(member);
        return start(cluster, member, keys.nodes().get(0), keys.consensus(), keys.operator(), characters);
    }

    /** Starts the node of a founder of a development chain. */
    public static ByzantineNode start(InProcessCluster cluster, DevelopmentKeys keys, String characters)
            throws IOException {
        SignatureScheme votes = Chains.votes(cluster.genesis());
        return start(cluster, keys.id(), keys.node(), keys.consensus(votes), keys.operator(votes), characters);
    }

    private static ByzantineNode start(
            InProcessCluster cluster,
            String name,
            KeyEntry node,
            KeyEntry consensus,
            KeyEntry operator,
            String characters)
            throws IOException {
        HostileReplica replica = new HostileReplica(cluster, name, node, consensus);
        ByzantineNode started =
                new ByzantineNode(characters, cluster.genesis(), consensus.signer(), operator.signer(), replica);
        replica.start(started);
        var _ = started.later.scheduleWithFixedDelay(started::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        return started;
    }

    /** Stops the node. A second call does nothing. */
    @Override
    public void close() {
        replica.close();
        later.shutdownNow();
    }

    /** The behaviours are not thread-safe, and the replica, the event loops and the ticks all call them. */
    private synchronized void tick() {
        byzantineBehavior.tick();
    }

    @Override
    public synchronized boolean receive(PeerId peer, Message message) {
        network.peer(peer).flatMap(this::index).ifPresent(from -> byzantineBehavior.received(from, message));
        return true;
    }

    @Override
    public synchronized void send(List<PeerInfo> peers, Message message) {
        byzantineBehavior.sent(message);
        peers.forEach(info -> distort(info, message));
    }

    private void distort(PeerInfo to, Message message) {
        Optional<Integer> index = index(to);
        Consumer<Message> out = sent -> network.send(to.id(), sent);
        if (index.isPresent()) {
            byzantineBehavior.distort(index.get(), message, out);
        } else {
            out.accept(message);
        }
    }

    private void sendToAll(Message message, int times) {
        network.peers().forEach(peer -> {
            for (int i = 0; i < times; i++) {
                network.send(peer.id(), message);
            }
        });
    }

    private Optional<Integer> index(PeerInfo peer) {
        Optional<PublicKey> key = peer.validator();
        return key.flatMap(set::indexOf).map(ValidatorIndex::number);
    }

    private void sendLater(int to, Message message, long afterMicros) {
        Runnable send = () -> network.peers().stream()
                .filter(peer -> index(peer).equals(Optional.of(to)))
                .forEach(peer -> network.send(peer.id(), message));
        if (afterMicros == 0) {
            send.run();
        } else {
            var _ = later.schedule(send, afterMicros, TimeUnit.MICROSECONDS);
        }
    }
}
