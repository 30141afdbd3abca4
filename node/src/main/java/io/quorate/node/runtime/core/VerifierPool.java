package io.quorate.node.runtime.core;

import io.quorate.network.limits.Capacity;
import io.quorate.network.limits.LimitTree;
import io.quorate.network.limits.Rate;
import io.quorate.network.limits.Resource;
import io.quorate.network.limits.ResourceScope;
import io.quorate.network.limits.WorkerPool;
import io.quorate.protocol.ingress.AdmissionMeter;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Verifies peers' messages on its own threads and puts the valid ones into the inbox.
 *
 * <p>Members have three pools, so that transactions delay no block, and neither delays a vote. Their short
 * consensus messages are verified directly on the event loop up to a rate, because that costs less than waking another
 * thread. The public has three pools of its own, so that no member waits for one of its messages. In each
 * {@link WorkerPool} the scopes take turns, weighted by signature checks.
 *
 * <p>Messages of a near future epoch whose validator set is unknown are kept ({@link Ingress}) and verified when that
 * epoch begins.
 */
public final class VerifierPool implements Observer, AutoCloseable {
    /** A queued message counts at least this much, which bounds the length of a queue. */
    private static final long MIN_QUEUED_BYTES = 4_096;

    /** The most that a client can submit. Real evidence, which may be longer, has messages of its own. */
    private static final int MAX_PUBLIC_TRANSACTION_BYTES = 2 * Transaction.MAX_BYTES;

    /** A copy of a pending transaction adds nothing to the chain, so its price is divided by this. */
    private static final int KNOWN_DISCOUNT = 8;

    /** A pool pauses while its messages in the inbox take this many bytes. */
    private static final int INBOX_BYTES = 4 << 20;

    /** A message of this footprint costs as much as one more signature, since it is hashed. */
    private static final int BYTES_PER_SIGNATURE = 32 << 10;

    private static final int FEW_SIGNATURES = 3;
    private static final long SHORT_BYTES = 4_096;

    private final Ingress ingress;
    private final Inbox inbox;
    private final SeenTransactions pooled = new SeenTransactions(SeenTransactions.CAPACITY);
    private final Function<PeerId, ResourceScope> scopes;
    private final BooleanSupplier isValidator;

    private final Rate inlineVotes;
    private final Rate inlineSignatures;
    private final Rate verifyTime;
    private final Rate admissionTime;
    private final Rate transactionBytes;
    private final Pool consensus;
    private final Pool bulk;
    private final Pool transactions;
    private final Pool publicMessages;
    private final Pool publicBlocks;
    private final Pool publicTransactions;
    private final AtomicLong dropped = new AtomicLong();
    private final LongAdder repeated = new LongAdder();

    /** A message, with its sender and the scope that pays for it. */
    private record Received(PeerId from, ResourceScope scope, Message message) {}

    /** Workers that pause while the replica has not taken what they verified. */
    private final class Pool {
        private final WorkerPool workers;
        private final Semaphore inboxBytes = new Semaphore(INBOX_BYTES, true);

        Pool(String name, int threads, Capacity queue, ToLongFunction<ResourceScope> waitNanos) {
            this.workers = new WorkerPool(name, threads, queue, waitNanos);
        }

        void add(Received received) {
            long bytes = MessageFootprint.of(received.message());
            workers.add(new WorkerPool.Task(
                    received.scope(),
                    Math.max(1, ingress.cost(received.message())) + bytes / BYTES_PER_SIGNATURE,
                    Math.max(MIN_QUEUED_BYTES, bytes),
                    () -> run(received, (int) Math.min(bytes, INBOX_BYTES)),
                    dropped::incrementAndGet));
        }

