package io.quorate.chain.members;

import io.quorate.chain.proto.MembersProto.StorageBalance;
import io.quorate.chain.proto.MembersProto.StorageBalances;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.store.TableReader;
import io.quorate.chain.store.TableStore;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.StorageBudget;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;

/**
 * The members' balances of bytes on a state: see ledger.md, Storage budget. The state holds what was left when a
 * balance was last spent from, and the refill since then is computed. As thread-safe as the state.
 */
public record Balances(ReadableState state, StorageBudget budget) {
    /** Whether a balance was used up when it was last spent from. If not, it is positive under every budget. */
    public static boolean wasUsedUp(ReadableState state, Payer payer) {
        return stored(state, payer).filter(balance -> balance.getBytes() <= 0).isPresent();
    }

    private static Optional<StorageBalance> stored(ReadableState state, Payer payer) {
        return new TableReader(state).get(Members.BALANCES, payer.member()).flatMap(both -> switch (payer.kind()) {
            case GENERAL -> both.hasGeneral() ? Optional.of(both.getGeneral()) : Optional.empty();
            case GOVERNANCE -> both.hasGovernance() ? Optional.of(both.getGovernance()) : Optional.empty();
        });
    }

    /** The balance at a time, in bytes. It is negative while an overshoot is being repaid. */
    public long at(Payer payer, BlockTime time) {
        long capacity = payer.capacity(budget);
        Optional<StorageBalance> stored = stored(state, payer);
        if (stored.isEmpty() || budget.isUnlimited()) {
            return capacity;
        }
        return BigInteger.valueOf(Math.max(0, time.millis() - stored.get().getTime()))
                .multiply(BigInteger.valueOf(capacity))
                .divide(BigInteger.valueOf(budget.period().toMillis()))
                .add(BigInteger.valueOf(stored.get().getBytes()))
                .min(BigInteger.valueOf(capacity))
                .longValueExact();
    }

    /** How long after a time the balance is positive again; empty if it is positive at that time. */
    public Optional<Duration> usedUpFor(Payer payer, BlockTime time) {
        if (at(payer, time) > 0) {
            return Optional.empty();
        }
        StorageBalance stored = stored(state, payer).orElseThrow();
        long capacity = payer.capacity(budget);
        // Rounded up. The limits of a block keep an overshoot far below the 2^36 bytes at which this would overflow.
        long millis = ((1 - stored.getBytes()) * budget.period().toMillis() + capacity - 1) / capacity;
        return Optional.of(Duration.ofMillis(millis - (time.millis() - stored.getTime())));
    }

    /** Writes a balance, less what a block of this time has spent from it, to that block's state. */
    public void spend(Overlay block, Payer payer, BlockTime time, long bytes) {
        StorageBalance left = StorageBalance.newBuilder()
                .setBytes(at(payer, time) - bytes)
                .setTime(time.millis())
                .build();
        TableStore tables = new TableStore(block, Members.SCHEMA);
        StorageBalances.Builder both = tables.getOrDefault(Members.BALANCES, payer.member()).toBuilder();
        tables.put(
                Members.BALANCES,
                payer.member(),
                (payer.kind() == Payer.Kind.GENERAL ? both.setGeneral(left) : both.setGovernance(left)).build());
    }
}
