package io.quorate.e2e;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.Ledger;
import io.quorate.network.limits.LimitTree;
import io.quorate.network.limits.ResourceScope;
import io.quorate.network.p2p.FailedConnection;
import io.quorate.network.p2p.FaultReport;
import io.quorate.network.p2p.NetworkConfig;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.transport.Clocks;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.node.config.Chains;
import io.quorate.node.runtime.core.CertifiedSubjects;
import io.quorate.node.runtime.core.Inbox;
import io.quorate.node.runtime.core.Published;
import io.quorate.node.runtime.core.ReplicaThread;
import io.quorate.node.runtime.core.TimerQueue;
import io.quorate.node.runtime.core.VerifierPool;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.TransactionCheck;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaConfig;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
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
import io.quorate.storage.files.MemoryDirectory;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A Byzantine validator among the real nodes of an {@link InProcessCluster}. It runs an honest replica with a real key and
 * transport, and distorts its messages with behaviours: those of the simulator, {@code flood}, {@code push}, {@code repeat}
 * and {@code occupy-verifiers}.
 */
final class ByzantineNode implements Network, AutoCloseable {
    private static final long TICK_MILLIS = 100;
    private static final PeerId NOBODY = new PeerId("nobody");

    private final ValidatorSet set;
    private final ByzantineBehavior byzantineBehavior;
    private final Inbox inbox = new Inbox();
    private final ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor();
    private final Published published = new Published();
    private final PeerNetwork network;
    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    private Adversary character(String label, ChainId chain, Signer signer, Signer account) {
        return switch (label) {
            case "flood" -> new Flooder();
            case "push" -> new Pusher();
            case "repeat" -> new Repeater();
            case "occupy-verifiers" -> new Occupier(new VerifierAttack(chain, signer, account));
            case "twins" -> throw new IllegalArgumentException("twins are two machines: start two nodes");
            default ->
                Adversaries.of(BehaviorKind.ofLabel(label)
                        .orElseThrow(() -> new IllegalArgumentException("no character is called " + label)));
        };
    }

    /** Sends valid requests, but 50,000 a second to each peer. */
    private final class Flooder implements Adversary {
        private static final int PER_TICK = 5_000;

        @Override
        public void onTick(AdversaryContext self) {
            sendToAll(new Message.VoteRequest(Round.of(1, 1)), PER_TICK);
        }
    }

    /** Sends 50 messages of the attack a second to each of the first two validators. */
    private final class Occupier implements Adversary {
        private static final int PER_TICK = 5;

        private final VerifierAttack attack;

        Occupier(VerifierAttack attack) {
            this.attack = attack;
        }

        @Override
        public void onTick(AdversaryContext self) {
            ReplicaSnapshot now = published.snapshot();
            for (int i = 0; i < PER_TICK && now.self().isPresent(); i++) {
                Message message = attack.next(now.round().epoch(), now.self().get());
                sendLater(0, message, 0);
                sendLater(1, message, 0);
            }
        }
    }

    /** Sends unrequested blocks. */
    private final class Pusher implements Adversary {
        private Optional<Block> newest = Optional.empty();

        @Override
        public void onReceive(AdversaryContext self, Message message) {
            if (message instanceof Message.ProposalMessage proposalMessage) {
                newest = Optional.of(proposalMessage.proposal().block());
            }
        }

        @Override
        public void onTick(AdversaryContext self) {
            newest.ifPresent(block -> sendToAll(new Message.BlockResponse(block, Optional.empty()), 1));
        }
    }

    /** Repeats the first votes and certificates that it received for ever: 3,200 a second. */
    private final class Repeater implements Adversary {
        private static final int MAX_KEPT = 64;

        private final List<Message> kept = new ArrayList<>();

        @Override
        public void onReceive(AdversaryContext self, Message message) {
            boolean signed = message instanceof Message.VoteMessage || message instanceof Message.CertificateMessage;
            if (signed && kept.size() < MAX_KEPT) {
                kept.add(message);
            }
        }

        @Override
        public void onTick(AdversaryContext self) {
            kept.forEach(message -> sendToAll(message, 5));
        }
    }

    private ByzantineNode(String characters, Genesis genesis, Signer signer, Signer account, PeerNetwork network) {
        this.set = genesis.validators();
        this.network = network;
        int self = set.indexOf(signer.publicKey()).orElseThrow().number();
        AdversaryContext byzantine = new AdversaryContext(
                self,
                genesis.chain(),
                set,
                epoch -> published.sets().get(epoch),
                signer,
                account,
                SeededRandom.of(1, "byzantine"),
                this::sendLater);
        this.byzantineBehavior = new ByzantineBehavior(
                byzantine,
                Stream.of(characters.split("\\+", -1))
                        .map(label -> character(label, genesis.chain(), signer, account))
                        .toList());
    }

    /**
     * Starts the node of a founder that is absent from the cluster.
     *
     * @param characters the names of its behaviours, separated by {@code +}
     */
    static ByzantineNode start(InProcessCluster cluster, String member, String characters) throws IOException {
        TestMember keys = cluster.keys(member);
        return start(cluster, member, keys.nodes().get(0), keys.consensus(), keys.operator(), characters);
    }

