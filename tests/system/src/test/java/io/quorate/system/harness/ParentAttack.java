package io.quorate.system.harness;

import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.node.cluster.HostileReplica;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Keeps the next leader from its parent in each turn of a validator, which votes only in its own views. Its blocks have transactions that
 * nobody else has seen. The validator follows the protocol until {@link #begin}. Thread-safe.
 */
public final class ParentAttack implements HostileReplica.Conduct, AutoCloseable {
    private static final Duration LIFETIME = Duration.ofMinutes(5);

    /** Two calls with such a value make a transaction of nearly the greatest length. */
    private static final int VALUE_BYTES = 32_000;

    /** This is long enough for a compact proposal, and leaves room for the signature of every scheme. */
    private static final int DECOYED_VALUE_BYTES = 16_000;

    private static final int TRANSACTIONS_OF_1_MIB = 16;
    private static final long POLL_MILLIS = 5;

    /** What the next leader gets. */
    public enum Tactic {
        /** Nothing of a block of 1 MiB. */
        WITHHOLD,
        /** A compact proposal, then two proposals of other blocks with bad bodies, and the transactions when it asks for them. */
        DECOYS
    }

    private final HostileReplica replica;
    private final Genesis genesis;
    private final Signer consensus;
    private final Signer operator;
    private final Tactic tactic;
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();

    // guarded by this
    private boolean hasBegun;
    private Round proposedIn = Round.GENESIS;
    private Optional<Message.ProposalMessage> toReplace = Optional.empty();
    private List<Transaction> nextBody;
    private Optional<Block> withheld = Optional.empty();
    private Optional<PublicKey> victim = Optional.empty();
    private int turns;
    private int parents;

    public ParentAttack(HostileReplica replica, Genesis genesis, Signer consensus, Signer operator, Tactic tactic) {
        this.replica = replica;
        this.genesis = genesis;
        this.consensus = consensus;
        this.operator = operator;
        this.tactic = tactic;
        this.nextBody = newBody();
    }

    public synchronized void begin() {
        hasBegun = true;
        var _ = poller.scheduleWithFixedDelay(this::tryProposing, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** The number of turns in which it has attacked. */
    public synchronized int turns() {
        return turns;
    }

    /** The number of withheld blocks on which an honest leader has built. */
    public synchronized int parents() {
        return parents;
    }

    private List<Transaction> newBody() {
        if (tactic == Tactic.DECOYS) {
            return List.of(transaction(DECOYED_VALUE_BYTES));
        }
        return Stream.generate(() -> transaction(VALUE_BYTES))
                .limit(TRANSACTIONS_OF_1_MIB)
                .toList();
    }

    /** It writes into a foreign namespace, so it fails and touches no quota. */
    private Transaction transaction(int valueBytes) {
        return new TransactionBuilder(genesis.chain(), new BlockTime(System.currentTimeMillis()).plus(LIFETIME))
                .add(KvCalls.put("nobody/one", Bytes.of(new byte[valueBytes])))
                .add(KvCalls.put("nobody/two", Bytes.of(new byte[valueBytes])))
                .sign(operator);
    }

    /** Another body can be executed once the parent of the replica's own block is final. */
    private synchronized void tryProposing() {
        Optional<Block> block =
                toReplace.flatMap(own -> replica.withBody(own.proposal().block().header(), nextBody));
        if (block.isEmpty()) {
            return;
        }
        Message.ProposalMessage own = toReplace.orElseThrow();
        Message.ProposalMessage proposal = proposal(own, block.get());
        Vote vote = proposal.proposal().vote();
        Round next = new Round(proposedIn.epoch(), proposedIn.view().next());
        victim = replica.published()
                .position()
                .leader(next)
                .map(leader ->
                        replica.published().snapshot().epoch().set().get(leader).key());
        withheld = block;
        turns++;
        toReplace = Optional.empty();
        for (PeerInfo peer : replica.network().peers()) {
            if (!peer.validator().equals(victim)) {
                replica.network().send(peer.id(), proposal);
            } else if (tactic == Tactic.DECOYS) {
                replica.network().send(peer.id(), proposal);
                decoys(own).forEach(decoy -> replica.network().send(peer.id(), decoy));
            }
        }
        replica.network()
                .broadcast(new Message.VoteMessage(sign(vote.subject().as(VoteKind.FINALIZE), vote.validator())));
        nextBody = newBody();
    }

    /** They are so short that the network sends them whole. */
    private List<Message.ProposalMessage> decoys(Message.ProposalMessage own) {
        return Stream.generate(() -> replica.withBody(own.proposal().block().header(), List.of(transaction(1))))
                .limit(2)
                .flatMap(Optional::stream)
                .map(decoy -> proposal(own, Block.of(decoy.header(), List.of(transaction(1)))))
                .toList();
    }

    private Message.ProposalMessage proposal(Message.ProposalMessage instead, Block block) {
        Vote own = instead.proposal().vote();
        VoteSubject subject =
                VoteSubject.notarize(own.subject().round(), own.subject().parentView(), block.id());
        return new Message.ProposalMessage(new BlockProposal(block, sign(subject, own.validator())), instead.entry());
    }

    private Vote sign(VoteSubject subject, ValidatorIndex self) {
        return new Vote(subject, self, consensus.sign(SigningBytes.of(genesis.chain(), subject)));
    }

    @Override
    public synchronized void send(List<PeerInfo> peers, Message message) {
        if (!hasBegun || !isWithheld(message)) {
            peers.forEach(peer -> replica.network().send(peer.id(), message));
        } else if (message instanceof Message.ProposalMessage own
                && own.proposal().round().isAfter(proposedIn)
                && replica.published()
                        .snapshot()
                        .self()
                        .equals(Optional.of(own.proposal().vote().validator()))) {
            proposedIn = own.proposal().round();
            toReplace = Optional.of(own);
        }
    }

    /** Among these is all that would show the replica's vote for its own block, which contradicts the one that was sent. */
    private static boolean isWithheld(Message message) {
        return message.carriedVote().isPresent()
                || message instanceof Message.CertificateMessage
                || message instanceof Message.BlockResponse
                || message instanceof Message.BlockTransactions
                || message instanceof Message.EvidenceMessage
                || message instanceof Message.HistoryResponse
                || (message instanceof Message.StatusMessage shown
                        && !shown.status().minorityVotes().isEmpty());
    }

    @Override
    public synchronized boolean receive(PeerId peer, Message message) {
        if (withheld.isPresent()) {
            Block block = withheld.get();
            boolean isServed = tactic == Tactic.DECOYS
                    || replica.network()
                            .peer(peer)
                            .filter(info -> !info.validator().equals(victim))
                            .isPresent();
            if (isServed
                    && message instanceof Message.BlockRequest request
                    && request.isPartial()
                    && request.block().equals(block.id())) {
                replica.network()
                        .send(peer, new Message.BlockTransactions(block.id(), request.select(block.transactions())));
            } else if (LinkAttacker.headerOf(message)
                    .filter(child -> child.parent().equals(block.id()))
                    .isPresent()) {
                parents++;
                withheld = Optional.empty();
            }
        }
        return true;
    }

    @Override
    public boolean replacesVotes() {
        return true;
    }

    @Override
    public void close() {
        poller.shutdownNow();
    }
}
