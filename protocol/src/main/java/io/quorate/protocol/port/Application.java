package io.quorate.protocol.port;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;

/**
 * The deterministic application that every validator executes: a pure function of state and block. It must not use a
 * clock, randomness or unordered iteration, and must not throw for verified transactions.
 */
public interface Application {
    /**
     * Maximum number of transactions with evidence in a block. Invalid evidence costs its author nothing, but every
     * replica has to check its signatures. Proposers leave further ones pending.
     */
    int MAX_EVIDENCE_PER_BLOCK = 16;

    /** The most work that an application spends on the transactions of a block, even an invalid one (ledger.md, Work). */
    long MAX_EXECUTION_WORK = 250_000_000;

    /**
     * Creates the state of the genesis block. For a restarted chain it gives only the root: the store has the state.
     */
    Execution genesis(Genesis genesis);

    /** Executes a block's transactions on the parent's state. Their signatures were verified before. */
    Outcome execute(MerkleState parent, BlockContext context, List<Transaction> transactions);

    /**
     * Like {@link #execute}, for a leader. The result is that of a valid block with some of the transactions, in their
     * order; the results name them. The block ends where the work would exceed the limit, but not before the first
     * transaction. It omits transactions whose execution shows that a used-up balance would have to pay for them, those that are
     * {@linkplain Link#isEarly() early}, and those of a member that has had its share of the work.
     *
     * @param workPerSource the most work that is such a share, which the last transaction of a source may exceed; it is asked before each
     *     transaction, and never rises
     */
    default Outcome propose(
            MerkleState parent, BlockContext context, List<Transaction> transactions, LongSupplier workPerSource) {
        return execute(parent, context, transactions);
    }

    /**
     * Checks that a block of the given time on this state may include a transaction. It may not if
     * the transaction has expired, expires too far in the future, was executed already, {@link #checkSender} rejects
     * it, or it is outside the {@linkplain Share#lane lane} and its member's balance is used up. {@code execute}
     * returns {@link Outcome.Invalid} exactly if this rejects one of the transactions, an id occurs twice, more than
     * {@link #MAX_EVIDENCE_PER_BLOCK} transactions hold evidence, the work exceeds the application's limit, a transaction is
     * {@linkplain Link#isEarly() early}, or a used-up balance would have to pay for a transaction of a lane. A node that cannot read its transaction index may
     * reject more here, but not in {@code execute}.
     */
    Optional<Rejection> checkInclusion(ReadableState parent, BlockTime time, Transaction transaction);

    /**
     * Checks that a replica should forward and propose a transaction. It should not if the transaction must not be
     * published yet, is certain to fail, or takes a lane and {@link #checkBudget} rejects it. This is not a rule for
     * blocks, which may still hold it. Once a transaction may be published, it always may. This check may be slow, so
     * it runs outside the replica, and must be thread-safe.
     *
     * @param last the last final state
     * @param time the time of the last final block
     */
    Optional<Rejection> checkAdmission(ReadableState last, BlockTime time, Transaction transaction);

    /**
     * Checks that the sender has the right to send a transaction on this state. This is cheap, needs no
     * valid signature, and is as thread-safe as the state.
     */
    default Optional<Rejection> checkSender(ReadableState state, Transaction transaction) {
        return Optional.empty();
    }

    /**
     * Checks that the balance that would pay for a transaction is not used up at a time. See ledger.md, Storage
     * budget. It is cheap unless the transaction takes a lane and a balance is used up: then it executes the
     * transaction on trial.
     */
    default Optional<Rejection> checkBudget(ReadableState state, BlockTime time, Transaction transaction) {
        return Optional.empty();
    }

    /**
     * Whose share of the mempool and of a block a transaction uses. It is empty only if the sender is no active key of
     * a member, in which case {@link #checkInclusion} rejects the transaction. As cheap as {@link #checkSender}.
     */
    Optional<Share> share(ReadableState state, Transaction transaction);

    /**
     * Prepares to check many transactions on one state, so that what they have in common, such as a sender, is read
     * once.
     *
     * @param state must not change while the result is in use
     */
    default Checks checks(ReadableState state) {
        return new Checks() {
            @Override
            public Optional<Rejection> checkInclusion(BlockTime time, Transaction transaction) {
                return Application.this.checkInclusion(state, time, transaction);
            }

            @Override
            public Optional<Share> share(Transaction transaction) {
                return Application.this.share(state, transaction);
            }

            @Override
            public Optional<Rejection> checkAdmission(BlockTime time, Transaction transaction) {
                return Application.this.checkAdmission(state, time, transaction);
            }
        };
    }

    /** The checks of transactions on one state. They are as thread-safe as that state. */
    interface Checks {
        /** See {@link Application#checkInclusion}. */
        Optional<Rejection> checkInclusion(BlockTime time, Transaction transaction);

        /** See {@link Application#share}. */
        Optional<Share> share(Transaction transaction);

        /** See {@link Application#checkAdmission}. */
        Optional<Rejection> checkAdmission(BlockTime time, Transaction transaction);

        /** The place of a transaction in a series, if it has one. The sender must be an active key. */
        default Optional<Link> link(Transaction transaction) {
            return Optional.empty();
        }
    }

