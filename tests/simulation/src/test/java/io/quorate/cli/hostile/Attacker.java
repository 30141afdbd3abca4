package io.quorate.cli.hostile;

import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import io.quorate.api.net.HostResolver;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.module.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeCertificate;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.p2p.identity.Tls;
import io.quorate.network.transport.Transport;
import io.quorate.node.cluster.TestMember;
import io.quorate.node.config.Chains;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * A hostile member. It runs no replica: it dials nodes, and sends them what its {@link Attacks} create. It learns valid
 * messages by listening on its connections, and the current round over RPC. Thread-safe.
 */
final class Attacker implements AutoCloseable {
    /** The keys with which the attacker connects. */
    enum Role {
        /** The member's node keys. */
        MEMBER,
        /** The member's node keys, with a proof of its consensus key. */
        VALIDATOR,
        /** Node keys that belong to no member, with a proof of the consensus key. */
        EXPELLED
    }

    private static final int FOREIGN_NODE_KEYS = 32;

    /** Short, so that the transactions of one attack leave the mempools before they hide the effect of later ones. */
    private static final Duration TRANSACTION_LIFETIME = Duration.ofSeconds(30);

    private static final Duration SETUP_TIMEOUT = Duration.ofSeconds(60);

    private final Genesis genesis;
    private final TestMember keys;
    private final Role role;
    private final QuorateClient client;
    private final ChainView view;
    private final Overheard overheard = new Overheard();
    private final EventLoopGroup loops = Transport.BEST.eventLoops(1, "attacker");
    private final Queue<NodeKey> idleKeys = new ConcurrentLinkedQueue<>();
    private final Map<PeerId, SslContext> tls = new ConcurrentHashMap<>();
    private final long startedAt = System.currentTimeMillis();
    private final AtomicLong counter = new AtomicLong(startedAt);
    private final Signer instanceKey;

    /** Creates an attacker that reads the chain from this RPC server. Sends nothing yet. */
    Attacker(Genesis genesis, TestMember keys, Role role, QuorateClient client) {
        this.genesis = genesis;
        this.keys = keys;
        this.role = role;
        this.client = client;
        this.view = new ChainView(client, keys.name());
        this.instanceKey = SignatureSchemes.ed25519().signer(derivedSeed(keys.operator(), "instance"));
        if (role == Role.EXPELLED) {
            IntStream.range(0, FOREIGN_NODE_KEYS)
                    .forEach(number -> idleKeys.add(NodeKey.of(derivedSeed(keys.consensus(), "node " + number))));
        } else {
            keys.nodes().forEach(key -> idleKeys.add(NodeKey.of(key.seed())));
        }
    }

    /** The seed of a further key, which only the holder of {@code secret} can compute. */
    static byte[] derivedSeed(KeyEntry secret, String label) {
        return Sha256.hash(secret.seed(), label.getBytes(StandardCharsets.UTF_8))
                .toBytes();
    }

    /**
     * Registers the attacker's instance, which fails harmlessly if it exists, and opens the decisions that its attacks
     * need.
     */
    void prepare() throws IOException, InterruptedException, RpcErrorException {
        Operation register = KeyPossession.registerInstance(
                instance(), instanceKey, view.member().owner(), List.of(""));
        client.submit(sign(keys.operator().signer(), List.of(register)), SETUP_TIMEOUT);
        client.submit(new OperationAttacks(this).decisionsToRevealOn(), SETUP_TIMEOUT);
    }

    /** Starts to send an attack's items to a node as fast as it reads them, up to a number of items and of bytes. */
    Flood flood(Attack attack, Multiaddr node, long maxItems, long maxBytes) {
        return new Flood(this, attack, node, maxItems, maxBytes);
    }

