package io.quorate.node.cluster;

import io.quorate.api.application.Applications;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.PublicKey;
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
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.Chains;
import io.quorate.node.runtime.core.CertifiedSubjects;
import io.quorate.node.runtime.core.Published;
import io.quorate.node.runtime.core.ReplicaThread;
import io.quorate.node.runtime.core.TimerQueue;
import io.quorate.node.runtime.core.VerifierPool;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.TransactionCheck;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaConfig;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.scheduling.Inbox;
import io.quorate.protocol.scheduling.RangeServer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.storage.files.MemoryDirectory;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The node of a founder that is absent from an {@link InProcessCluster}. It runs an honest replica with real keys and a
 * real transport, and a {@link Conduct} stands between the two.
 */
public final class HostileReplica implements AutoCloseable {

    private final Genesis genesis;
    private final Signer signer;
    private final PeerNetwork network;
    private final Inbox inbox;
    private final Application application;
    private final Published published = new Published();
    private final MemoryBlockStore store = new MemoryBlockStore(new MemoryDisk());
    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    /** Decides what becomes of the replica's messages. Several threads call it. */
    public interface Conduct {
        /** Takes a message of the replica, which reaches these peers only if this method gives it to the network. */
        void send(List<PeerInfo> peers, Message message);

        /** Takes a message of a peer, and returns whether the replica gets it. */
        boolean receive(PeerId peer, Message message);

        /** Whether it keeps signing other votes than the replica's. The replica must then not fall silent when it sees them. */
        default boolean replacesVotes() {
            return false;
        }
    }

