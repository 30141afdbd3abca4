package io.quorate.chain;

import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Divides the work of a leader's block among the members whose transactions it was offered (ledger.md, Work). The
 * mempool takes turns by size, because only execution shows the work. A member with short but laborious transactions
 * would otherwise end every block after a few turns. Not thread-safe.
 */
final class WorkShares {
    private final Map<TransactionId, Share> shares = new LinkedHashMap<>();
    private final Map<Share, Long> used = new LinkedHashMap<>();
    private final LongSupplier workPerSource;
    private final long equalShare;

    WorkShares(List<Transaction> offered, LongSupplier workPerSource, Function<Transaction, Optional<Share>> shareOf) {
        for (Transaction transaction : offered) {
            // A transaction without a share is rejected before it does any work.
            shareOf.apply(transaction).ifPresent(share -> {
                shares.put(transaction.id(), share);
                used.put(share, 0L);
            });
        }
        // The last transaction of a share may overshoot it, so room for one is left over.
        this.equalShare =
                used.size() <= 1 ? Long.MAX_VALUE : (Chain.MAX_BLOCK_WORK - Chain.MAX_TRANSACTION_WORK) / used.size();
        this.workPerSource = workPerSource;
    }

    /**
     * Whether the transaction's member has used up its share. Its later ones then wait too, so they keep their order.
     */
    boolean isUsedUp(Transaction transaction) {
        return used.getOrDefault(shares.get(transaction.id()), 0L) >= Math.min(equalShare, workPerSource.getAsLong());
    }

    void add(Transaction transaction, long work) {
        used.computeIfPresent(shares.get(transaction.id()), (share, before) -> before + work);
    }
}
