package io.quorate.node.runtime.core;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.memory.ByteBudget;
import io.quorate.node.memory.FairQueue;
import io.quorate.node.memory.UnverifiedMemory;
import io.quorate.node.memory.UnverifiedMemory.Holder;
import io.quorate.node.transport.Origin;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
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
 * costs less than waking another thread. All other peers are untrusted, and their messages go to
 * {@link StrangerVerifiers}. Blocks that this node requested from untrusted peers have a third pool, so that forged
 * ones do not delay those of validators.
 *
 * <p>In each pool the {@linkplain Sender senders} take turns, weighted by signature checks ({@link FairQueue}). The
 * queues are limited in messages and in bytes ({@link UnverifiedMemory}); a full one drops the newest message of the
 * sender that has most in it. Messages of a near future epoch whose validator set is unknown are kept ({@link Ingress})
 * and verified when that epoch begins.
 */
public final class VerifierPool implements Observer, AutoCloseable {
    private static final int CONSENSUS_QUEUE = 8_192;
    private static final int BULK_QUEUE = 4_096;

    /**
     * Untrusted peers get a tenth of a core each for their messages and transactions, and a quarter for their blocks
     * ({@link CoreShare}).
     */
    private static final int UNTRUSTED_MESSAGE_COST = 5;

    private static final int UNTRUSTED_BLOCK_COST = 2;

    /** A pool pauses while its long messages in the inbox take this many bytes. The inbox itself limits short ones. */
    private static final int INBOX_BYTES = 4 << 20;

    /** A message of this footprint costs as much as one more signature, since it is hashed. */
    private static final int BYTES_PER_SIGNATURE = 32 << 10;

    /**
     * Votes of one sender that are verified on the event loops per period, so that a flood does not occupy them.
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
    private final SeenTransactions pooled = new SeenTransactions(SeenTransactions.CAPACITY);
    private final Ingress.Knowledge known;
    private final Pool consensusPool;
    private final Pool bulkPool;
    private final Pool untrustedBlockPool;
    private final StrangerVerifiers untrustedVerifiers;
    private final Function<PeerId, Optional<Origin>> untrustedOrigins;
    private final Function<PeerId, Optional<PublicKey>> validators;
    private final PerPeer<Sender, PeriodQuota> inlineVotes;
    private final AtomicLong dropped = new AtomicLong();
    private final LongAdder repeated = new LongAdder();
    private final LongSupplier nanoClock;
    private final PeriodQuota others;

    /** A thread pool behind a fair queue. */
    private final class Pool {
        private final FairQueue<Sender> queue;
        private final ThreadPoolExecutor threads;
        private final Executor throttle;
        private final Semaphore inboxBytes = new Semaphore(INBOX_BYTES, true);

        /** @param throttle runs each verification, on the calling thread */
        Pool(String name, int size, int capacity, ByteBudget memory, Executor throttle) {
            this.queue = new FairQueue<>(capacity, memory);
            this.threads = pool(name, size, capacity);
            this.throttle = throttle;
        }

        void add(PeerId from, Optional<Origin> untrusted, Message message) {
            long bytes = MessageFootprint.of(message);
            FairQueue.Task task = new FairQueue.Task(
                    Math.max(1, ingress.cost(message)) + bytes / BYTES_PER_SIGNATURE,
                    bytes,
                    () -> verify(from, message, bytes <= SHORT_BYTES ? 0 : (int) Math.min(bytes, INBOX_BYTES)),
                    dropped::incrementAndGet);
            boolean queued = untrusted.isPresent()
                    ? queue.add(new Sender.Peer(from), untrusted.get().network(), task)
                    : queue.add(sender(from), task);
            if (queued) {
                execute(threads, () -> queue.next().ifPresent(next -> next.run().run()));
            }
        }

        private void verify(PeerId from, Message message, int bytes) {
            try {
                // Backpressure: messages are then dropped by the fair queue, from the heaviest sender.
                inboxBytes.acquire(bytes);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the node stops
                return;
            }
            throttle.execute(() -> {
                boolean queued = false;
                try {
                    queued = check(from, message, lane(message), () -> inboxBytes.release(bytes));
                } finally {
                    if (!queued) {
                        inboxBytes.release(bytes);
                    } else if (bytes > 0) {
                        inbox.wake(); // even if the message is not urgent: the next one may wait for its bytes
                    }
                }
            });
        }
    }