    /** Starts the node of a founder of a development chain. */
    static ByzantineNode start(InProcessCluster cluster, DevelopmentKeys keys, String characters) throws IOException {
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
        Genesis genesis = cluster.genesis();
        SignatureScheme scheme = Chains.votes(genesis);
        Signer signer = consensus.signer();
        PeerNetwork network = new PeerNetwork(
                new Identity(NodeKey.of(node.seed()), genesis.chain(), scheme, Optional.of(signer)),
                NetworkConfig.listeningOn(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .withBootnodes(cluster.nodes().stream()
                                .map(ClusterNode::address)
                                .toList())
                        .withName(name)
                        .withDirectory(
                                Files.createDirectories(cluster.basePath(name)).resolve("net")),
                MessageCodec.within(Limits.of(scheme)),
                new LimitTree(Clocks.system()));
        ByzantineNode started = new ByzantineNode(characters, genesis, signer, operator.signer(), network);
        started.run(genesis, signer);
        return started;
    }

    /** Stops the node. A second call does nothing. */
    @Override
    public void close() {
        while (!running.isEmpty()) {
            try {
                running.pop().close();
            } catch (Exception e) {
                throw new AssertionError("the Byzantine node did not stop", e);
            }
        }
    }

    private void run(Genesis genesis, Signer signer) throws IOException {
        SignatureScheme votes = Chains.votes(genesis);
        SignatureScheme transactions = SignatureSchemes.ed25519();
        Verifier verifier = Verifier.of(genesis, votes, transactions);
        MemoryDisk disk = new MemoryDisk();
        MemoryBlockStore store = new MemoryBlockStore(disk);
        TimerQueue timers = new TimerQueue(System::nanoTime);
        CertifiedSubjects certified = new CertifiedSubjects(published::position);
        VerifierPool verifierPool = new VerifierPool(
                new Ingress(verifier, key -> false, certified, TransactionCheck.NONE),
                inbox,
                peer -> ResourceScope.validatorOf(peer.toString()).connection(""),
                () -> true,
                1,
                network.limits());
        Replica replica = new Replica(
                new ReplicaConfig(genesis, new MempoolConfig(1_000, 1 << 20, 1_000)),
                new ReplicaPorts(
                        this,
                        timers,
                        store,
                        FileSigningJournal.open(
                                new MemoryDirectory(Runnable::run),
                                genesis.chain(),
                                JournalLimits.DEFAULT,
                                Runnable::run),
                        Ledger.chain(genesis, votes, transactions),
                        VotingKeys.of(signer),
                        Optional.empty(),
                        new Observer() {}),
                verifier);
        ReplicaThread thread = new ReplicaThread(
                replica,
                published,
                inbox,
                timers,
                System::currentTimeMillis,
                verifierPool::onEpoch,
                Throwable::printStackTrace);
        running.addAll(List.<AutoCloseable>of(thread::stop, later::shutdownNow, network::close, verifierPool::close));
        network.start(new Listener(verifierPool));
        thread.start();
        var unused = later.scheduleWithFixedDelay(
                () -> runOnReplicaThread(byzantineBehavior::tick), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Runs an action on the replica's thread, when that takes an input without effect. */
    private void runOnReplicaThread(Runnable action) {
        inbox.offer(
                ResourceScope.validatorOf("nobody").connection(""),
                Inbox.Lane.CONSENSUS,
                new Input.Disconnected(NOBODY),
                true,
                action);
    }

    private final class Listener implements PeerNetwork.Listener {
        private final VerifierPool verifierPool;

        Listener(VerifierPool verifierPool) {
            this.verifierPool = verifierPool;
        }

        @Override
        public void connected(PeerId peer, PeerInfo info) {

            inbox.offer(new Input.Connected(peer, info.validator()));
        }

        @Override
        public void disconnected(PeerId peer, PeerInfo info) {
            inbox.offer(new Input.Disconnected(peer));
            verifierPool.forget(peer);
        }

        @Override
        public void received(PeerId peer, Message message, int bytes) {
            runOnReplicaThread(() -> byzantineBehavior.received(message));
            verifierPool.receive(peer, message);
        }

        @Override
        public void refused(FailedConnection connection) {
            // Honest nodes refuse a forger for a while. The network dials them again.
        }

        @Override
        public void faulted(FaultReport report) {
            // The tests judge only what the honest nodes report.
        }
    }

    // ---- outgoing messages; on the replica's thread

    @Override
    public void send(PeerId peer, Message message) {
        byzantineBehavior.sent(message);
        network.peer(peer).ifPresent(info -> distort(info, message));
    }

    @Override
    public void broadcast(Message message) {
        byzantineBehavior.sent(message);
        network.peers().forEach(info -> distort(info, message));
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
            var unused = later.schedule(send, afterMicros, TimeUnit.MICROSECONDS);
        }
    }

    @Override
    public void penalize(PeerId peer, PeerFault peerFault, String reason) {
        // a Byzantine node penalizes no peer
    }
}
