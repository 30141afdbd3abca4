package io.quorate.chain.members;

import io.quorate.protocol.types.StorageBudget;
import java.util.Comparator;

/** One of the two balances of a member: see ledger.md, Storage budget. */
public record Payer(String member, Kind kind) implements Comparable<Payer> {
    private static final Comparator<Payer> ORDER =
            Comparator.comparing(Payer::member).thenComparing(Payer::kind);

    /** The governance balance is this fraction of the general one. */
    private static final int GOVERNANCE_DIVISOR = 128;

    /** Enough for a few proposals of the largest size, so that members can always correct a budget that is too low. */
    private static final long MIN_GOVERNANCE_BYTES = 256 * 1024;

    public enum Kind {
        /** Pays for whatever the member's keys send, except for what the other balance pays and what is free. */
        GENERAL,
        /** Pays for the requests that the member's owner has signed, and for its declarations of readiness. */
        GOVERNANCE
    }

    public static Payer general(String member) {
        return new Payer(member, Kind.GENERAL);
    }

    public static Payer governance(String member) {
        return new Payer(member, Kind.GOVERNANCE);
    }

    /** The size of the full balance in bytes, which is also its refill in one period of the budget. */
    public long capacity(StorageBudget budget) {
        return kind == Kind.GENERAL
                ? budget.bytes()
                : Math.max(MIN_GOVERNANCE_BYTES, budget.bytes() / GOVERNANCE_DIVISOR);
    }

    @Override
    public int compareTo(Payer other) {
        return ORDER.compare(this, other);
    }
}
