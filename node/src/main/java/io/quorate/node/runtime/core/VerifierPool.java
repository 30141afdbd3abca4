package io.quorate.node.runtime.core;

import io.quorate.node.memory.ByteBudget;
import io.quorate.node.memory.UnverifiedMemory;
import io.quorate.node.memory.UnverifiedMemory.Holder;
import io.quorate.node.transport.Origin;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Verifies peers' messages on its own threads and puts the valid ones into the inbox.
 *
 * <p>Trusted peers (validators of the current set, and reserved peers) have two pools, so that blocks and transactions
 * never delay a vote. Their short messages are verified directly on the event loop up to a rate limit, because that
 * costs less than waking another thread. All other peers are strangers, whose messages go to {@link
 * StrangerVerifiers}. Blocks that this node requested from strangers have a third pool, so that made-up ones do not
 * delay those of validators.
 *
 * <p>All queues are limited in messages and in bytes ({@link UnverifiedMemory}), because a message may be as long as a block. When a queue is full,
 * or a peer has used up its share, a message is dropped and counted. Its bytes count until the replica takes it.
 * Messages verified on the event loop are short, and only the inbox limits them. Messages of a near future epoch whose
 * validator set is unknown are kept ({@link Ingress}) and verified when that epoch begins.
 */
public final class VerifierPool implements Observer, AutoCloseable {
    private static final int CONSENSUS_QUEUE = 8_192;
    private static final int BULK_QUEUE = 4_096;

    /** Strangers get a tenth of a core each for their messages and transactions, and a quarter for their blocks ({@link CoreShare}). */
    private static final int STRANGER_MESSAGE_PRICE = 5;

    private static final int STRANGER_BLOCK_PRICE = 2;
    private static final int PEER_SHARE = 1_024;

    /** Maximum bytes of one peer that are queued for the verifiers and the replica: two blocks of the largest size. */
    private static final long PEER_BYTES = 24L << 20;

    /**
     * Votes of one peer that are verified on its event loop per period, so that a flood does not occupy the event loop.
     */
    private static final int MAX_INLINE_VOTES = 64;

    /**
     * Signatures in other messages that are verified on the event loops per period, for all peers together. The limit
     * is low because anybody can create transactions, and votes come first.
     */
    private static final int MAX_INLINE_SIGNATURES = 100;

    private static final int FEW_SIGNATURES = 3;
    private static final long SHORT_BYTES = 4_096;

    private final Ingress ingress;
    private final Inbox inbox;
    private final CoreShare strangerBlockShare;
    private final SeenTransactions pooled = new SeenTransactions(SeenTransactions.CAPACITY);
    private final Ingress.Knowledge known;
    private final ThreadPoolExecutor consensusPool;
    private final ThreadPoolExecutor bulkPool;
    private final ThreadPoolExecutor strangerBlockPool;
    private final StrangerVerifiers strangerVerifiers;
    private final Function<PeerId, Optional<Origin>> strangers;
    private final PerPeer<Share> shares;
    private final UnverifiedMemory memory;
    private final AtomicLong dropped = new AtomicLong();
    private final LongAdder repeated = new LongAdder();
    private final LongSupplier nanoClock;
    private final PeriodQuota others;

    /** One peer's use of the verifiers and of its event loop. */
    private static final class Share {
        private final AtomicInteger waiting = new AtomicInteger();
        private final AtomicLong bytes = new AtomicLong();
        private final PeriodQuota votes;

        Share(long now) {
            votes = new PeriodQuota(MAX_INLINE_VOTES, now);
        }
    }

