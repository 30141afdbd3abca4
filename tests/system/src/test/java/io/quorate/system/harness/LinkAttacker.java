package io.quorate.system.harness;

import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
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
import io.quorate.node.cluster.HostileReplica;
import io.quorate.node.config.Chains;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.PassphraseSource;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process that attacks the links of honest nodes with the keys of one validator (test-network.md, Faults). Over a connection without
 * the consensus key, it sends each node 3.7 MB a second of valid transactions that soon expire, and requests old blocks. Its
 * validator follows the protocol meanwhile. If it is to withhold, it gives a block of 1 MiB to a bare quorum after ten seconds,
 * and falls silent. Or it runs a {@link ParentAttack}.
 *
 * <p>The arguments are the genesis file, the keystore, the passphrase file, the kind of fault, and the addresses of the nodes. It
 * ends with its standard input.
 */
public final class LinkAttacker implements HostileReplica.Conduct {
    static final String FLOODING = "The flood has begun.";
    static final String WITHHELD = "The chain has gone on from the withheld block.";

    private static final int VALUE_BYTES = 32_000;
    private static final long FLOOD_BYTES_PER_SECOND = 3_700_000;
    private static final Duration FLOOD_LIFETIME = Duration.ofSeconds(2);
    private static final Duration FLOOD_BEFORE_WITHHOLDING = Duration.ofSeconds(10);
    private static final int TRANSACTIONS_PER_REQUEST = 16;
    private static final int LARGE_BLOCK_TRANSACTIONS = 16;
    private static final int ATTEMPTS_UNDER_FLOOD = 3;
    private static final int WITHHELD_PARENTS = 5;

    private enum Phase {
        BEHAVING,
        /** The next proposal of the replica is replaced. */
        ARMED,
        /** The validator is silent, and does not know yet whether its block is notarized. */
        PROPOSED,
        SILENT
    }

    private final Genesis genesis;
    private final Signer operator;
    private final Signer consensus;
    private final HostileReplica replica;
    private final PeerNetwork flood;
    private final List<Multiaddr> targets;
    private final byte[] value = new byte[VALUE_BYTES];
    private final List<Transaction> largeBody;
    private final long startedAt = System.currentTimeMillis();

    // guarded by this
    private Phase phase = Phase.BEHAVING;
    private Optional<Message.ProposalMessage> toReplace = Optional.empty();
    private Optional<BlockProposal> withheld = Optional.empty();
    private Round replacedIn = Round.GENESIS;
    private int attempts;

    private LinkAttacker(Genesis genesis, Map<KeyPurpose, KeyEntry> keys, List<Multiaddr> targets) {
        SecureRandom random = new SecureRandom();
        random.nextBytes(value);
        NetworkConfig config =
                NetworkConfig.listeningOn(new InetSocketAddress(0)).withReserved(targets, true);
        this.genesis = genesis;
        this.targets = targets;
        this.operator = keys.get(KeyPurpose.OPERATOR).signer();
        this.consensus = keys.get(KeyPurpose.CONSENSUS).signer();
        // The consensus key vouches for any node key, so the registered one is free for the flood.
        this.replica = new HostileReplica(
                genesis,
                KeyEntry.generate(KeyPurpose.NODE, SignatureSchemes.ed25519(), random),
                keys.get(KeyPurpose.CONSENSUS),
                config);
        this.flood = new PeerNetwork(
                new Identity(
                        NodeKey.of(keys.get(KeyPurpose.NODE).seed()),
                        genesis.chain(),
                        Chains.votes(genesis),
                        Optional.<Signer>empty()),
                config,
                MessageCodec.within(Limits.of(Chains.votes(genesis))),
                new LimitTree(Clocks.system()));
        this.largeBody = Stream.generate(() -> longTransaction(Duration.ofMinutes(30)))
                .limit(LARGE_BLOCK_TRANSACTIONS)
                .toList();
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Keystore keystore = Keystore.open(Path.of(arguments[1]));
        var passphrase = PassphraseSource.read(Optional.of(Path.of(arguments[2])), Map.of());
        Map<KeyPurpose, KeyEntry> keys = Stream.of(KeyPurpose.NODE, KeyPurpose.CONSENSUS, KeyPurpose.OPERATOR)
                .collect(Collectors.toMap(
                        purpose -> purpose,
                        purpose -> keystore.load(purpose.id(), passphrase).orElseThrow()));
        List<Multiaddr> targets =
                Stream.of(arguments).skip(4).map(Multiaddr::parse).toList();
        Thread parent = new Thread(LinkAttacker::exitWithParent, "exit-with-parent");
        parent.setDaemon(true);
        parent.start();
        new LinkAttacker(GenesisFile.read(Path.of(arguments[0])), keys, targets)
                .run(NodeFault.Kind.valueOf(arguments[3]));
    }

