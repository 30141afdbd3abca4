package io.quorate.node.runtime.core;

import io.quorate.node.memory.ByteBudget;
import io.quorate.node.memory.FairQueue;
import io.quorate.node.memory.UnverifiedMemory;
import io.quorate.node.memory.UnverifiedMemory.Holder;
import io.quorate.node.transport.Origin;
import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Verifies the messages of untrusted peers. Anybody can create keys, transactions and copies of old messages, so all
 * untrusted peers share two threads. One verifies transactions, at the {@link StrangerPace}. The other verifies all
 * other messages, and serves its peers in turn.
 */
final class StrangerVerifiers implements AutoCloseable {
    /** Maximum messages in each of the two queues. */
    private static final int QUEUE = 4_096;

    /** Messages of each untrusted peer per period. All 25 together cannot use up the event loop with these. */
    private static final int MAX_MESSAGES = 80;

    /**
     * The most that a client can submit. With long signatures, made-up evidence takes megabytes of a block, far more than
     * the highest price. Real evidence reaches the validators in messages of its own.
     */
    private static final int MAX_TRANSACTION_BYTES = 2 * Transaction.MAX_BYTES;

    /** Verifies a message and passes it on. */
    interface Check {
        /**
         * Returns whether the message waits for the replica now.
         *
         * @param taken run when the replica takes the message
         */
        boolean check(PeerId from, Message message, Runnable taken);
    }

    /** Waits until the next batch of transactions is forwarded ({@link StrangerPace#millisToNextBatch}). */
    interface BatchTimer {
        void await() throws InterruptedException;
    }

    private final Check check;
    private final BatchTimer batchTimer;
    private final CoreShare messageShare;
    private final CoreShare transactionShare;
    private final FairQueue<PeerId> messages;
    private final PacedQueue transactions;
    private final ThreadPoolExecutor messageThread = VerifierPool.pool("untrusted-verifier", 1, 2 * QUEUE);
    private final ThreadPoolExecutor transactionThread = VerifierPool.pool("untrusted-transactions", 1, 2 * QUEUE);
    private final StrangerPace pace;
    private final Predicate<Transaction> unwanted;
    private final PerPeer<PeerId, PeriodQuota> quotas;
    private final LongSupplier nanoClock;
    /** Bytes of messages that wait for the replica. */
    private final ByteBudget verifiedBytes;

    private final AtomicLong dropped = new AtomicLong();

    /**
     * @param unwanted whether a transaction is dropped unverified
     * @param shares creates the share of a core for each of the two threads
     */
    StrangerVerifiers(
            Check check,
            StrangerPace pace,
            BatchTimer batchTimer,
            Predicate<Transaction> unwanted,
            Supplier<CoreShare> shares,
            UnverifiedMemory memory,
            LongSupplier nanoClock) {
        this.messages = new FairQueue<>(QUEUE, memory.of(Holder.UNTRUSTED_MESSAGES));
        this.verifiedBytes = memory.of(Holder.UNTRUSTED_INBOX);
        this.messageShare = shares.get();
        this.transactionShare = shares.get();
        this.batchTimer = batchTimer;
        this.check = check;
        this.unwanted = unwanted;
        this.pace = pace;
        this.transactions =
                new PacedQueue(QUEUE, memory.of(Holder.UNTRUSTED_TRANSACTIONS), pace.ofOneValidator(), nanoClock);
        this.nanoClock = nanoClock;
        this.quotas = new PerPeer<>(() -> new PeriodQuota(MAX_MESSAGES, nanoClock.getAsLong()));
    }

    /** @param signatures how many signatures the message has, which determines its cost */
    void add(PeerId from, Origin origin, Message message, int signatures) {
        if (!quotas.of(from).take(1, nanoClock.getAsLong())) {
            dropped.incrementAndGet();
            return;
        }
        if (message instanceof Message.TransactionsMessage some) {
            for (List<Transaction> part : pace.split(some.transactions())) {
                add(from, origin, new Message.TransactionsMessage(some.round(), part));
            }
            return;
        }
        boolean queued = messages.add(
                from,
                origin.network(),
                new FairQueue.Task(
                        1 + signatures,
                        MessageFootprint.of(message),
                        () -> pass(from, message),
                        dropped::incrementAndGet));
        if (queued) {
            VerifierPool.execute(messageThread, () -> messages.next().ifPresent(task -> messageShare.run(task.run())));
        }
    }

    private void add(PeerId from, Origin origin, Message.TransactionsMessage message) {
        if (message.transactions().stream().anyMatch(transaction -> transaction.size() > MAX_TRANSACTION_BYTES)) {
            dropped.incrementAndGet();
            return;
        }
        // A known transaction costs at least its signature.
        double price = message.transactions().size() + pace.price(message.transactions());
        transactions.add(
                from,
                origin,
                new PacedQueue.Task(
                        price,
                        MessageFootprint.of(message),
                        () -> verify(from, message, price),
                        dropped::incrementAndGet));
        VerifierPool.execute(transactionThread, this::verifyInNextBatch);
    }

    private void verifyInNextBatch() {
        try {
            Optional<PacedQueue.Task> next = transactions.take();
            if (next.isPresent()) {
                batchTimer.await();
            }
            // What is paid while these are verified waits for the next batch.
            List<PacedQueue.Task> paid = new ArrayList<>();
            for (; next.isPresent(); next = transactions.poll()) {
                paid.add(next.get());
            }
            // A transaction that is dropped gets its price back, so the price does not limit the time to look at it.
            paid.forEach(task -> transactionShare.run(task.run()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the node stops
        }
    }

    /** Verifies transactions whose price was paid, and refunds what they did not cost. */
    private void verify(PeerId from, Message.TransactionsMessage message, double price) {
        List<Transaction> useful =
                message.transactions().stream().filter(unwanted.negate()).toList();
        double due = pace.price(useful); // before the replica makes them known
        boolean passed = !useful.isEmpty() && pass(from, new Message.TransactionsMessage(message.round(), useful));
        transactions.refund(Math.max(0, price - (passed ? due : 0)));
    }

    /** Verifies a message and passes it on; false if it was invalid or dropped. */
    private boolean pass(PeerId from, Message message) {
        long bytes = MessageFootprint.of(message);
        if (!verifiedBytes.tryReserve(bytes)) {
            dropped.incrementAndGet();
            return false;
        }
        Runnable release = () -> verifiedBytes.release(bytes);
        boolean queued = false;
        try {
            queued = check.check(from, message, release);
        } finally {
            if (!queued) {
                release.run();
            }
        }
        return queued;
    }

    /** Drops a disconnected peer's messages. */
    void forget(PeerId peer) {
        quotas.forget(peer);
        messages.forget(peer);
        transactions.forget(peer);
    }

    /** Number of messages dropped so far. */
    long dropped() {
        return dropped.get();
    }

    @Override
    public void close() {
        messageThread.shutdownNow();
        transactionThread.shutdownNow();
    }
}
