package io.quorate.protocol.consensus;

import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.Optional;

/**
 * Adapts the size of the blocks that this replica proposes to what the validators notarize within Delta.
 *
 * <p>The budget is a share of the limits of genesis. It is halved after a full block that took longer than 1.5 Delta or
 * was nullified, and raised by half after a full block that took at most Delta. Under overload, transactions thus wait
 * longer, and few views fail.
 *
 * <p>The load of the machines can rise faster than each leader learns. So while views do not become final, each further one
 * gets a quarter of the budget of the one before. Other validators do not check this budget.
 */
final class BlockBudget {
    private static final int WHOLE = 1 << 10;
    private static final int LEAST = WHOLE / 16;
    private static final int FIRST = WHOLE / 8;

    /** So many views are open before a leader's own if the last leader is down. */
    private static final int USUAL_OPEN_VIEWS = 2;

    private static final int MAX_QUARTERINGS = 3;

    private final ConsensusConfig config;
    private final Duration slow;
    private final Duration quick;
    private int share = FIRST;
    private int divisor = 1;
    private Optional<Proposed> awaited = Optional.empty();

    /** Why a block has no more transactions. */
    enum End {
        NONE_PENDING,
        BUDGET,
        APPLICATION
    }

    /** @param cut whether it had only a part of the budget, so that its success says nothing about the whole */
    private record Proposed(Round round, BlockTime at, End end, boolean cut) {}

    BlockBudget(ConsensusConfig config) {
        this.config = config;
        this.quick = config.delta();
        this.slow = config.delta().multipliedBy(3).dividedBy(2);
    }

    /** Called before a block is chosen, with the number of views between the last final one and its own. */
    void follows(long openViews) {
        long quarterings = Math.max(0, Math.min(MAX_QUARTERINGS, openViews - USUAL_OPEN_VIEWS));
        divisor = 1 << (2 * quarterings);
    }

    private int part(int limit) {
        return (int) ((long) limit * share / WHOLE / divisor);
    }

    /** Maximum number of transactions. */
    int transactions() {
        return Math.max(1, part(config.limits().transactions()));
    }

    /** Maximum number of operations; a single transaction may exceed it. */
    int operations() {
        return part(config.limits().operations());
    }

    /** Maximum size in bytes; a single transaction may exceed it. */
    int bytes() {
        return part(config.limits().bytes());
    }

    /** Called when this replica proposed a block. */
    void proposed(Round round, BlockTime now, End end) {
        awaited = Optional.of(new Proposed(round, now, end, divisor > 1));
    }

    /** Called for each certificate; adapts the budget if it is for the last proposed block. */
    void certified(Certificate certificate, BlockTime now) {
        Optional<Proposed> own = awaited.filter(proposed -> proposed.round().equals(certificate.round()));
        if (own.isEmpty()) {
            return;
        }
        awaited = Optional.empty();
        if (own.get().end() == End.NONE_PENDING) {
            return; // says nothing about larger blocks, and a smaller one was not possible
        }
        long took = now.millis() - own.get().at().millis();
        if (certificate.kind() == VoteKind.NULLIFY || took > slow.toMillis()) {
            share = Math.max(LEAST, share / 2);
        } else if (took <= quick.toMillis()
                && own.get().end() == End.BUDGET
                && !own.get().cut()) {
            share = Math.min(WHOLE, share + share / 2);
        }
    }
}