    private static void exitWithParent() {
        try {
            System.in.readAllBytes();
        } catch (IOException e) {
            // The parent has ended all the same.
        }
        Runtime.getRuntime().halt(0);
    }

    private void run(NodeFault.Kind kind) throws IOException, InterruptedException {
        boolean strikesInEachTurn = kind == NodeFault.Kind.FLOOD_AND_WITHHOLD_PARENTS;
        ParentAttack turns = new ParentAttack(replica, genesis, consensus, operator, ParentAttack.Tactic.WITHHOLD);
        replica.start(strikesInEachTurn ? turns : this);
        flood.start(new Discarding());
        while (flood.peers().size() < targets.size() || !hasProposed()) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
        System.out.println(FLOODING);
        boolean hasReported = false;
        long start = System.nanoTime();
        boolean arms = kind == NodeFault.Kind.FLOOD_AND_WITHHOLD;
        if (strikesInEachTurn) {
            turns.begin();
        }
        for (long sent = 0, count = 0; ; count++) {
            Transaction transaction = longTransaction(FLOOD_LIFETIME);
            flood.broadcast(new Message.TransactionsMessage(List.of(transaction)));
            sent += transaction.size();
            if (count % TRANSACTIONS_PER_REQUEST == 0) {
                long recent = Math.max(1, replica.published().height().number() - 8);
                flood.broadcast(new Message.RangeRequest(new Height(recent), 8));
            }
            if (arms && System.nanoTime() - start > FLOOD_BEFORE_WITHHOLDING.toNanos()) {
                arms = false;
                arm();
            }
            if (!hasReported && turns.parents() >= WITHHELD_PARENTS) {
                hasReported = true;
                System.out.println(WITHHELD);
            }
            tryWithholding();
            while (holdsFloodBack()) {
                TimeUnit.MILLISECONDS.sleep(5);
                tryWithholding();
            }
            TimeUnit.NANOSECONDS.sleep(start + sent * 1_000_000_000L / FLOOD_BYTES_PER_SECOND - System.nanoTime());
        }
    }

    /** Whether the validator has caught up, and has led the view of the newest block. */
    private boolean hasProposed() {
        if (replica.published().height().number() == 0) {
            return false;
        }
        ReplicaSnapshot now = replica.published().snapshot();
        return now.head().time().millis() > startedAt
                && now.self().equals(Optional.of(now.head().proposer()));
    }

    /** It writes into a foreign namespace, so it fails and touches no quota. */
    private Transaction longTransaction(Duration lifetime) {
        return new TransactionBuilder(genesis.chain(), new BlockTime(System.currentTimeMillis()).plus(lifetime))
                .add(KvCalls.put("nobody/one", Bytes.of(value)))
                .add(KvCalls.put("nobody/two", Bytes.of(value)))
                .sign(operator);
    }

    /**
     * On a machine with few processors, the flood can make the attacker's own view time out again and again. It then rests while
     * the large block is on its way, and makes up for that afterwards.
     */
    private synchronized boolean holdsFloodBack() {
        return phase == Phase.PROPOSED && attempts > ATTEMPTS_UNDER_FLOOD;
    }

    private synchronized void arm() {
        phase = Phase.ARMED;
    }