    /** Prepares a node that will dial all nodes that run now. */
    public HostileReplica(InProcessCluster cluster, String name, KeyEntry node, KeyEntry consensus) throws IOException {
        this(
                cluster.genesis(),
                node,
                consensus,
                NetworkConfig.listeningOn(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .withBootnodes(cluster.nodes().stream()
                                .map(ClusterNode::address)
                                .toList())
                        .withName(name)
                        .withDirectory(
                                Files.createDirectories(cluster.basePath(name)).resolve("net")));
    }

    /** Prepares a node that will connect as the configuration says. */
    public HostileReplica(Genesis genesis, KeyEntry node, KeyEntry consensus, NetworkConfig config) {
        this.genesis = genesis;
        this.signer = consensus.signer();
        SignatureScheme scheme = Chains.votes(genesis);
        this.network = new PeerNetwork(
                new Identity(NodeKey.of(node.seed()), genesis.chain(), scheme, Optional.of(signer)),
                config,
                MessageCodec.within(Limits.of(scheme)),
                new LimitTree(Clocks.system()));
        this.inbox = new Inbox(network.limits());
        this.application = Applications.modules().chain(genesis, scheme, SignatureSchemes.ed25519());
    }

    public PeerNetwork network() {
        return network;
    }

    /** The state of the replica after its last step. */
    public Published published() {
        return published;
    }

    /**
     * Returns a valid block with another body, if its parent is the replica's last final block and it does not end an epoch. The
     * replica must not finalize a block meanwhile.
     */
    public Optional<Block> withBody(BlockHeader instead, List<Transaction> body) {
        ReplicaSnapshot now = published.snapshot();
        if (!now.head().id().equals(instead.parent())) {
            return Optional.empty();
        }
        var context = new Application.BlockContext(
                instead.height(), instead.epoch(), instead.time(), now.epoch().set(), instead.proposer(), false);
        var execution = (Application.Execution) application.execute(store.state(), context, body);
        return Optional.of(Block.of(
                new BlockHeader(
                        instead.version(),
                        instead.chain(),
                        instead.epoch(),
                        instead.height(),
                        instead.parent(),
                        instead.proposer(),
                        instead.time(),
                        body.size(),
                        Block.operationCount(body),
                        Block.bodySize(body),
                        MerkleTree.root(body.stream().map(Transaction::bytes).toList()),
                        TransactionResult.root(execution.results()),
                        execution.stateRoot(),
                        instead.validators(),
                        execution.next().hash()),
                body));
    }

    public void start(Conduct conduct) throws IOException {
        start(conduct, VotingKeys.of(signer));
    }

    /** Starts a replica that gets no signature for some votes, so that these do not count in its own certificates either. */
    public void start(Conduct conduct, Predicate<VoteSubject> abstains) throws IOException {
        start(conduct, new VotingKeys() {
            @Override
            public List<PublicKey> held() {
                return List.of(signer.publicKey());
            }

            @Override
            public Optional<Signer> local(PublicKey key) {
                return Optional.empty();
            }

            @Override
            public void request(SigningRequest request) {
                if (!(request instanceof SigningRequest.OfVote vote && abstains.test(vote.subject()))) {
                    inbox.offer(new Input.Signed(request, signer.sign(SigningBytes.of(genesis.chain(), request))));
                }
            }
        });
    }

    private void start(Conduct conduct, VotingKeys keys) throws IOException {
        SignatureScheme votes = Chains.votes(genesis);
        SignatureScheme transactions = SignatureSchemes.ed25519();
        Verifier verifier = Verifier.of(genesis, votes, transactions);
        Network outgoing = new Outgoing(conduct);

        TimerQueue timers = new TimerQueue(System::nanoTime);
        CertifiedSubjects certified = new CertifiedSubjects(published::position);
        PeerLimits limits = PeerLimits.ofValidators(System::nanoTime);
        VerifierPool verifierPool = new VerifierPool(
                new Ingress(verifier, key -> false, certified, TransactionCheck.NONE),
                new RangeServer(store, published::height, outgoing, limits),
                inbox,
                limits,
                () -> true);
        ReplicaConfig config = new ReplicaConfig(genesis, new MempoolConfig(1_000, 1 << 20, 1_000));
        Replica replica = new Replica(
                conduct.replacesVotes() ? config.resuming() : config,
                new ReplicaPorts(
                        outgoing,
                        limits,
                        verifierPool.queues(),
                        timers,
                        store,
                        FileSigningJournal.open(
                                new MemoryDirectory(Runnable::run),
                                genesis.chain(),
                                JournalLimits.DEFAULT,
                                Runnable::run),
                        application,
                        keys,
                        Optional.empty(),
                        new Observer() {}),
                verifier);
        ReplicaThread thread = new ReplicaThread(
                replica,
                published,
                inbox,
                timers,
                System::currentTimeMillis,
                verifierPool.queues()::onEpoch,
                Throwable::printStackTrace);
        running.addAll(List.<AutoCloseable>of(thread::stop, network::close, verifierPool::close));
        network.start(new Listener(verifierPool, conduct));
        thread.start();
    }

    /** Stops the node. A second call does nothing. */
    @Override
    public void close() {
        while (!running.isEmpty()) {
            try {
                running.pop().close();
            } catch (Exception e) {
                throw new AssertionError("the hostile node did not stop", e);
            }
        }
    }

    private final class Listener implements PeerNetwork.Listener {
        private final VerifierPool verifierPool;
        private final Conduct conduct;

        Listener(VerifierPool verifierPool, Conduct conduct) {
            this.conduct = conduct;
            this.verifierPool = verifierPool;
        }

        @Override
        public void connected(PeerId peer, PeerInfo info) {
            inbox.connected(network.scope(peer), new Input.Connected(peer, info.validator()));
        }

        @Override
        public void disconnected(PeerId peer, PeerInfo info) {
            inbox.disconnected(new Input.Disconnected(peer));
        }

        @Override
        public void received(PeerId peer, Message message, int bytes) {
            if (conduct.receive(peer, message)) {
                verifierPool.receive(peer, message);
            }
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

    private final class Outgoing implements Network {
        private final Conduct conduct;

        Outgoing(Conduct conduct) {
            this.conduct = conduct;
        }

        @Override
        public void send(PeerId peer, Message message) {
            conduct.send(network.peer(peer).stream().toList(), message);
        }

        @Override
        public void broadcast(Message message) {
            conduct.send(network.peers(), message);
        }

        @Override
        public void penalize(PeerId peer, PeerFault peerFault, String reason) {
            // A hostile node penalizes no peer.
        }
    }
}
