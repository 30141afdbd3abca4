package io.quorate.ledger;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.work.Price;
import io.quorate.chain.work.WorkMeter;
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
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Executes single transactions under the work limit of a transaction, without changing the state. */
record TransactionExecutor(ReadableState state, LedgerRules rules, BlockContext block) {
    /**
     * What a transaction does if its block includes it. A failed one has work, but neither changes nor events.
     */
    record Effect(TransactionResult receipt, long work, Overlay changes, List<Event> events) {}

    Effect execute(Transaction transaction) {
        // The size of the validator set bounds the work of evidence, and no fault may be too large to punish.
        WorkMeter meter =
                Ledger.accuses(transaction) ? WorkMeter.unlimited() : new WorkMeter(Ledger.MAX_TRANSACTION_WORK);
        OperationContext context =
                new OperationContext(new Overlay(state, meter), rules, block, transaction, new ArrayList<>());
        TransactionResult receipt = decodeAndApply(context);
        return receipt instanceof TransactionResult.Ok
                ? new Effect(receipt, meter.used(), context.state(), context.events())
                : new Effect(receipt, meter.used(), new Overlay(state), List.of());
    }

    private TransactionResult decodeAndApply(OperationContext context) {
        Transaction transaction = context.transaction();
        WorkMeter meter = context.state().meter();
        // The limits on a transaction's size keep these charges below its work limit.
        meter.charge(Price.TRANSACTION);
        List<Operation> operations = new ArrayList<>(transaction.operations().size());
        for (byte[] bytes : transaction.operations()) {
            meter.charge(Price.OPERATION);
            meter.charge(Price.BYTE_READ, bytes.length);
            try {
                operations.add(decode(bytes));
            } catch (IllegalArgumentException e) {
                return FailureReason.MALFORMED_OPERATION.with().toReceipt(transaction.id(), operations.size());
            }
        }
        for (int at = 0; operations.size() > 1 && at < operations.size(); at++) {
            if (operations.get(at) instanceof SubmitEvidence) {
                // Evidence has limits of its own, which other operations must not share.
                return FailureReason.EVIDENCE_NOT_ALONE.with().toReceipt(transaction.id(), at);
            }
        }
        return applyAll(context, operations);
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

    private static TransactionResult applyAll(OperationContext context, List<Operation> operations) {
        WorkMeter meter = context.state().meter();
        List<Event> events = context.events();
        List<byte[]> results = new ArrayList<>(operations.size());
        try {
            for (Operation operation : operations) {
                int earlier = events.size();
                byte[] result = apply(context, operation).encode();
                chargeEvents(meter, events.subList(earlier, events.size()));
                meter.charge(Price.BYTE_WRITTEN, result.length);
                results.add(result);
            }
            return new TransactionResult.Ok(context.transactionId(), results);
        } catch (RefusedException e) {
            return e.failure().toReceipt(context.transactionId(), results.size());
        } catch (WorkMeter.ExhaustedException e) {
            return FailureReason.WORK_LIMIT_EXCEEDED
                    .with(Failure.Detail.of(Ledger.MAX_TRANSACTION_WORK))
                    .toReceipt(context.transactionId(), results.size());
        }
    }

    /** Charges for events and the bytes of their values. The names of events and fields do not count. */
    static void chargeEvents(WorkMeter meter, List<Event> events) {
        for (Event event : events) {
            meter.charge(Price.EVENT);
            for (String value : event.fields().values()) {
                meter.charge(Price.BYTE_WRITTEN, value.getBytes(StandardCharsets.UTF_8).length);
            }
        }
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
