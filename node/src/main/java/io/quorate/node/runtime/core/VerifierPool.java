package io.quorate.node.runtime.core;

import io.quorate.network.limits.WorkerPool;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.SeenTransactions;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.scheduling.Inbox;
import io.quorate.protocol.scheduling.RangeServer;
import io.quorate.protocol.scheduling.VerificationQueues;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The threads that work for peers outside the replica: those of the {@link VerificationQueues} and of the
 * {@link RangeServer}.
 */
public final class VerifierPool implements Observer, AutoCloseable {
    /** A copy of a pending transaction adds nothing to the chain, so its price is divided by this. */
    private static final int KNOWN_DISCOUNT = 8;

    private final RangeServer ranges;
    private final VerificationQueues queues;
    private final SeenTransactions pooled = new SeenTransactions(SeenTransactions.CAPACITY);
    private final List<WorkerPool> workers;

    /** @param isValidator whether this node is one of the current set */
    public VerifierPool(
            Ingress ingress, RangeServer ranges, Inbox inbox, PeerLimits limits, BooleanSupplier isValidator) {

        this.ranges = ranges;
        this.queues = new VerificationQueues(
                ingress,
                inbox,
                limits,
                isValidator,
                transaction -> TransactionPrice.of(transaction) / (pooled.contains(transaction) ? KNOWN_DISCOUNT : 1));
        int threads = limits.tree().size().verifierThreads();
        this.workers = List.of(
                new WorkerPool("verifier", threads, queues.queue(VerificationQueues.Lane.CONSENSUS)),
                new WorkerPool("bulk-verifier", threads, queues.queue(VerificationQueues.Lane.BLOCKS)),
                new WorkerPool("transaction-verifier", threads, queues.queue(VerificationQueues.Lane.TRANSACTIONS)),
                new WorkerPool("ranges", 1, ranges.queue()));
    }

    /** Handles a received message. Never blocks. */
    public void receive(PeerId from, Message message) {
        if (message instanceof Message.RangeRequest request) {
            ranges.receive(from, request);
        } else {
            queues.receive(from, message).run();
        }
    }

    public VerificationQueues queues() {
        return queues;
    }

    /**
     * Only transactions in the mempool are cheap. Otherwise public peers could get rejected ones cached, and send them
     * all later in a burst.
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
            List<Application.Event> events,
            Optional<Certificate> certificate) {
        queues.finalized(block);
    }

    @Override
    public void close() {
        workers.forEach(WorkerPool::close);
    }
}