    /** The large block can be executed once the parent of the replica's own block is final. */
    private synchronized void tryWithholding() {
        Optional<Block> large = toReplace.flatMap(
                honest -> replica.withBody(honest.proposal().block().header(), largeBody));
        if (large.isEmpty()) {
            return;
        }
        Vote honest = toReplace.orElseThrow().proposal().vote();
        VoteSubject subject = VoteSubject.notarize(
                honest.subject().round(),
                honest.subject().parentView(),
                large.get().id());
        Vote vote = new Vote(subject, honest.validator(), consensus.sign(SigningBytes.of(genesis.chain(), subject)));
        withheld = Optional.of(new BlockProposal(large.get(), vote));
        Message proposal = new Message.ProposalMessage(
                withheld.get(), toReplace.orElseThrow().entry());
        toReplace = Optional.empty();
        for (Multiaddr target : targets) {
            PeerId peer = target.peer().orElseThrow();
            replica.network().send(peer, supporters().contains(peer) ? proposal : new Message.VoteMessage(vote));
        }
    }

    /** The nodes that get the large block, and are a quorum with the attacker. */
    private List<PeerId> supporters() {
        return targets.stream()
                .limit((2L * genesis.validators().size() + 2) / 3 - 1)
                .map(target -> target.peer().orElseThrow())
                .toList();
    }

    static Optional<BlockHeader> headerOf(Message message) {
        if (message instanceof Message.CompactProposal compact) {
            return Optional.of(compact.header());
        }
        return message instanceof Message.ProposalMessage whole
                ? Optional.of(whole.proposal().block().header())
                : Optional.empty();
    }

    @Override
    public synchronized void send(List<PeerInfo> peers, Message message) {
        if (phase == Phase.ARMED && message instanceof Message.ProposalMessage own && isOwn(own) && peers.size() > 1) {
            phase = Phase.PROPOSED;
            attempts++;
            toReplace = Optional.of(own);
            replacedIn = own.proposal().round();
        } else if (phase == Phase.BEHAVING || (phase == Phase.ARMED && !revealsReplacedBlock(message))) {
            peers.forEach(peer -> replica.network().send(peer.id(), message));
        }
    }

    private boolean isOwn(Message.ProposalMessage message) {
        return replica.published()
                .snapshot()
                .self()
                .equals(Optional.of(message.proposal().vote().validator()));
    }

    /** The replica has voted for a block of its own in that view, which would be evidence against it. */
    private boolean revealsReplacedBlock(Message message) {
        return message instanceof Message.EvidenceMessage
                || (message instanceof Message.StatusMessage shown
                        && !shown.status().minorityVotes().isEmpty())
                || message.carriedVote()
                        .filter(vote -> !vote.subject().round().isAfter(replacedIn))
                        .isPresent();
    }

    @Override
    public synchronized boolean receive(PeerId peer, Message message) {
        if (message instanceof Message.BlockRequest request
                && request.isPartial()
                && supporters().contains(peer)) {
            withheld.map(BlockProposal::block)
                    .filter(block -> block.id().equals(request.block()))
                    .ifPresent(block -> replica.network()
                            .send(
                                    peer,
                                    new Message.BlockTransactions(block.id(), request.select(block.transactions()))));
        }
        Optional<BlockHeader> proposed = headerOf(message);
        if (phase == Phase.PROPOSED
                && proposed.isPresent()
                && message.carriedVote().orElseThrow().subject().round().isAfter(replacedIn)) {
            BlockHeader child = proposed.get();
            boolean isNotarized = withheld.filter(own -> own.block().id().equals(child.parent()))
                    .isPresent();
            // On a busy machine the view may time out, and then the attack is repeated.
            phase = isNotarized ? Phase.SILENT : Phase.ARMED;
            toReplace = Optional.empty();
            System.out.println(isNotarized ? WITHHELD : "The view of the withheld block has timed out.");
        }
        // Its replica needs short transactions to propose in time, and ignores the flood.
        return phase != Phase.SILENT
                && !(message instanceof Message.TransactionsMessage batch
                        && Block.bodySize(batch.transactions()) >= Message.CompactProposal.MIN_BODY_BYTES);
    }

    private static final class Discarding implements PeerNetwork.Listener {
        @Override
        public void connected(PeerId peer, PeerInfo info) {}

        @Override
        public void disconnected(PeerId peer, PeerInfo info) {}

        @Override
        public void received(PeerId peer, Message message, int bytes) {}

        @Override
        public void refused(FailedConnection connection) {}

        @Override
        public void faulted(FaultReport report) {}
    }
}
