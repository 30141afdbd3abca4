package io.quorate.cli.bench;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Posts to one node, and fails over to the next if that node is stopping or unreachable. This is safe, because a
 * transaction executes at most once. Confined to the pools' thread.
 */
final class FailoverPool implements HttpPool {
    private static final Set<String> UNAVAILABLE = Set.of(
            FailureKinds.CONNECTION_REFUSED,
            FailureKinds.CONNECTION_LOST,
            FailureKinds.http(502),
            FailureKinds.http(503));

    /** A restarted node responds before it has caught up, so it is skipped for this long. */
    private static final long COOLDOWN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final List<? extends HttpPool> nodes;
    private final LongSupplier nanoClock;
    private final long[] cooldownUntil;

    /** The node that gets the next request. */
    private int next;

    /** @param nodes in the order in which they are tried */
    FailoverPool(List<? extends HttpPool> nodes, LongSupplier nanoClock) {
        this.nodes = nodes;
        this.nanoClock = nanoClock;
        this.cooldownUntil =
                nodes.stream().mapToLong(node -> nanoClock.getAsLong()).toArray();
    }

    @Override
    public boolean free() {
        return nodes.get(next).free();
    }

    /** The first node that is not in cooldown; if all are, the one that failed longest ago. */
    private int first() {
        long now = nanoClock.getAsLong();
        int first = 0;
        for (int node = 1; node < nodes.size() && cooldownUntil[first] - now > 0; node++) {
            first = cooldownUntil[node] - cooldownUntil[first] < 0 ? node : first;
        }
        return first;
    }

    @Override
    public void post(byte[] body, long timeoutNanos, Consumer<Reply> callback) {
        post(next, next, body, timeoutNanos, callback);
        next = first();
    }

    private void post(int first, int node, byte[] body, long timeoutNanos, Consumer<Reply> callback) {
        nodes.get(node).post(body, timeoutNanos, reply -> {
            if (reply instanceof Reply.Lost lost && UNAVAILABLE.contains(lost.kind())) {
                cooldownUntil[node] = nanoClock.getAsLong() + COOLDOWN_NANOS;
                next = first();
                for (int other = (node + 1) % nodes.size(); other != first; other = (other + 1) % nodes.size()) {
                    if (nodes.get(other).free()) {
                        post(first, other, body, timeoutNanos, callback);
                        return;
                    }
                }
            }
            callback.accept(reply);
        });
    }
}
