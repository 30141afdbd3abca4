package io.quorate.ledger;

import io.quorate.ledger.Operation.CastVote;
import io.quorate.ledger.Operation.CommitBallot;
import io.quorate.ledger.Operation.DeleteValue;
import io.quorate.ledger.Operation.GrantStake;
import io.quorate.ledger.Operation.Join;
import io.quorate.ledger.Operation.Leave;
import io.quorate.ledger.Operation.OpenDecision;
import io.quorate.ledger.Operation.PruneDecision;
import io.quorate.ledger.Operation.PutValue;
import io.quorate.ledger.Operation.RegisterInstance;
import io.quorate.ledger.Operation.RevealBallot;
import io.quorate.ledger.Operation.RotateKey;
import io.quorate.ledger.Operation.SubmitEvidence;
import io.quorate.ledger.Operation.Unjail;
import io.quorate.ledger.state.Overlay;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.List;

/**
 * Executes the transactions of a block in order. Each applies all of its operations or none. Used for one block.
 *
 * @param events the list that new events are added to
 */
record TransactionExecutor(Overlay state, LedgerRules rules, BlockContext block, List<Event> events) {
    Receipt execute(Transaction transaction) {
        List<Operation> operations = new ArrayList<>(transaction.operations().size());
        for (byte[] bytes : transaction.operations()) {
            try {
                operations.add(decode(bytes));
            } catch (IllegalArgumentException e) {
                return FailureReason.MALFORMED_OPERATION.with().toReceipt(transaction.id(), operations.size());
            }
        }
        for (int at = 0; operations.size() > 1 && at < operations.size(); at++) {
            if (operations.get(at) instanceof SubmitEvidence) {
                // Verifying evidence costs as much as verifying a transaction's signature, so a transaction may contain
                // only one.
                return FailureReason.EVIDENCE_NOT_ALONE.with().toReceipt(transaction.id(), at);
            }
        }
        return apply(transaction, operations);
    }

    /** An address of a scheme that the chain lacks is malformed. */
    private Operation decode(byte[] bytes) {
        Operation operation = Operation.decode(bytes);
        if (operation instanceof GrantStake grant
                && grant.account().length() != Texts.ACCOUNT_BYTES
                && !grant.account().isHashedAddressIn(rules.votes())) {
            throw new IllegalArgumentException(Texts.NO_ACCOUNT);
        }
        return operation;
    }

    private Receipt apply(Transaction transaction, List<Operation> operations) {
        OperationContext context =
                new OperationContext(state.forTransaction(), rules, block, transaction, new ArrayList<>());
        List<byte[]> results = new ArrayList<>(operations.size());
        try {
            for (Operation operation : operations) {
                results.add(apply(context, operation).encode());
            }
        } catch (RefusedException e) {
            return e.failure().toReceipt(transaction.id(), results.size());
        }
        context.state().applyTo(state);
        events.addAll(context.events());
        return new Receipt.Ok(transaction.id(), results);
    }

    private static Result apply(OperationContext context, Operation operation) {
        if (operation instanceof RegisterInstance register) {
            return InstanceRules.register(context, register);
        } else if (operation instanceof CastVote vote) {
            return VoteRules.cast(context, vote);
        } else if (operation instanceof PutValue put) {
            return ValueRules.put(context, put);
        } else if (operation instanceof DeleteValue delete) {
            return ValueRules.delete(context, delete);
        } else if (operation instanceof OpenDecision open) {
            return OpeningRules.open(context, open);
        } else if (operation instanceof CommitBallot commit) {
            return SecretBallotRules.commit(context, commit);
        } else if (operation instanceof RevealBallot reveal) {
            return SecretBallotRules.reveal(context, reveal);
        } else if (operation instanceof PruneDecision prune) {
            return OpeningRules.prune(context, prune);
        } else if (operation instanceof Join join) {
            return StakingRules.join(context, join);
        } else if (operation instanceof Leave) {
            return StakingRules.leave(context);
        } else if (operation instanceof Unjail) {
            return StakingRules.unjail(context);
        } else if (operation instanceof RotateKey rotate) {
            return StakingRules.rotate(context, rotate);
        } else if (operation instanceof GrantStake grant) {
            return GrantRules.grant(context, grant);
        }
        return EvidenceRules.submit(context, (SubmitEvidence) operation);
    }
}
