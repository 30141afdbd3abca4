package io.quorate.ledger;

import io.quorate.chain.staking.ConsensusKeys;
import io.quorate.chain.staking.PastSets;
import io.quorate.chain.staking.StakeTotals;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.StateTree;
import io.quorate.chain.window.TransactionWindow;
import io.quorate.chain.work.Price;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.ledger.Operation.RevealBallot;
import io.quorate.ledger.Operation.SubmitEvidence;
import io.quorate.ledger.accounts.Summary;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Executes blocks by the rules of ledger.md. Stateless and thread-safe: all data is in the states passed to it. */
public final class Ledger implements Application {
    /** Refusal: the block's time is after the transaction's expiry. */
    public static final String EXPIRED = "EXPIRED";

    /** Refusal: the expiry lies more than an hour after the block's time. */
    public static final String EXPIRY_TOO_FAR = "EXPIRY_TOO_FAR";

    /** Refusal: a transaction with this id was executed before, or is in the block twice. */
    public static final String ALREADY_KNOWN = "ALREADY_KNOWN";

    /** Refusal: a block has more than {@link Application#MAX_ACCUSATIONS} transactions with evidence. */
    public static final String TOO_MANY_ACCUSATIONS = "TOO_MANY_ACCUSATIONS";

    /**
     * Refusal by a node, not a rule for blocks: the transaction reveals votes on more than {@link #MAX_REVEALED}
     * decisions.
     */
    public static final String TOO_MANY_REVEALS = "TOO_MANY_REVEALS";

    /** Bounds the lookups that a node does for each submitted transaction, even for refused ones. */
    static final int MAX_REVEALED = 16;

    /** Refusal: the transactions of a block exceed its work limit. */
    public static final String BLOCK_WORK_EXCEEDED = "BLOCK_WORK_EXCEEDED";

    /** Refusal: the transaction exceeds the maximum length of transactions without evidence. */
    public static final String TOO_LONG = "TOO_LONG";

    /**
     * Event: a validator was slashed. Fields: {@code account}, {@code name}, {@code key}, {@code reason}, {@code
     * penalty}, {@code stake} (what is left), {@code status}, {@code epoch}, {@code view}, {@code evidence} (hash),
     * {@code height}, {@code time}.
     */
    public static final String VALIDATOR_SLASHED = "validator.slashed";

    /**
     * Event: a validator that leaves or is jailed stays, because it is the last one. Fields: {@code account}, {@code
     * name}, {@code power}, {@code reason}.
     */
    public static final String VALIDATOR_KEPT = "validator.kept";

    /**
     * Event: an epoch has ended. Fields: {@code epoch}, {@code blocks}, {@code validators}, {@code power}, {@code
     * joined}, {@code left}.
     */
    public static final String EPOCH_ENDED = "epoch.ended";

    /** Event: a decision was opened. Fields: {@code decision}, {@code opener}, {@code quorum}, {@code voteCount}. */
    public static final String DECISION_OPENED = "quorum.decision.opened";

    /**
     * Event: a vote was counted, cast or revealed. Fields: {@code decision}, {@code instanceId}, {@code value}, {@code
     * quorum} and {@code voteCount}.
     */
    public static final String VOTE_CAST = "quorum.vote.cast";

    /**
     * Event: a commitment was made. Fields: {@code decision}, {@code instanceId}, {@code quorum}, {@code voteCount}
     * (still 0).
     */
    public static final String BALLOT_COMMITTED = "quorum.ballot.committed";

    /**
     * Event: a decision has a result. Fields: {@code decision}, {@code value}, {@code voteCount}, {@code quorum}
     * (votes, or the weight of a supermajority) and {@code status}.
     */
    public static final String DECISION_MADE = "quorum.decision.made";

    /**
     * Event: a decision was closed without a result. Fields: {@code decision}, {@code status} ({@code NO_CONSENSUS} or
     * {@code EXPIRED}), {@code voteCount}, {@code quorum}.
     */
    public static final String DECISION_CLOSED = "quorum.decision.closed";

    /** Event: the votes of a decision were dropped. Fields: {@code decision}, {@code voteCount}, {@code quorum}. */
    public static final String DECISION_PRUNED = "quorum.decision.pruned";

    /** How much the clocks of nodes may differ from the time of blocks. */
    private static final Duration CLOCK_MARGIN = Duration.ofMinutes(1);

