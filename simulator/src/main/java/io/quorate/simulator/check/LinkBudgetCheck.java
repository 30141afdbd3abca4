package io.quorate.simulator.check;

import io.quorate.protocol.gossip.Forwarder;
import io.quorate.protocol.types.Message;
import java.util.Map;
import java.util.TreeMap;

/** Checks that what one node forwards to each peer stays within the budget of their link (network.md, Link budgets). */
public final class LinkBudgetCheck {
    private static final long BYTES_PER_MILLI = 8 * 1024;
    private static final long BURST_BYTES = 2 << 20;

    /** What all links to one validator can save up together, however often it changes its node key. */
    private static final long SHARED_BURST_BYTES = 4 << 20;

    private final int node;
    private final Map<Integer, Debt> debts = new TreeMap<>();

    /** What the link has carried beyond its refill, as of a time in microseconds. */
    private record Debt(long bytes, long at) {}

    public LinkBudgetCheck(int node) {
        this.node = node;
    }

    /**
     * The node sends a message to a peer.
     *
     * @param changesKeys whether that peer reconnects under new node keys
     * @param now the time in microseconds
     */
    public void sent(int to, boolean changesKeys, Message message, long now) {
        boolean forOthers = message instanceof Message.EvidenceMessage
                || (message instanceof Message.TransactionsMessage batch
                        && !batch.transactions().isEmpty());
        if (!forOthers) {
            return;
        }
        Debt last = debts.getOrDefault(to, new Debt(0, now));
        // The refill is rounded up.
        long before = Math.max(0, last.bytes() - ((now - last.at()) * BYTES_PER_MILLI + 999) / 1_000);
        if (before > (changesKeys ? SHARED_BURST_BYTES : BURST_BYTES)) {
            throw new Violation(
                    Invariant.LINK_BUDGET,
                    "node " + node + " forwards to node " + to + " although it is " + before + " bytes over the rate");
        }
        debts.put(to, new Debt(before + Forwarder.cost(message), now));
    }

    /** The connection may follow a restart, which gives a new budget. */
    public void connected(int to) {
        debts.remove(to);
    }
}