        private void run(Received received, int bytes) {
            try {
                // Backpressure: the queue then drops messages of the largest scope.
                if (!inboxBytes.tryAcquire(bytes, 0, TimeUnit.SECONDS)) {
                    inbox.wake(); // the inbox may contain only messages that were not urgent
                    inboxBytes.acquire(bytes);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the node stops
                return;
            }
            // Only a validator limits the time that it spends on verification here. A full node may have only public
            // peers to learn the chain from, so the size of its thread pool is its only limit. Pending transactions
            // are charged one by one elsewhere, because their signers may have to pay.
            if (isValidator.getAsBoolean() && !Ingress.readsState(received.message())) {
                verifyTime.run(received.scope(), () -> verify(received, bytes));
            } else {
                verify(received, bytes);
            }
        }

        private void verify(Received received, int bytes) {
            Runnable release = () -> inboxBytes.release(bytes);
            boolean queued = false;
            try {
                queued = check(received, release);
            } finally {
                if (!queued) {
                    release.run();
                } else if (bytes > SHORT_BYTES || inboxBytes.hasQueuedThreads()) {
                    inbox.wake(); // even if the message is not urgent: the next one may wait for its bytes
                }
            }
        }
    }

    /**
     * Creates the pools.
     *
     * @param scopes the scope of a peer's connection
     * @param isValidator whether this node is one of the current set
     * @param threads number of threads in each pool for members, and in that for the public's blocks
     */
    public VerifierPool(
            Ingress ingress,
            Inbox inbox,
            Function<PeerId, ResourceScope> scopes,
            BooleanSupplier isValidator,
            int threads,
            LimitTree limits) {
        this.ingress = ingress;
        this.inbox = inbox;
        this.scopes = scopes;
        this.isValidator = isValidator;
        this.admissionTime = limits.rate(Resource.ADMISSION_TIME);
        this.inlineVotes = limits.rate(Resource.INLINE_VOTES);
        this.inlineSignatures = limits.rate(Resource.INLINE_SIGNATURES);
        this.verifyTime = limits.rate(Resource.VERIFY_TIME);
        this.transactionBytes = limits.rate(Resource.TRANSACTION_BYTES);
        Capacity consensusQueue = limits.capacity(Resource.CONSENSUS_QUEUE);
        Capacity bulkQueue = limits.capacity(Resource.BULK_QUEUE);
        this.consensus = new Pool("verifier", threads, consensusQueue, verifyTime::waitNanos);
        this.bulk = new Pool("bulk-verifier", threads, bulkQueue, verifyTime::waitNanos);
        this.transactions = new Pool("transaction-verifier", threads, bulkQueue, admissionTime::waitNanos);
        this.publicMessages = new Pool("public-verifier", 1, consensusQueue, verifyTime::waitNanos);
        this.publicBlocks = new Pool("public-blocks", threads, bulkQueue, verifyTime::waitNanos);
        this.publicTransactions = new Pool(
                "public-transactions",
                1,
                limits.capacity(Resource.TRANSACTION_QUEUE),
                scope -> Math.max(admissionTime.waitNanos(scope), transactionBytes.waitNanos(scope)));
    }

    /** Handles a received message. Never blocks. */
    public void receive(PeerId from, Message message) {
        Received received = new Received(from, scopes.apply(from), ingress.reduce(message));
        if (received.scope().isReserved() && verifiesInline(received.scope(), received.message())) {
            check(received, () -> {});
        } else {
            enqueue(received);
        }
    }

    /** Whether the message is fast to verify and the limit for event loops allows it. */
    private boolean verifiesInline(ResourceScope scope, Message message) {
        return switch (message.kind()) {
            case VOTE -> inlineVotes.tryCharge(scope, 1);
            case CERTIFICATE, BLOCK_RESPONSE, EVIDENCE, HISTORY_RESPONSE -> false;
            case TRANSACTIONS -> !Ingress.readsState(message);
            case PROPOSAL, STATUS, VOTE_REQUEST, BLOCK_REQUEST, RANGE_REQUEST, HISTORY_REQUEST, SNAPSHOT ->
                tryChargeIfShort(scope, message);
        };
    }

    private boolean tryChargeIfShort(ResourceScope scope, Message message) {
        if (message.signatureCount() == 0) {
            return true;
        }
        if (MessageFootprint.of(message) > SHORT_BYTES) {
            return false;
        }
        int signatures = ingress.cost(message);
        return signatures <= FEW_SIGNATURES && inlineSignatures.tryCharge(scope, signatures);
    }