    /**
     * Creates the pools.
     *
     * @param strangers where a stranger is connected from; empty if the peer is trusted
     * @param unwanted whether a stranger's transaction is dropped unverified
     * @param isValidator whether this node is one of the current set
     * @param shedding the number by which the shares of strangers are divided now
     * @param threads number of threads in each of the pools of trusted peers
     */
    public VerifierPool(
            Ingress ingress,
            Inbox inbox,
            Ingress.Knowledge known,
            Function<PeerId, Optional<Origin>> strangers,
            Predicate<Transaction> unwanted,
            BooleanSupplier isValidator,
            IntSupplier shedding,
            int threads,
            UnverifiedMemory memory,
            LongSupplier nanoClock) {
        this.memory = memory;
        this.strangers = strangers;
        this.nanoClock = nanoClock;
        this.shares = new PerPeer<>(() -> new Share(nanoClock.getAsLong()));
        this.others = new PeriodQuota(MAX_INLINE_SIGNATURES, nanoClock.getAsLong());
        this.ingress = ingress;
        this.inbox = inbox;
        this.known = known;
        this.consensusPool = pool("verifier", threads, CONSENSUS_QUEUE);
        this.bulkPool = pool("bulk-verifier", threads, BULK_QUEUE);
        this.strangerBlockPool = pool("stranger-blocks", threads, BULK_QUEUE);
        this.strangerVerifiers = new StrangerVerifiers(
                (from, message, taken) -> check(from, message, Inbox.Lane.STRANGERS, taken),
                new StrangerPace(() -> latestSet().map(ValidatorSet::size).orElse(1), pooled::contains),
                () -> Thread.sleep(latestSet()
                        .map(set -> StrangerPace.millisToBeat(set, System.currentTimeMillis()))
                        .orElse(0L)),
                unwanted,
                () -> new CoreShare(STRANGER_MESSAGE_PRICE, isValidator, shedding),
                memory,
                nanoClock);
        this.strangerBlockShare = new CoreShare(STRANGER_BLOCK_PRICE, isValidator, shedding);
    }

    private Optional<ValidatorSet> latestSet() {
        EpochSets sets = known.epochSets();
        return sets.get(sets.latest());
    }