    /**
     * Creates the pools.
     *
     * @param untrustedOrigins the origin of an untrusted peer; empty if the peer is trusted
     * @param validators the key that a peer proved, if it is that of a current validator
     * @param unwanted whether an untrusted peer's transaction is dropped unverified
     * @param isValidator whether this node is one of the current set
     * @param shedding the load shedding factor
     * @param threads number of threads in each of the pools of trusted peers
     */
    public VerifierPool(
            Ingress ingress,
            Inbox inbox,
            Ingress.Knowledge known,
            Function<PeerId, Optional<Origin>> untrustedOrigins,
            Function<PeerId, Optional<PublicKey>> validators,
            Predicate<Transaction> unwanted,
            BooleanSupplier isValidator,
            IntSupplier shedding,
            int threads,
            UnverifiedMemory memory,
            LongSupplier nanoClock) {
        this.validators = validators;
        this.untrustedOrigins = untrustedOrigins;
        this.nanoClock = nanoClock;
        this.inlineVotes = new PerPeer<>(() -> new PeriodQuota(MAX_INLINE_VOTES, nanoClock.getAsLong()));
        this.others = new PeriodQuota(MAX_INLINE_SIGNATURES, nanoClock.getAsLong());
        this.ingress = ingress;
        this.inbox = inbox;
        this.known = known;
        this.consensusPool =
                new Pool("verifier", threads, CONSENSUS_QUEUE, memory.of(Holder.TRUSTED_CONSENSUS), Runnable::run);
        this.bulkPool = new Pool("bulk-verifier", threads, BULK_QUEUE, memory.of(Holder.TRUSTED_BULK), Runnable::run);
        this.untrustedBlockPool = new Pool(
                "untrusted-blocks",
                threads,
                BULK_QUEUE,
                memory.of(Holder.UNTRUSTED_BLOCKS),
                new CoreShare(UNTRUSTED_BLOCK_COST, isValidator, shedding)::run);
        this.untrustedVerifiers = new StrangerVerifiers(
                (from, message, taken) -> check(from, message, Inbox.Lane.UNTRUSTED, taken),
                new StrangerPace(() -> latestSet().map(ValidatorSet::size).orElse(1), pooled::contains),
                () -> Thread.sleep(latestSet()
                        .map(set -> StrangerPace.millisToNextBatch(set, System.currentTimeMillis()))
                        .orElse(0L)),
                unwanted,
                () -> new CoreShare(UNTRUSTED_MESSAGE_COST, isValidator, shedding),
                memory,
                nanoClock);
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
        Optional<Origin> untrusted = untrustedOrigins.apply(from);
        if (untrusted.isEmpty() && verifiesInline(from, message)) {
            check(from, message, lane(message), () -> {});
        } else {
            enqueue(from, untrusted, message);
        }
    }

    private Sender sender(PeerId peer) {
        return validators.apply(peer).<Sender>map(Sender.Validator::new).orElseGet(() -> new Sender.Peer(peer));
    }

    /** Whether the message is fast to verify and the limit for event loops allows it. */
    private boolean verifiesInline(PeerId from, Message message) {
        if (message instanceof Message.VoteMessage) {
            return inlineVotes.of(sender(from)).take(1, nanoClock.getAsLong());
        }
        if (message instanceof Message.CertificateMessage
                || message instanceof Message.BlockResponse
                || message instanceof Message.EvidenceMessage
                || message instanceof Message.HistoryResponse
                || ingress.readsState(message)) {
            return false;
        }
        if (message.signatureCount() == 0) {
            return true;
        }
        if (MessageFootprint.of(message) > SHORT_BYTES) {
            return false;
        }
        int signatures = ingress.cost(message);
        return signatures <= FEW_SIGNATURES && others.take(signatures, nanoClock.getAsLong());
    }

    /** Number of senders whose use is tracked. */
    int peers() {
        return inlineVotes.size();
    }

    private void enqueue(PeerId from, Optional<Origin> untrusted, Message message) {
        if (untrusted.isEmpty()) {
            (lane(message) == Inbox.Lane.CONSENSUS ? consensusPool : bulkPool).add(from, untrusted, message);
        } else if (message instanceof Message.BlockResponse) {
            untrustedBlockPool.add(from, untrusted, message);
        } else {
            untrustedVerifiers.add(from, untrusted.get(), message, ingress.cost(message));
        }
    }

    /** Lets a thread serve a queue once. */
    static void execute(ThreadPoolExecutor threads, Runnable next) {
        try {
            threads.execute(next);
        } catch (RejectedExecutionException full) {
            // The pool has a task for each queued message already, or is closed.
        }
    }

    /**
     * Only transactions in the mempool are free. Otherwise untrusted peers could get rejected ones cached, and send
     * them all later in a burst.
     */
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
            // Invalid messages of untrusted peers must not displace validators' votes.
            inbox.offer(from, lane == Inbox.Lane.UNTRUSTED ? lane : Inbox.Lane.CONSENSUS, input.get(), true, () -> {});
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
        ingress.releaseHeld((from, message) -> enqueue(from, untrustedOrigins.apply(from), message));
    }

    /** Forgets a disconnected peer. A validator's usage is kept, so that it gains nothing by reconnecting. */
    public void forget(PeerId peer) {
        inlineVotes.forget(new Sender.Peer(peer));
        untrustedVerifiers.forget(peer);
        ingress.forget(peer);
    }

    /** Number of messages kept for a future epoch. */
    int held() {
        return ingress.held();
    }

    /** Number of messages dropped so far, without those dropped by the inbox. */
    public long dropped() {
        return dropped.get() + untrustedVerifiers.dropped() + ingress.dropped();
    }

    /** Number of messages so far that contained nothing new, and so were not verified. */
    public long repeated() {
        return repeated.sum();
    }

    @Override
    public void close() {
        consensusPool.threads.shutdownNow();
        bulkPool.threads.shutdownNow();
        untrustedBlockPool.threads.shutdownNow();
        untrustedVerifiers.close();
    }
}
