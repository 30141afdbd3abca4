package io.quorate.chain;

import io.quorate.chain.members.Balances;
import io.quorate.chain.members.Payer;
import io.quorate.chain.members.Sender;
import io.quorate.chain.state.Overlay;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Adds up what the transactions of one block spend, so that each balance is read and written once. See ledger.md,
 * Storage budget. Not thread-safe.
 */
final class BlockSpending {
    private final Balances parent;
    private final BlockTime time;
    private final Map<Payer, Long> spent = new LinkedHashMap<>();

    /**
     * Begins a block.
     *
     * @param parent the balances in the state of the block's parent
     * @param time the time of the block
     */
    BlockSpending(Balances parent, BlockTime time) {
        this.parent = parent;
        this.time = time;
    }

    /**
     * Charges an executed transaction. If the balance that must pay was used up in the parent's state, it charges
     * nothing and returns the reason why the block must not hold the transaction.
     *
     * @param before the state on which it was executed
     */
    Optional<Rejection> charge(
            ReadableState before,
            Sender sender,
            Share.Kind kind,
            Transaction transaction,
            ExecutionScope scope,
            TransactionResult result) {
        Optional<Payer> payer = parent.budget().isUnlimited()
                ? Optional.empty()
                : StorageCosts.payer(before, sender, kind, transaction, scope, result);
        if (payer.isEmpty()) {
            return Optional.empty();
        }
        Optional<Rejection> rejection = spent.containsKey(payer.get()) ? Optional.empty() : check(payer.get());
        if (rejection.isEmpty()) {
            spent.merge(payer.get(), StorageCosts.bytes(transaction, scope, result), Long::sum);
        } else if (result instanceof TransactionResult.Failed failed) {
            return rejection.map(why -> new Rejection(
                    why.code(), "it would fail with " + failed.code() + ", and " + why.message(), why.retryAfter()));
        }
        return rejection;
    }

    /** Why a balance cannot pay for anything in this block; empty if it can. */
    Optional<Rejection> check(Payer payer) {
        return parent.usedUpFor(payer, time)
                .map(wait -> new Rejection(
                        RejectionCode.BUDGET_EXHAUSTED.name(),
                        "member " + payer.member() + " has used up its storage budget"
                                + (payer.kind() == Payer.Kind.GOVERNANCE ? " for governance" : "") + " of "
                                + payer.capacity(parent.budget()) + " bytes in "
                                + parent.budget().period().toSeconds() + " s: retry in "
                                + wait.plus(Duration.ofMillis(999)).toSeconds()
                                + " s, or propose a shorter storage-budget-period",
                        Optional.of(wait)));
    }

    /** Writes the balances that were spent from to the block's state. */
    void settle(Overlay state) {
        spent.forEach((payer, bytes) -> parent.spend(state, payer, time, bytes + StorageCosts.BLOCK_OVERHEAD));
    }
}
