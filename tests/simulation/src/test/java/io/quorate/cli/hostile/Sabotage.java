package io.quorate.cli.hostile;

import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.HostileReplica;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The conduct of a hostile validator that runs a replica, and so can propose valid blocks. It leaves no evidence.
 * Thread-safe.
 */
final class Sabotage implements HostileReplica.Conduct, AutoCloseable {
    /** The number of validly signed transactions in an unwanted block, which is within the limits of the chain. */
    static final int UNWANTED_TRANSACTIONS = 4_000;

    private static final Height FALSE_HEIGHT = new Height(1L << 40);
    private static final Epoch UNKNOWN_EPOCH = new Epoch(1L << 20);

    enum Tactic {
        /** It reports a huge height, and answers each request for a range with a block that no certificate names. */
        SERVE_UNWANTED_BLOCKS,
        /** It gives its blocks to all but the next leader. */
        WITHHOLD_FROM_NEXT_LEADER,
        /** It sends no votes but those in its proposals. */
        ABSTAIN,
        /** It sends nothing in the views that it leads, so that they end only when the timers of the others do. */
        HOLD_OWN_VIEWS,
        /** It answers each block of a range with a new request for that block. */
        REQUEST_RANGES
    }

    private final Attacker attacker;
    private final HostileReplica replica;
    private final Set<Tactic> tactics = ConcurrentHashMap.newKeySet();
    private final Map<PeerId, Long> unwantedBlocks = new ConcurrentHashMap<>();
    private final Map<PeerId, Long> servedBytes = new ConcurrentHashMap<>();
    private final AtomicLong withheld = new AtomicLong();
    private volatile List<Transaction> unwantedBody = List.of();

    private Sabotage(Attacker attacker, HostileReplica replica) {
        this.attacker = attacker;
        this.replica = replica;
    }

    /** Starts the attacker's validator, which is honest until it gets a tactic. */
    static Sabotage start(InProcessCluster cluster, Attacker attacker) throws IOException {
        TestMember keys = attacker.keys();
        Sabotage sabotage = new Sabotage(
                attacker, new HostileReplica(cluster, keys.name(), keys.nodes().get(0), keys.consensus()));
        sabotage.replica.start(sabotage);
        return sabotage;
    }

    /** Adds tactics to those in use. */
    void use(Tactic... more) {
        if (List.of(more).contains(Tactic.SERVE_UNWANTED_BLOCKS)) {
            Signer stranger = attacker.nextKey();
            unwantedBody = Stream.generate(() -> attacker.sign(stranger, List.of()))
                    .limit(UNWANTED_TRANSACTIONS)
                    .toList();
        }
        tactics.addAll(List.of(more));
    }

    long unwantedBlocksSentTo(ClusterNode node) {
        return unwantedBlocks.getOrDefault(node.node().peerId(), 0L);
    }

    /** The length of the bodies that a node has sent in answer to {@link Tactic#REQUEST_RANGES}. */
    long bytesServedBy(ClusterNode node) {
        return servedBytes.getOrDefault(node.node().peerId(), 0L);
    }

    /** The number of proposals that the next leader did not get. */
    long withheldProposals() {
        return withheld.get();
    }

    @Override
    public void send(List<PeerInfo> peers, Message message) {
        if (isSuppressed(message)) {
            return;
        }
        for (PeerInfo peer : peers) {
            if (tactics.contains(Tactic.WITHHOLD_FROM_NEXT_LEADER)
                    && message instanceof Message.ProposalMessage sent
                    && leadsViewAfter(peer, sent.proposal().round())) {
                withheld.incrementAndGet();
            } else {
                replica.network().send(peer.id(), falsified(message));
            }
        }
    }

    private boolean isSuppressed(Message message) {
        boolean inOwnView = message.carriedVote()
                .filter(vote -> isOwn(vote.subject().round()))
                .isPresent();
        return (inOwnView && tactics.contains(Tactic.HOLD_OWN_VIEWS))
                || (tactics.contains(Tactic.ABSTAIN) && message instanceof Message.VoteMessage)
                || (tactics.contains(Tactic.WITHHOLD_FROM_NEXT_LEADER) && message instanceof Message.BlockResponse);
    }

    private boolean leadsViewAfter(PeerInfo peer, Round round) {
        return leader(new Round(round.epoch(), round.view().next())).equals(peer.validator());
    }

    private Optional<PublicKey> leader(Round round) {
        return replica.published()
                .position()
                .leader(round)
                .map(index -> attacker.genesis().validators().get(index).key());
    }

    private Message falsified(Message message) {
        if (tactics.contains(Tactic.SERVE_UNWANTED_BLOCKS) && message instanceof Message.StatusMessage sent) {
            Status real = sent.status();
            return new Message.StatusMessage(
                    new Status(real.round(), FALSE_HEIGHT, real.finalizedRound(), real.connected()));
        }
        return message;
    }

    @Override
    public boolean receive(PeerId peer, Message message) {
        if (tactics.contains(Tactic.SERVE_UNWANTED_BLOCKS) && message instanceof Message.RangeRequest request) {
            // After a long block a node requests single ones. Two neighbours that do not link would have the attacker
            // banned.
            if (request.count() > 1) {
                serveUnwantedBlock(peer, request);
            }
            return false;
        }
        if (tactics.contains(Tactic.REQUEST_RANGES)
                && message instanceof Message.BlockResponse response
                && !response.byId()) {
            int bytes = response.block().header().bodySize();
            servedBytes.merge(peer, (long) bytes, Long::sum);
            requestRange(peer, response.block().height());
            return false;
        }
        return true;
    }

    private boolean isOwn(Round round) {
        return leader(round).equals(Optional.of(attacker.keys().consensus().publicKey()));
    }

    void requestRange(PeerId peer, Height from) {
        replica.network().send(peer, new Message.RangeRequest(from, 1));
    }

    /**
     * Every second block is of an unknown epoch. Each is the last of its range, so that it contradicts no final block
     * yet.
     */
    private void serveUnwantedBlock(PeerId peer, Message.RangeRequest request) {
        BlockHeader head = replica.published().snapshot().head();
        long number = unwantedBlocks.merge(peer, 1L, Long::sum);
        BlockHeader header = new BlockHeader(
                head.version(),
                head.chain(),
                number % 2 == 0 ? UNKNOWN_EPOCH : head.epoch(),
                request.from().plus(request.count() - 1),
                head.id(),
                head.proposer(),
                head.time(),
                unwantedBody.size(),
                0,
                Block.bodySize(unwantedBody),
                MerkleTree.root(unwantedBody.stream().map(Transaction::bytes).toList()),
                head.resultsRoot(),
                head.stateRoot(),
                head.validators(),
                head.nextValidators());
        replica.network().send(peer, new Message.BlockResponse(Block.of(header, unwantedBody), Optional.empty()));
    }

    @Override
    public void close() {
        replica.close();
    }
}