    /**
     * The place of a transaction among others that must execute in their order (ledger.md, Series).
     *
     * @param series names the series, which belongs to one member
     * @param previous the number that the series must have reached
     * @param last the number to which the transaction brings it
     * @param isEarly whether a block of some time may not hold the transaction yet, if it were the next to execute on a state
     */
    record Link(String series, long previous, long last, BiPredicate<ReadableState, BlockTime> isEarly) {}

    /** The names of the modules that an admitted transaction calls, for messages to the operator. */
    default List<String> modulesCalledBy(Transaction transaction) {
        return List.of();
    }

    /** The parameters for the epoch of the block that follows this state; empty for those of genesis. */
    default Optional<Parameters> parameters(ReadableState state) {
        return Optional.empty();
    }

    /**
     * The parameters of an earlier epoch, by which its evidence is judged; empty if the state has forgotten them. An
     * application that overrides {@link #parameters(ReadableState)} must override this too.
     */
    default Optional<Parameters> parameters(ReadableState state, Epoch epoch) {
        return Optional.empty();
    }

    /**
     * Checks that this node can execute the block that follows this state. The rejection has the code
     * {@code UPGRADE_REQUIRED}, and its message says what to install. Neither {@link #execute} nor {@link #propose} may
     * be called on such a state.
     */
    default Optional<Rejection> unsupported(ReadableState state) {
        return Optional.empty();
    }

    /** Encodes the operation that puts evidence on chain. */
    byte[] evidenceOperation(Evidence evidence);

    /** Whether a transaction holds evidence. This must be cheap, and does not check the evidence. */
    boolean isEvidence(Transaction transaction);

    /**
     * Checks that evidence can still punish somebody on a state. It cannot if its offence is recorded already, or its
     * epoch is in the future or too old.
     */
    Optional<Rejection> checkEvidence(ReadableState state, BlockTime time, Evidence evidence);

    /**
     * The context in which a block is executed.
     *
     * @param validators the validator set of the block's epoch
     * @param proposer the proposer named in the header
     * @param lastOfEpoch whether this is the epoch's last block, whose execution determines the next validator set
     */
    record BlockContext(
            Height height,
            Epoch epoch,
            BlockTime time,
            ValidatorSet validators,
            ValidatorIndex proposer,
            boolean lastOfEpoch) {}

    /**
     * The share that a transaction counts against.
     *
     * @param member the name of the sender's member
     */
    record Share(String member, Kind kind) implements Comparable<Share> {
        private static final Comparator<Share> ORDER =
                Comparator.comparing(Share::member).thenComparing(Share::kind);

        /** What a transaction is, as far as the limits of the mempool depend on it. */
        public enum Kind {
            GENERAL,

            /** A call of governance, the revocation of an instance key, or evidence. */
            GOVERNANCE,

            /** A call for which its module was paid in advance. */
            PREPAID
        }

        /** Whether the transaction takes the member's reserved lane. */
        public boolean lane() {
            return kind != Kind.GENERAL;
        }

        @Override
        public int compareTo(Share other) {
            return ORDER.compare(this, other);
        }
    }

    /** The outcome of execution. */
    sealed interface Outcome {
        /** The block is invalid, since it breaks a rule of the application. */
        record Invalid(Rejection rejection) implements Outcome {}
    }

    /**
     * The result of executing a valid block.
     *
     * @param stateRoot root of the state after the block
     * @param changes with an {@link IndexedTransaction} for each transaction
     * @param results one for each transaction, in order
     * @param events the events in order, for subscribers
     * @param next the next epoch's validator set if this is the epoch's last block; otherwise that of the context
     * @param work the metered work of the block, in the application's units; equal on all nodes
     */
    record Execution(
            Hash stateRoot,
            StateChanges changes,
            List<TransactionResult> results,
            List<Event> events,
            ValidatorSet next,
            long work)
            implements Outcome {
        public Execution {
            results = List.copyOf(results);
            events = List.copyOf(events);
        }

        /** Those of the transactions given to {@link #propose} that the block holds. */
        public List<Transaction> included(List<Transaction> offered) {
            List<Transaction> included = new ArrayList<>(results.size());
            for (Transaction transaction : offered) {
                if (included.size() < results.size()
                        && results.get(included.size()).transaction().equals(transaction.id())) {
                    included.add(transaction);
                }
            }
            return included;
        }

        /**
         * Estimated memory that the result takes until the block is final, in bytes. It differs between nodes: no rule
         * may depend on it.
         */
        public long footprint() {
            long bytes = changes.footprint();
            for (TransactionResult result : results) {
                bytes += result.footprint();
            }
            for (Event event : events) {
                bytes += event.footprint();
            }
            return bytes;
        }
    }

    /** An event of the application: a stable name such as {@code quorum.decision.made}, and its fields as text. */
    record Event(String name, SortedMap<String, String> fields) {
        /** Estimated memory of a field without its characters. */
        private static final long FIELD_BYTES = 96;

        /** Estimated memory use, in bytes. */
        public long footprint() {
            return FIELD_BYTES
                    + fields.values().stream()
                            .mapToLong(value -> FIELD_BYTES + value.length())
                            .sum();
        }
    }
}
