package io.quorate.protocol.types;

import java.time.Duration;

/**
 * How much each member may make the nodes store: see ledger.md, Storage budget. A member's balance refills evenly, by
 * {@code bytes} in each {@code period} of block time, and never exceeds {@code bytes}.
 */
public record StorageBudget(long bytes, Duration period) {
    public static final long MIN_BYTES = 1_024;

    /** A budget of this many bytes is out of reach, so the chain keeps no balances under it. */
    public static final long MAX_BYTES = 1_000_000_000_000_000L;

    public static final Duration MIN_PERIOD = Duration.ofSeconds(1);
    public static final Duration MAX_PERIOD = Duration.ofHours(24);

    /** 4 GiB a day, with one day saved up. That carries a million small entries of a log, each in a block of its own. */
    public static final StorageBudget DEFAULT = new StorageBudget(4L << 30, Duration.ofHours(24));

    public static final StorageBudget UNLIMITED = new StorageBudget(MAX_BYTES, DEFAULT.period());

    /** The budget of a new chain, which its genesis file then states. */
    public static StorageBudget defaultFor(boolean development) {
        return development ? UNLIMITED : DEFAULT;
    }

    public boolean isUnlimited() {
        return bytes == MAX_BYTES;
    }
}
