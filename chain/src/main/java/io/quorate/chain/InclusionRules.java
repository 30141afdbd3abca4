package io.quorate.chain;

import io.quorate.chain.members.Balances;
import io.quorate.chain.members.Payer;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.proto.ChainProto;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.ChainRules;
import io.quorate.chain.window.TransactionWindow;
import io.quorate.chain.work.WorkMeter;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Decides which transactions a block may hold, without executing them. The check of a block and that of a single
 * transaction share these rules, so that no leader proposes what the validators refuse. Thread-safe.
 */
final class InclusionRules {
    private final ChainRules rules;
    private final ModuleVersions modules;
    private final Function<ReadableState, Balances> balances;

    InclusionRules(ChainRules rules, ModuleVersions modules, Function<ReadableState, Balances> balances) {
        this.rules = rules;
        this.modules = modules;
        this.balances = balances;
    }

    /** Checks the transactions of a block against every rule that needs neither their execution nor the index. */
    Optional<Rejection> checkTransactions(Senders senders, BlockTime time, List<Transaction> transactions) {
        Set<TransactionId> ids = new LinkedHashSet<>();
        int evidenceCount = 0;
        for (Transaction transaction : transactions) {
            Optional<Rejection> rejection =
                    checkExpiryAndSize(time, transaction).or(() -> checkSenderAndBalance(senders, time, transaction));
            if (rejection.isPresent()) {
                return rejection;
            }
            if (!ids.add(transaction.id())) {
                return Rejection.because(
                        RejectionCode.ALREADY_EXECUTED, transaction + " is in the block more than once");
            }
            evidenceCount += SubmitEvidence.isAloneIn(transaction) ? 1 : 0;
            if (evidenceCount > Application.MAX_EVIDENCE_PER_BLOCK) {
                return Rejection.because(
                        BlockDefect.TOO_MUCH_EVIDENCE,
                        "more than " + Application.MAX_EVIDENCE_PER_BLOCK
                                + " transactions of the block bring evidence");
            }
        }
        return Optional.empty();
    }

    /**
     * Checks that no transaction of a block has executed before. All nodes must agree on the result, so a node that
     * cannot read its index searches the state for those transactions instead. That is slow, and is done once for the
     * block.
     */
    static Optional<Rejection> checkReplays(MerkleState parent, List<Transaction> transactions) {
        Set<TransactionId> unindexed = new LinkedHashSet<>();
        for (Transaction transaction : transactions) {
            try {
                Optional<Rejection> replay = checkReplay(parent, transaction);
                if (replay.isPresent()) {
                    return replay;
                }
            } catch (StorageException e) {
                unindexed.add(transaction.id());
            }
        }
        return TransactionWindow.findListed(parent, unindexed)
                .map(id -> new Rejection(RejectionCode.ALREADY_EXECUTED, "transaction " + id + " has executed before"));
    }

    /**
     * Checks in the transaction index that a transaction has not executed before.
     *
     * @throws StorageException if the index cannot be read
     */
    private static Optional<Rejection> checkReplay(ReadableState parent, Transaction transaction) {
        return parent.hasExecuted(transaction)
                ? Rejection.because(RejectionCode.ALREADY_EXECUTED, transaction + " has executed before")
                : Optional.empty();
    }

    Optional<Rejection> checkInclusion(Senders senders, BlockTime time, Transaction transaction) {
        try {
            Optional<Rejection> rejection =
                    checkExpiryAndSize(time, transaction).or(() -> checkReplay(senders.state(), transaction));
            if (rejection.isPresent()) {
                return rejection;
            }
        } catch (StorageException e) {
            // Most of the index is history, whose damage must not stop the node. A single transaction is not worth a
            // search of the state, since another node can take it.
            return Rejection.because(
                    RejectionCode.INTERNAL,
                    "this node cannot read its transaction index: submit the transaction to another node");
        }
        return checkSenderAndBalance(senders, time, transaction);
    }

    private Optional<Rejection> checkExpiryAndSize(BlockTime time, Transaction transaction) {
        Optional<Rejection> untimely = transaction.checkExpiry(time);
        if (untimely.isPresent()) {
            return untimely;
        }
        if (transaction.size() > Transaction.MAX_BYTES
                && (transaction.size() > rules.verifier().maxEvidenceBytes()
                        // Only evidence passes, whatever the modules.
                        || check(modules.newest(), transaction, (module, call) -> {})
                                .isPresent())) {
            return Optional.of(tooLong(transaction));
        }
        return Optional.empty();
    }

    private Optional<Rejection> checkSenderAndBalance(Senders senders, BlockTime time, Transaction transaction) {
        Sender sender = senders.get(transaction.sender());
        return denial(sender, transaction)
                .or(() -> sender.active()
                        .flatMap(key -> checkBalance(
                                senders, time, Payer.general(key.member().getName())))
                        // A transaction of the reserved lane may be free, or be paid by an owner. Only executing it
                        // shows which, so a used-up balance does not exclude it here.
                        .filter(usedUp -> senders.kind(transaction) == Share.Kind.GENERAL));
    }

    Optional<Rejection> denial(Sender sender, Transaction transaction) {
        return SenderRights.denial(sender, transaction).map(Chain::rejection);
    }

    BlockSpending spending(ReadableState parent, BlockTime time) {
        return new BlockSpending(balances.apply(parent), time);
    }

    Optional<Rejection> checkBalance(Senders senders, BlockTime time, Payer payer) {
        // This runs for every transaction, so it reads the parameters only if they can matter.
        return senders.wasUsedUp(payer) ? spending(senders.state(), time).check(payer) : Optional.empty();
    }

    Senders senders(ReadableState state) {
        return new Senders(state, modules.of(state));
    }

    /** Checks the operations without state, and passes on those that are valid, with the names of their modules. */
    Optional<Rejection> check(Router router, Transaction transaction, BiConsumer<String, Router.Call> valid) {
        if (transaction.size() > Transaction.MAX_BYTES && !SubmitEvidence.isAloneIn(transaction)) {
            return Optional.of(tooLong(transaction));
        }
        try {
            WorkMeter meter = new WorkMeter(Chain.MAX_TRANSACTION_WORK);
            for (byte[] bytes : transaction.operations()) {
                ChainProto.Operation operation = Operation.envelope(bytes);
                valid.accept(
                        operation.getModule(),
                        router.decode(operation, transaction.operations().size() == 1, meter));
            }
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(
                    new Rejection(ChainFailures.MALFORMED_OPERATION.code(), "malformed operation: " + e.getMessage()));
        } catch (RejectedException e) {
            return Optional.of(Chain.rejection(e));
        }
    }

    /**
     * Only evidence may exceed the normal length: it may contain the longest normal transaction, or two certificates.
     */
    private static Rejection tooLong(Transaction transaction) {
        return new Rejection(
                RejectionCode.TOO_LONG,
                transaction + " has " + transaction.size() + " bytes, at most " + Transaction.MAX_BYTES);
    }
}
