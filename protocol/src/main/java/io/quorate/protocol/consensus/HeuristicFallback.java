package io.quorate.protocol.consensus;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.Optional;

/**
 * Ignores the heuristics while the chain or a transaction is overdue, so that the rules of the paper apply alone (consensus.md,
 * Fallback). Whatever makes a heuristic give wrong answers can thus delay a write only by a bounded number of views.
 */
final class HeuristicFallback implements Heuristics {
    /** With one view for each validator, this leaves room for the faulty leaders and for the view that makes a block final. */
    private static final int SPARE_VIEWS = 4;

    private final Context context;
    private final Finalizer finalizer;
    private final Heuristics heuristics;
    private Optional<BlockTime> starvedSince = Optional.empty();
    private boolean isOverdue;

    HeuristicFallback(Context context, Finalizer finalizer, Heuristics heuristics) {
        this.context = context;
        this.finalizer = finalizer;
        this.heuristics = heuristics;
    }

    /** Call this when a view was entered, and when a block has become final. */
    void update() {
        EpochState epoch = context.epoch();
        TransactionSource transactions = context.ports().transactions();
        int patience = epoch.set().size() + SPARE_VIEWS;
        boolean isStarved = transactions.isStarved(patience, context.now());
        starvedSince = isStarved ? starvedSince.or(() -> Optional.of(context.now())) : Optional.empty();
        boolean isLate =
                isStarved || epoch.current().number() - finalizer.highest(epoch).number() > patience;
        if (isLate) {
            // Otherwise the heuristics could let one small block through, and then delay the next as long again.
            transactions.markOverdue();
        }
        isOverdue = isLate || transactions.hasOverdue(context.now());
    }

    /** Returns for how long some transaction has been overdue. */
    Duration starvedFor() {
        return Duration.ofMillis(starvedSince
                .map(since -> Math.max(0, context.now().millis() - since.millis()))
                .orElse(0L));
    }

    @Override
    public boolean waitsForATransaction() {
        return !isOverdue && heuristics.waitsForATransaction();
    }

    @Override
    public boolean waitsForMoreTransactions(Block parent) {
        return !isOverdue && heuristics.waitsForMoreTransactions(parent);
    }

    /** Waiting for the timer would save no such view. */
    @Override
    public boolean givesUpLostView() {
        return heuristics.givesUpLostView();
    }

    @Override
    public boolean skipsLeader(ViewState state) {
        return !isOverdue && heuristics.skipsLeader(state);
    }
}