    /**
     * Maximum work of the transactions of a block, in the units of {@link Price}. The limits in the header do not bound
     * it: a vote of 20 bytes may rewrite a decision of 4 KiB, and return its value.
     */
    public static final long MAX_BLOCK_WORK = 200_000_000;

    /** Maximum work of a transaction. It is below half of a block's, so that every transaction can begin any block. */
    public static final long MAX_TRANSACTION_WORK = MAX_BLOCK_WORK / 4;

    private final LedgerRules rules;

    private Ledger(LedgerRules rules) {
        this.rules = rules;
    }

    /**
     * The ledger of a chain.
     *
     * @param genesis the chain's specification
     * @param votes the scheme of consensus votes
     * @param transactions the scheme of transactions
     */
    public static Ledger of(Genesis genesis, SignatureScheme votes, SignatureScheme transactions) {
        Verifier verifier = Verifier.of(genesis, votes, transactions);
        TreeMap<PublicKey, Long> weights = new TreeMap<>();
        genesis.ledger().weights().forEach(granted -> weights.put(granted.key(), granted.weight()));
        return new Ledger(new LedgerRules(
                genesis.ledger(),
                weights,
                genesis.chain(),
                genesis.restart().map(Genesis.Restart::chain),
                genesis.staking(),
                votes,
                verifier));
    }

    @Override
    public Execution genesis(Genesis genesis) {
        return genesis.restart()
                .map(restart -> new Execution(
                        restart.stateRoot(), StateChanges.NONE, List.of(), List.of(), genesis.validators(), 0))
                .orElseGet(() -> executed(firstEntries(genesis), genesis.validators()));
    }

    /** The entries that follow from a genesis file alone. */
    static Overlay firstEntries(Genesis genesis) {
        Overlay overlay = new Overlay(key -> Optional.empty());
        for (Genesis.Member member : genesis.members()) {
            ConsensusKeys.bind(overlay, member.consensusKey(), member.accountKey());
            StakeTotals.open(
                    overlay,
                    ValidatorAccount.outside(member.accountKey(), member.stake())
                            .named(member.name(), member.consensusKey())
                            .with(ValidatorStatus.ACTIVE));
        }
        for (Staking.Allotment allotment : genesis.staking().allotments()) {
            StakeTotals.open(overlay, ValidatorAccount.outside(allotment.account(), allotment.stake()));
        }
        Summary.EMPTY.store(overlay);
        // consensus.md, Epochs: the genesis block is all of epoch 0
        PastSets.first(overlay, Epoch.ZERO.next(), genesis.validators());
        return overlay;
    }

    @Override
    public Outcome execute(ReadableState parent, BlockContext context, List<Transaction> transactions) {
        return execute(false, parent, context, transactions);
    }

    @Override
    public Outcome propose(ReadableState parent, BlockContext context, List<Transaction> transactions) {
        return execute(true, parent, context, transactions);
    }

    /** @param proposing whether the block may end before its last transaction */
    private Outcome execute(
            boolean proposing, ReadableState parent, BlockContext context, List<Transaction> transactions) {
        Set<TransactionId> ids = new LinkedHashSet<>();
        int accusations = 0;
        for (Transaction transaction : transactions) {
            Optional<Refusal> refusal = refuse(parent, context.time(), transaction);
            if (refusal.isPresent()) {
                return new Outcome.Invalid(refusal.get());
            }
            if (!ids.add(transaction.id())) {
                return new Outcome.Invalid(new Refusal(ALREADY_KNOWN, transaction + " is in the block more than once"));
            }
            accusations += isAccusation(transaction) ? 1 : 0;
            if (accusations > MAX_ACCUSATIONS) {
                return new Outcome.Invalid(new Refusal(
                        TOO_MANY_ACCUSATIONS,
                        "more than " + MAX_ACCUSATIONS + " transactions of the block bring evidence"));
            }
        }
        BlockExecutor block = new BlockExecutor(parent, rules, context);
        for (Transaction transaction : transactions) {
            if (!block.tryInclude(transaction)) {
                return proposing
                        ? block.finish()
                        : new Outcome.Invalid(new Refusal(
                                BLOCK_WORK_EXCEEDED,
                                transaction + " takes the block over its limit of " + block.limit()
                                        + " units of work"));
            }
        }
        return block.finish();
    }

