package io.quorate.node.runtime.core;

import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.ledger.Ledger;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * The rate and the prices of untrusted peers' transactions. Anybody can create transactions, and each one stays on every
 * node's disk and takes time to execute. So all untrusted peers of all validators together get {@link #RATE} bytes a second.
 * Each validator accepts an equal part of that, and passes it to the others. Thread-safe.
 *
 * @param validators the number of validators
 * @param known whether a transaction was in the mempool before; then it costs little
 */
public record StrangerPace(IntSupplier validators, Predicate<Transaction> known) {
    /** Bytes per second: 11 GB a day. */
    public static final long RATE = 128 << 10;

    /** Maximum burst in bytes of all validators together, after a quiet time. */
    public static final long BURST = 2L << 20;

    /** Bytes added for each operation, for the time of its execution. */
    private static final long OPERATION_BYTES = 128;

    /** Bytes added for each listed elector. It takes a few bytes of a transaction, but an entry of the state. */
    private static final long ELECTOR_BYTES = 64;

    /**
     * Maximum price of a task, in seconds of the rate. A transaction costs more than that if it lists thousands of
     * electors, or has the maximum size and there are more than 13 validators; then the rate is higher.
     */
    static final int MAX_SECONDS = 10;

    /**
     * A validator takes this many times {@link #RATE} of known transactions. They add nothing to the chain, but the
     * replica looks at each copy.
     */
    private static final int KNOWN_FACTOR = 8;

    /** Bytes added for evidence. A block takes only a few accusations; at this price they cause one block a second. */
    private static final long ACCUSATION_BYTES = RATE / Application.MAX_ACCUSATIONS;

    private static final long HEADER_BYTES = 1_024;

    /** Clients of full nodes wait for the next batch, and give up after five seconds. */
    private static final long MAX_BATCH_INTERVAL_MILLIS = 2_000;

    /** This validator's part of the rate and of the burst. */
    PacedQueue.Pace ofOneValidator() {
        return new PacedQueue.Pace(this::rate, () -> (double) BURST / validators.getAsInt());
    }

    private double rate() {
        return (double) RATE / validators.getAsInt();
    }

    /** Splits transactions, so that the first need not wait until all are paid. A part has at least one transaction. */
    List<List<Transaction>> split(List<Transaction> transactions) {
        double limit = rate() / 4;
        List<List<Transaction>> parts = new ArrayList<>();
        double left = 0;
        for (Transaction transaction : transactions) {
            left -= price(transaction);
            if (parts.isEmpty() || left < 0) {
                parts.add(new ArrayList<>());
                left = limit - (double) price(transaction);
            }
            parts.get(parts.size() - 1).add(transaction);
        }
        return parts;
    }

    /** The price of transactions, in bytes. */
    double price(List<Transaction> transactions) {
        double partIfKnown = rate() / (KNOWN_FACTOR * RATE);
        double bytes = transactions.stream()
                .mapToDouble(transaction -> (double) price(transaction) * (known.test(transaction) ? partIfKnown : 1))
                .sum();
        return Math.min(bytes, MAX_SECONDS * rate());
    }

    /** What a block takes on disk without its transactions, in bytes: its header, and about two signatures of each validator. */
    public static long blockBytes(ValidatorSet set) {
        return HEADER_BYTES + 2L * set.maxSignatureBytes();
    }

    /**
     * Milliseconds until the next batch. Transactions that come one by one would each cause a block. So validators
     * forward those of untrusted peers in batches, at an interval that their clocks keep aligned. The two blocks that a
     * batch may cause then stay within {@link #RATE}.
     */
    static long millisToNextBatch(ValidatorSet set, long nowMillis) {
        long period = Math.min(MAX_BATCH_INTERVAL_MILLIS, 2 * blockBytes(set) * 1_000 / RATE);
        return period - Math.floorMod(nowMillis, period);
    }

    /** The price of one transaction, in bytes. */
    public static long price(Transaction transaction) {
        return transaction.size()
                + OPERATION_BYTES * transaction.operations().size()
                + ELECTOR_BYTES * Ledger.electors(transaction)
                + (SubmitEvidence.isAloneIn(transaction) ? ACCUSATION_BYTES : 0);
    }
}
