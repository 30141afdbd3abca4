package io.quorate.cli.bench;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Posts to one node, and to the next ones if that node is stopping or away. This is safe, because a transaction
 * executes at most once. For the thread of the pools.
 */
final class FailoverPool implements HttpPool {
    private static final Set<String> AWAY =
            Set.of(FailureKinds.CONNECTION_REFUSED, FailureKinds.CONNECTION_LOST, FailureKinds.http(503));

    /** A node that was restarted answers before it has caught up. So it gets its requests back only after this time. */
    private static final long REST_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final List<? extends HttpPool> nodes;
    private final LongSupplier nanoClock;
    private final long[] restsUntil;

    /** The node that gets the next request. */
    private int next;

    /** @param nodes in the order in which they are tried */
    FailoverPool(List<? extends HttpPool> nodes, LongSupplier nanoClock) {
        this.nodes = nodes;
        this.nanoClock = nanoClock;
        this.restsUntil =
                nodes.stream().mapToLong(node -> nanoClock.getAsLong()).toArray();
    }

    @Override
    public boolean free() {
        return nodes.get(next).free();
    }

    /** The first node that does not rest; if all do, the one that was away longest ago. */
    private int first() {
        long now = nanoClock.getAsLong();
        int first = 0;
        for (int node = 1; node < nodes.size() && restsUntil[first] - now > 0; node++) {
            first = restsUntil[node] - restsUntil[first] < 0 ? node : first;
        }
        return first;
    }

    @Override
    public void post(byte[] body, long limitNanos, Consumer<Reply> answer) {
        post(next, next, body, limitNanos, answer);
        next = first();
    }

    private void post(int first, int node, byte[] body, long limitNanos, Consumer<Reply> answer) {
        nodes.get(node).post(body, limitNanos, reply -> {
            if (reply instanceof Reply.Lost lost && AWAY.contains(lost.kind())) {
                restsUntil[node] = nanoClock.getAsLong() + REST_NANOS;
                next = first();
                for (int other = (node + 1) % nodes.size(); other != first; other = (other + 1) % nodes.size()) {
                    if (nodes.get(other).free()) {
                        post(first, other, body, limitNanos, answer);
                        return;
                    }
                }
            }
            answer.accept(reply);
        });
    }
}