    // ledger.md, Transactions: at most once, and only up to its expiry, at most 1 h of block time ahead
    @Override
    public Optional<Refusal> refuse(ReadableState parent, BlockTime time, Transaction transaction) {
        if (time.isAfter(transaction.expiry())) {
            return Optional.of(new Refusal(EXPIRED, transaction + " expired before the time of the block"));
        }
        if (transaction.expiry().isAfter(time.plus(TransactionWindow.MAX_AHEAD))) {
            return Optional.of(new Refusal(
                    EXPIRY_TOO_FAR, transaction + " expires more than an hour after the time of the block"));
        }
        if (transaction.size() > Transaction.MAX_BYTES
                && (transaction.size() > rules.verifier().maxAccusationBytes() || !bringsEvidence(transaction))) {
            return Optional.of(new Refusal(
                    TOO_LONG, transaction + " has " + transaction.size() + " bytes, at most " + Transaction.MAX_BYTES));
        }
        if (TransactionWindow.knows(parent, transaction.id())) {
            return Optional.of(new Refusal(ALREADY_KNOWN, transaction + " has executed before"));
        }
        return Optional.empty();
    }

    /**
     * Whether every validator refuses a transaction, whatever the state: it has expired, expires too late, or has an
     * operation without meaning.
     *
     * @param now the clock's time, which may differ from that of blocks by up to a minute
     */
    public static boolean isFutile(Transaction transaction, BlockTime now) {
        if (now.isAfter(transaction.expiry().plus(CLOCK_MARGIN))
                || transaction.expiry().isAfter(now.plus(TransactionWindow.MAX_AHEAD.plus(CLOCK_MARGIN)))) {
            return true;
        }
        try {
            transaction.operations().forEach(Operation::decode);
            return false;
        } catch (IllegalArgumentException e) {
            return true;
        }
    }

    /**
     * Only evidence may exceed the normal length: it may contain the longest normal transaction, or two certificates.
     */
    private static boolean bringsEvidence(Transaction transaction) {
        try {
            return Operation.decode(transaction.operations().get(0)) instanceof SubmitEvidence;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    // ledger.md, Secret ballots: a node sends a reveal only once a block at or after the commit deadline is final
    @Override
    public Optional<Refusal> withhold(ReadableState last, BlockTime time, Transaction transaction) {
        TreeSet<String> decisions = new TreeSet<>();
        for (byte[] operation : transaction.operations()) {
            try {
                if (Operation.decode(operation) instanceof RevealBallot reveal) {
                    decisions.add(reveal.decision());
                }
            } catch (IllegalArgumentException e) {
                // It would fail, but stay on every disk. A reveal's bytes may show a vote all the same.
                return Optional.of(new Refusal(
                        FailureCode.MALFORMED_OPERATION.name(), "an operation has no meaning: " + e.getMessage()));
            }
        }
        if (decisions.size() > MAX_REVEALED) {
            return Optional.of(new Refusal(
                    TOO_MANY_REVEALS,
                    "it reveals votes on " + decisions.size() + " decisions, at most " + MAX_REVEALED
                            + " go into one transaction"));
        }
        return decisions.stream()
                .flatMap(decision -> SecretBallotRules.early(last, time, decision).stream())
                .findFirst();
    }

    /** At most how many electors a transaction lists. This is cheap, and does not check the operations. */
    public static int electors(Transaction transaction) {
        return transaction.operations().stream()
                .mapToInt(OperationCodec::electors)
                .sum();
    }

    /** Encodes the operation that submits evidence. It must be alone in its transaction; anyone may send it. */
    @Override
    public byte[] accusation(Evidence evidence) {
        return new SubmitEvidence(evidence).encode();
    }

    @Override
    public boolean isAccusation(Transaction transaction) {
        return accuses(transaction);
    }

    /** Whether a transaction is evidence alone. With other operations it fails before any signature is verified. */
    public static boolean accuses(Transaction transaction) {
        return transaction.operations().size() == 1
                && OperationCodec.isEvidence(transaction.operations().get(0));
    }

    /**
     * Refuses evidence that is useless on this state: of a future epoch, too old, or of a fault that was already
     * punished.
     */
    @Override
    public Optional<Refusal> refuse(ReadableState state, BlockTime time, Evidence evidence) {
        try {
            EvidenceRules.check(state, time, evidence);
            return Optional.empty();
        } catch (RefusedException e) {
            return Optional.of(
                    new Refusal(e.failure().reason().code().name(), e.failure().message()));
        }
    }

    private static Execution executed(Overlay overlay, ValidatorSet next) {
        return new Execution(
                StateTree.update(overlay), new StateChanges(overlay.changes()), List.of(), List.of(), next, 0);
    }
}