    /** Creates a pool whose threads end when they are idle. Its queue is bounded. */
    static ThreadPoolExecutor pool(String name, int threads, int queue) {
        AtomicInteger number = new AtomicInteger();
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(threads, threads, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(queue), task -> {
                    Thread thread = new Thread(task, name + "-" + number.getAndIncrement());
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Handles a received message. Never blocks. */
    public void receive(PeerId from, Message received) {
        Message message = ingress.reduce(received);
        Optional<Origin> stranger = stranger(from, message);
        if (stranger.isPresent()) {
            strangerVerifiers.add(from, stranger.get(), message, signatures(message));
            return;
        }
        boolean inline = message instanceof Message.VoteMessage
                ? shares.of(from).votes.take(1, nanoClock.getAsLong())
                : isQuick(message);
        if (inline) {
            check(from, message, lane(message), () -> {});
        } else {
            enqueue(from, shares.of(from), message);
        }
    }

    /** Where a message comes from, if the strangers' verifiers must handle it. */
    private Optional<Origin> stranger(PeerId from, Message message) {
        return message instanceof Message.BlockResponse ? Optional.empty() : strangers.apply(from);
    }

    /** Whether the message is fast to verify and the limit for event loops allows it. */
    private boolean isQuick(Message message) {
        if (message instanceof Message.CertificateMessage
                || message instanceof Message.BlockResponse
                || message instanceof Message.EvidenceMessage
                || message instanceof Message.HistoryResponse) {
            return false;
        }
        int signatures = signatures(message);
        return signatures == 0
                || (signatures <= FEW_SIGNATURES
                        && MessageFootprint.of(message) <= SHORT_BYTES
                        && others.take(signatures, nanoClock.getAsLong()));
    }

    /** Maximum number of signatures to verify; known transactions are not verified again. */
    private int signatures(Message message) {
        if (message instanceof Message.HistoryRequest || message instanceof Message.VoteMessage) {
            return 1;
        } else if (message instanceof Message.HistoryResponse historyResponse) {
            return 1 + historyResponse.answer().votes().size();
        } else if (message instanceof Message.CertificateMessage certificateMessage) {
            return unknown(Optional.of(certificateMessage.certificate()));
        } else if (message instanceof Message.TransactionsMessage transactionsMessage) {
            return transactionsMessage.transactions().size();
        } else if (message instanceof Message.ProposalMessage proposalMessage) {
            return 1 + proposalMessage.proposal().block().transactions().size() + unknown(proposalMessage.entry());
        }
        return 0;
    }

    private int unknown(Optional<Certificate> certificate) {
        return certificate
                .filter(shown -> !known.holds(shown.subject()))
                .map(shown -> shown.signatures().size())
                .orElse(0);
    }

    /** Number of peers whose use is tracked. */
    int peers() {
        return shares.size();
    }

    private void enqueue(PeerId from, Share share, Message message) {
        Inbox.Lane lane = lane(message);
        long bytes = MessageFootprint.of(message);
        boolean strangersBlock = message instanceof Message.BlockResponse
                && strangers.apply(from).isPresent();
        ByteBudget ofLane = memory.of(
                strangersBlock
                        ? Holder.STRANGERS_BLOCKS
                        : lane == Inbox.Lane.CONSENSUS ? Holder.TRUSTED_CONSENSUS : Holder.TRUSTED_BULK);
        ThreadPoolExecutor pool =
                strangersBlock ? strangerBlockPool : lane == Inbox.Lane.CONSENSUS ? consensusPool : bulkPool;
        if (!ofLane.take(bytes)) {
            dropped.incrementAndGet();
            return;
        }
        int messages = share.waiting.incrementAndGet();
        long bytesOfPeer = share.bytes.addAndGet(bytes);
        Runnable release = () -> {
            share.bytes.addAndGet(-bytes);
            ofLane.give(bytes);
        };
        // In a flood the strangers' blocks have only their reserve. One stranger must not take all of it.
        boolean limited = strangersBlock && memory.isScarce();
        long mostOfPeer = limited ? Math.max(bytes, memory.reserve(Holder.STRANGERS_BLOCKS) / 2) : PEER_BYTES;
        boolean room = messages <= PEER_SHARE && bytesOfPeer <= mostOfPeer;
        Runnable task = () -> {
            boolean queued = false;
            try {
                queued = check(from, message, lane, release);
            } finally {
                share.waiting.decrementAndGet();
                if (!queued) {
                    release.run();
                }
            }
        };
        boolean taken = room && submit(pool, strangersBlock ? () -> strangerBlockShare.run(task) : task);
        if (!taken) {
            share.waiting.decrementAndGet();
            release.run();
            dropped.incrementAndGet();
        }
    }

    /** Runs a verification on a pool; false if the queue is full. */
    private static boolean submit(ThreadPoolExecutor pool, Runnable task) {
        try {
            pool.execute(task);
            return true;
        } catch (RejectedExecutionException full) {
            return false;
        }
    }

    /** Only the mempool makes a transaction cheap. Else strangers could pay for refused ones, and send them all later. */
    @Override
    public void pooled(Transaction transaction) {
        pooled.add(transaction);
    }

    private static Inbox.Lane lane(Message message) {
        boolean bulk = message instanceof Message.TransactionsMessage
                || message instanceof Message.HistoryResponse
                || message instanceof Message.BlockResponse
                || message instanceof Message.RangeRequest;
        return bulk ? Inbox.Lane.BULK : Inbox.Lane.CONSENSUS;
    }

    /**
     * Verifies a message and passes it on.
     *
     * @param taken run when the replica takes the message
     * @return whether the message is in the inbox
     */
    private boolean check(PeerId from, Message message, Inbox.Lane lane, Runnable taken) {
        Optional<Input> input = ingress.receive(from, message);
        if (input.isEmpty()) {
            return false;
        }
        if (!(input.get() instanceof Input.Received received)) {
            // A stranger's faults must not take the room of validators' votes.
            inbox.offer(from, lane == Inbox.Lane.STRANGERS ? lane : Inbox.Lane.CONSENSUS, input.get(), true, () -> {});
            return false;
        }
        if (received.isRepeated()) {
            repeated.increment();
        }
        return inbox.offer(from, lane, received, received.isUrgent(), taken);
    }

    /**
     * Verifies the messages that were kept for the new epoch. Uses the pools, because the caller is the replica's
     * thread.
     */
    public void onEpoch() {
        // A disconnected peer has no share any more. The limits of held messages suffice.
        ingress.releaseHeld((from, message) -> {
            Optional<Origin> stranger = stranger(from, message);
            if (stranger.isPresent()) {
                strangerVerifiers.add(from, stranger.get(), message, signatures(message));
            } else {
                enqueue(from, shares.ofGone(from), message);
            }
        });
    }

    /** Removes a disconnected peer's share, and its kept and queued messages. */
    public void forget(PeerId peer) {
        shares.forget(peer);
        strangerVerifiers.forget(peer);
        ingress.forget(peer);
    }

    /** Number of messages kept for a future epoch. */
    int held() {
        return ingress.held();
    }

    /** Number of messages dropped so far, without those dropped by the inbox. */
    public long dropped() {
        return dropped.get() + strangerVerifiers.dropped() + ingress.dropped();
    }

    /** Number of messages so far that contained nothing new, and so were not verified. */
    public long repeated() {
        return repeated.sum();
    }

    @Override
    public void close() {
        consensusPool.shutdownNow();
        bulkPool.shutdownNow();
        strangerBlockPool.shutdownNow();
        strangerVerifiers.close();
    }
}