    /** Starts to send an attack's items to a node without end. */
    Flood flood(Attack attack, Multiaddr node) {
        return flood(attack, node, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    // ---- connections

    /**
     * Takes the node key that has been idle longest, which is the least likely to be banned; empty if all are in use.
     */
    Optional<Identity> takeIdentity() {
        Optional<Signer> validator =
                hasConsensusKey() ? Optional.of(keys.consensus().signer()) : Optional.empty();
        return Optional.ofNullable(idleKeys.poll())
                .map(key -> new Identity(key, genesis.chain(), Chains.votes(genesis), validator));
    }

    /** A node key that no node has seen, and for which the consensus key vouches. */
    Identity freshIdentity() {
        NodeKey key = NodeKey.of(derivedSeed(keys.consensus(), "node " + nextNumber()));
        return new Identity(
                key,
                genesis.chain(),
                Chains.votes(genesis),
                Optional.of(keys.consensus().signer()));
    }

    void release(Identity identity) {
        idleKeys.add(identity.nodeKey());
    }

    Link dial(Identity identity, Multiaddr node) throws InterruptedException, UnknownHostException {
        NodeKey key = identity.nodeKey();
        SslContext context = tls.computeIfAbsent(
                key.peerId(), id -> Tls.forPeers(NodeCertificate.of(key)).client());
        return new Link(loops, context, node.resolve(HostResolver.SYSTEM).get(0), overheard);
    }

    Hello hello(Identity identity) {
        return Hello.of(identity, nextNumber(), 1, "attacker", keys.name());
    }

    /** The attacker's part of a correct handshake. */
    byte[] handshake(Identity identity) {
        return Frames.concat(
                Frames.of(FrameKind.HELLO, hello(identity).encode()), Frames.of(FrameKind.ACCEPT, Frames.NONE));
    }

    // ---- what the attacks are made of

    Genesis genesis() {
        return genesis;
    }

    TestMember keys() {
        return keys;
    }

    boolean hasConsensusKey() {
        return role != Role.MEMBER;
    }

    ChainView view() {
        return view;
    }

    Overheard overheard() {
        return overheard;
    }

    /** The full name of the attacker's instance. */
    String instance() {
        return keys.name() + "/attacker";
    }

    Signer instanceKey() {
        return instanceKey;
    }

    /** Distinguishes this attacker's names from those of earlier runs. */
    long startedAt() {
        return startedAt;
    }

    /** A number above all that this attacker has used. */
    long nextNumber() {
        return counter.incrementAndGet();
    }

    Hash nextHash() {
        return Sha256.hash(ByteBuffer.allocate(Long.BYTES).putLong(nextNumber()).array());
    }

    /** A new Ed25519 key. */
    Signer nextKey() {
        return SignatureSchemes.ed25519().signer(derivedSeed(keys.operator(), "key " + nextNumber()));
    }

    /** The attacker's index in the current set. Outside the set it poses as the first validator. */
    ValidatorIndex index() {
        return view.indexOf(keys.consensus().publicKey()).orElse(new ValidatorIndex(0));
    }

    /** Signs with the consensus key. The vote is valid only while that key is in the set. */
    Vote vote(VoteSubject subject) {
        return new Vote(subject, index(), keys.consensus().signer().sign(SigningBytes.of(genesis.chain(), subject)));
    }

    Transaction sign(Signer sender, List<Operation> operations) {
        Transaction.Draft draft = draft(sender, operations);
        return draft.signed(sender.sign(draft.signingBytes()));
    }

    /** A transaction without operations, which every key of a member may send. */
    Transaction emptyTransaction() {
        return sign(keys.operator().signer(), List.of());
    }

    /** A transaction whose only flaw is its signature. */
    Transaction forgedTransaction() {
        Signer sender = keys.operator().signer();
        return draft(sender, List.of()).signed(sender.sign(Frames.NONE));
    }

    private Transaction.Draft draft(Signer sender, List<Operation> operations) {
        return new Transaction.Draft(
                genesis.chain(),
                sender.publicKey(),
                new Transaction.Salt(0, nextNumber()),
                new BlockTime(System.currentTimeMillis()).plus(TRANSACTION_LIFETIME),
                operations.stream().map(Operation::encode).toList());
    }

    @Override
    public void close() {
        loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
