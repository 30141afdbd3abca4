package io.quorate.protocol.sending;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.limits.FairQueue;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.port.PendingTransaction;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The gossip that waits for one connection (network.md, Sending). The members that signed its transactions get equal bytes,
 * and each member's transactions keep their order. A message is assembled only when it can leave, and is short, because it
 * occupies its lane until it ends.
 *
 * <p>A transaction waits once, and only while it is pending, so the mempool bounds the queue. Not thread-safe.
 */
final class GossipQueue {
    /** The memory of the waiting messages other than transactions. Their senders repeat those that do not fit. */
    private static final long MAX_OTHER_BYTES = 2 << 20;

    private static final int MIN_SWEEP = 256;

    private final FairQueue<PendingTransaction> transactions = new FairQueue<>();

    @SuppressWarnings("HashKeys") // hashed by identity
    private final Set<PendingTransaction> waiting = new LinkedHashSet<>();

    /** The waiting transactions that go first, because a proposal waits for them. */
    private final Deque<PendingTransaction> hurried = new ArrayDeque<>();

    private final Deque<Message> others = new ArrayDeque<>();
    private long otherBytes;
    private boolean otherIsNext = true;
    private int sweepAt = MIN_SWEEP;

    void add(List<PendingTransaction> added) {
        for (PendingTransaction transaction : added) {
            if (waiting.add(transaction)) {
                transactions.add(ResourceScope.signer(transaction.member(), false), transaction.size(), transaction);
            }
        }
        if (waiting.size() >= sweepAt) {
            waiting.removeIf(transaction -> transaction.transaction().isEmpty());
            transactions.removeIf(transaction -> !waiting.contains(transaction));
            sweepAt = 2 * waiting.size() + MIN_SWEEP;
        }
    }

    /** Adds a whole message, such as evidence. Returns false if there is no room for it. */
    boolean add(Message message) {
        long bytes = MessageFootprint.of(message);
        if (!others.isEmpty() && otherBytes + bytes > MAX_OTHER_BYTES) {
            return false;
        }
        otherBytes += bytes;
        return others.add(message);
    }

    /**
     * Lets the transactions that a proposal names go first. An honest leader has left out an older one of their keys only if that is
     * in an earlier block.
     */
    void hurry(Message.CompactProposal proposal) {
        if (waiting.isEmpty()) {
            return;
        }
        Set<Hash> names = new LinkedHashSet<>(proposal.names());
        Predicate<PendingTransaction> isNamed = each -> each.transaction()
                .filter(pending -> names.contains(pending.leafHash()))
                .isPresent();
        hurried.removeIf(isNamed);
        waiting.stream().filter(isNamed).forEach(hurried::addLast);
        transactions.removeIf(isNamed);
    }

    boolean hasHurried() {
        return !hurried.isEmpty();
    }

    boolean isEmpty() {
        return waiting.isEmpty() && others.isEmpty();
    }

    /** Removes the next message. There is none if all waiting transactions have left the mempool. */
    Optional<Message> take() {
        if (!others.isEmpty() && !hasHurried() && (otherIsNext || waiting.isEmpty())) {
            otherIsNext = false;
            otherBytes -= MessageFootprint.of(others.getFirst());
            return Optional.of(others.removeFirst());
        }
        otherIsNext = true;
        List<Transaction> batch = takeBatch();
        return batch.isEmpty() ? Optional.empty() : Optional.of(new Message.TransactionsMessage(batch));
    }

    private List<Transaction> takeBatch() {
        List<Transaction> batch = new ArrayList<>();
        boolean isHurried = hasHurried();
        int bytes = 0;
        while (batch.size() < Limits.MAX_FORWARDED) {
            int room = batch.isEmpty() ? Integer.MAX_VALUE : SendStep.CHUNK_BYTES - bytes;
            Optional<PendingTransaction> next =
                    isHurried ? pollHurried(room) : transactions.poll(first -> first.size() <= room);
            if (next.isEmpty()) {
                break;
            }
            waiting.remove(next.get());
            Optional<Transaction> pending = next.get().transaction();
            if (pending.isPresent()) {
                batch.add(pending.get());
                bytes += pending.get().size();
            }
        }
        return batch;
    }

    private Optional<PendingTransaction> pollHurried(int room) {
        return hasHurried() && hurried.getFirst().size() <= room
                ? Optional.of(hurried.removeFirst())
                : Optional.empty();
    }
}
