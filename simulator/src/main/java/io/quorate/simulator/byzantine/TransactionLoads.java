package io.quorate.simulator.byzantine;

import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Transaction;
import io.quorate.simulator.plan.Value;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes the transactions that a rule puts into a block or into gossip. */
final class TransactionLoads {
    private static final int BLOCK_TRANSACTIONS = 1_000;
    private static final int COSTLY_TRANSACTIONS = 35;
    private static final int EXPIRED_TRANSACTIONS = 4;
    private static final long EXPIRING_MILLIS = 300;

    /** Too short to start a timer. */
    private static final Duration CROWDING_LIFETIME = Duration.ofMillis(1_400);

    private final AdversaryContext self;
    private final Map<Value, List<Transaction>> reused = new EnumMap<>(Value.class);
    private BlockTime reusedUntil = BlockTime.EPOCH;
    private long writes;

    TransactionLoads(AdversaryContext self) {
        this.self = self;
    }

    /** For a block that cannot become final. Signing is most of the work of a run, so these serve again and again. */
    List<Transaction> forInvalidBlock(Value load) {
        if (self.now().isAfter(reusedUntil)) {
            reused.clear();
            reusedUntil = self.now().plus(AdversaryContext.LIFETIME.dividedBy(2));
        }
        return reused.computeIfAbsent(load, this::forBlock);
    }

    List<Transaction> forBlock(Value load) {
        return make(load, true);
    }

    List<Transaction> forGossip(Value load) {
        return make(load, false);
    }

    private List<Transaction> make(Value load, boolean isBlock) {
        BlockTime expiry = self.expiry();
        int most = isBlock ? BLOCK_TRANSACTIONS : Message.TransactionsMessage.MAX_COUNT;
        int bytes = isBlock ? self.blockLimit() : Message.TransactionsMessage.MAX_BYTES;
        return switch (load) {
            case SHORT -> List.of(self.shortTransaction(expiry));
            case MEDIUM -> List.of(self.transactionOf(Message.CompactProposal.MIN_BODY_BYTES, expiry));
            case LONG -> List.of(self.longTransaction(expiry));
            case MANY -> times(most, () -> self.shortTransaction(expiry));
            case LARGE -> times(AdversaryContext.longTransactionsIn(bytes), () -> self.longTransaction(expiry));
            case COSTLY -> times(isBlock ? COSTLY_TRANSACTIONS : 1, () -> manyWrites(expiry));
            // They pass the checks before the signatures, and call no module.
            case OVERSIZED ->
                times(
                        isBlock ? Parameters.MAX_LIMITS.transactions() : most,
                        () -> self.transaction(expiry, new byte[] {6}));
            case EXPIRING ->
                List.of(self.shortTransaction(
                        self.now().plus(Duration.ofMillis(self.random().below(EXPIRING_MILLIS)))));
            case CROWDING -> times(most, () -> self.shortTransaction(self.now().plus(CROWDING_LIFETIME)));
            case EXPIRED -> times(EXPIRED_TRANSACTIONS, () -> self.shortTransaction(BlockTime.EPOCH));
            case UNSIGNED -> List.of(self.unsignedTransaction(expiry));
            default -> throw new IllegalArgumentException(load + " names no transactions");
        };
    }

    private static List<Transaction> times(int count, Supplier<Transaction> next) {
        return Stream.generate(next).limit(count).toList();
    }

    private Transaction manyWrites(BlockTime expiry) {
        Bytes value = Bytes.ofText(Long.toString(writes++));
        return self.transaction(
                expiry,
                IntStream.range(0, Transaction.MAX_OPERATIONS)
                        .mapToObj(key -> KvCalls.put("node-" + self.self() + "/" + key, value)
                                .encode())
                        .toArray(byte[][]::new));
    }
}