    private void enqueue(Received received) {
        Message message = received.message();
        if (received.scope().isReserved()) {
            Pool pool = lane(message) == Inbox.Lane.CONSENSUS ? consensus : bulk;
            (message instanceof Message.TransactionsMessage ? transactions : pool).add(received);
        } else if (message instanceof Message.TransactionsMessage some) {
            if (some.transactions().stream().anyMatch(each -> each.size() > MAX_PUBLIC_TRANSACTION_BYTES)) {
                dropped.incrementAndGet();
            } else {
                publicTransactions.add(received);
            }
        } else {
            (message instanceof Message.BlockResponse ? publicBlocks : publicMessages).add(received);
        }
    }

    /** What a public peer pays for the transactions that it adds to the chain; 0 for any other message. */
    private long price(Message message) {
        if (!(message instanceof Message.TransactionsMessage admitted)) {
            return 0;
        }
        return admitted.transactions().stream()
                .mapToLong(each -> TransactionPrice.of(each) / (pooled.contains(each) ? KNOWN_DISCOUNT : 1))
                .sum();
    }

    /**
     * Only transactions in the mempool are cheap. Otherwise public peers could get rejected ones cached, and send
     * them all later in a burst.
     */
    @Override
    public void pooled(Transaction transaction) {
        pooled.add(transaction);
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Event> events,
            Optional<Certificate> certificate) {
        ingress.finalized(block);
    }

    private static Inbox.Lane lane(Message message) {
        return switch (message.kind()) {
            case PROPOSAL, VOTE, CERTIFICATE, STATUS, VOTE_REQUEST, EVIDENCE, HISTORY_REQUEST, SNAPSHOT ->
                Inbox.Lane.CONSENSUS;
            case TRANSACTIONS, BLOCK_REQUEST, RANGE_REQUEST, BLOCK_RESPONSE, HISTORY_RESPONSE -> Inbox.Lane.BULK;
        };
    }

    /**
     * Verifies a message and passes it on.
     *
     * @param taken run when the replica takes the message
     * @return whether the message is in the inbox
     */
    private boolean check(Received sent, Runnable taken) {
        ResourceScope scope = sent.scope();
        Inbox.Lane lane = scope.isReserved() ? lane(sent.message()) : Inbox.Lane.PUBLIC;
        AdmissionMeter meter =
                Ingress.readsState(sent.message()) ? new AdmissionTime(admissionTime, scope) : AdmissionMeter.NONE;
        Optional<Input> input = ingress.receive(sent.from(), sent.message(), meter);
        if (input.isEmpty()) {
            return false;
        }
        if (!(input.get() instanceof Input.Received received)) {
            // Invalid messages of public peers must not displace validators' votes.
            inbox.offer(scope, lane == Inbox.Lane.PUBLIC ? lane : Inbox.Lane.CONSENSUS, input.get(), true, () -> {});
            return false;
        }
        if (received.isRepeated()) {
            repeated.increment();
        }
        // The price is computed before the message is queued, because it depends on which transactions are new, and
        // the replica may soon record them as known.
        long price = lane == Inbox.Lane.PUBLIC ? price(received.message()) : 0;
        boolean queued = inbox.offer(scope, lane, received, received.isUrgent(), taken);
        if (queued && price > 0) {
            transactionBytes.charge(scope, price);
        }
        return queued;
    }

    /**
     * Verifies the messages that were kept for the new epoch. Uses the pools, because the caller is the replica's
     * thread.
     */
    public void onEpoch() {
        ingress.releaseHeld((from, message) -> enqueue(new Received(from, scopes.apply(from), message)));
    }

    /** Drops what a disconnected peer sent for a future epoch. Its queued messages are still verified. */
    public void forget(PeerId peer) {
        ingress.forget(peer);
    }

    /** Number of messages kept for a future epoch. */
    int held() {
        return ingress.held();
    }

    /** Number of messages dropped so far, without those dropped by the inbox. */
    public long dropped() {
        return dropped.get() + ingress.dropped();
    }

    /** Number of messages so far that contained nothing new, and so were not verified. */
    public long repeated() {
        return repeated.sum();
    }

    @Override
    public void close() {
        List.of(consensus, bulk, transactions, publicMessages, publicBlocks, publicTransactions)
                .forEach(pool -> pool.workers.close());
    }
}
