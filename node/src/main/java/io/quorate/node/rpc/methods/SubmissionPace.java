package io.quorate.node.rpc.methods;

import io.quorate.node.memory.BoundedMap;
import io.quorate.node.runtime.core.StrangerPace;
import io.quorate.node.transport.AddressRange;
import io.quorate.node.transport.Origin;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Holds callers from other machines to the rate of {@link StrangerPace}. The price of a transaction becomes a debt of
 * all, and one of its network. A network may use half of the burst, and the networks in debt share the rate equally.
 * Thread-safe.
 */
final class SubmissionPace {
    private static final int MAX_NETWORKS = 1_024;
    private static final long BURST_NANOS = nanosFor(StrangerPace.BURST);

    private final LongSupplier nanos;
    private final Map<AddressRange, Long> paidOffAt = BoundedMap.fifo(MAX_NETWORKS);
    private long allPaidOffAt;
    private Optional<Height> paidBlockAfter = Optional.empty();

    SubmissionPace(LongSupplier nanos) {
        this.nanos = nanos;
        this.allPaidOffAt = nanos.getAsLong();
    }

    /**
     * Whether the caller may submit a transaction now. If so, its price is charged. The first one after each block pays
     * for a block too, since it causes the next.
     *
     * @param head the final height
     */
    synchronized boolean admit(Origin from, long transactionPrice, Height head, ValidatorSet set) {
        if (from.equals(Origin.LOOPBACK)) {
            return true;
        }
        long now = nanos.getAsLong();
        paidOffAt.values().removeIf(when -> when - now <= 0);
        long ownDebt = paidOffAt.getOrDefault(from.network(), now) - now;
        long allDebt = Math.max(0, allPaidOffAt - now);
        if (ownDebt >= BURST_NANOS / 2 || allDebt >= BURST_NANOS) {
            return false;
        }
        long price = transactionPrice + (paidBlockAfter.equals(Optional.of(head)) ? 0 : StrangerPace.blockBytes(set));
        paidBlockAfter = Optional.of(head);
        int networks = paidOffAt.size() + (ownDebt == 0 ? 1 : 0);
        paidOffAt.put(from.network(), now + ownDebt + networks * nanosFor(price));
        allPaidOffAt = now + allDebt + nanosFor(price);
        return true;
    }

    private static long nanosFor(long bytes) {
        return TimeUnit.SECONDS.toNanos(bytes) / StrangerPace.RATE;
    }
}
