package io.quorate.protocol.mempool;

import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Lists the transactions of a mempool in the order in which a block without limits takes them. */
final class FairOrder {
    private FairOrder() {}

    static List<Transaction> of(Mempool mempool, Predicate<Transaction> skip) {
        List<Transaction> taken = new ArrayList<>();
        mempool.offerInTurns(skip.or(taken::add));
        return taken;
    }
}
