package io.quorate.simulator.cluster;

import io.quorate.protocol.gossip.LinkBudget;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Message;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import java.util.Map;
import java.util.TreeMap;

/** Checks that what one node forwards to each peer stays within the budget of their link (network.md, Link budgets). */
final class LinkBudgetCheck {
    private final int node;
    private final Map<Integer, Debt> debts = new TreeMap<>();

    /** What the link has carried beyond its refill, as of a time of the sender's clock. */
    private record Debt(long bytes, BlockTime at) {}

    LinkBudgetCheck(int node) {
        this.node = node;
    }

    /** @param now the sender's clock */
    void sent(int to, Message message, BlockTime now) {
        boolean forOthers = message instanceof Message.EvidenceMessage
                || (message instanceof Message.TransactionsMessage batch
                        && !batch.transactions().isEmpty());
        if (!forOthers) {
            return;
        }
        Debt last = debts.getOrDefault(to, new Debt(0, now));
        // A clock that jumps back and then runs on refills the budget for the same time twice.
        long elapsed = Math.abs(now.millis() - last.at().millis());
        long before = Math.max(0, last.bytes() - elapsed * LinkBudget.BYTES_PER_MILLI);
        if (before >= LinkBudget.BURST_BYTES) {
            throw new Violation(
                    Invariant.LINK_BUDGET,
                    "node " + node + " forwards to node " + to + " although it is " + before + " bytes over the rate");
        }
        debts.put(to, new Debt(before + LinkBudget.cost(message), now));
    }

    /** A new connection has a new budget. */
    void connected(int to) {
        debts.remove(to);
    }
}
