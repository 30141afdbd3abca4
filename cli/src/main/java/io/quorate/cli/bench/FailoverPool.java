package io.quorate.cli.bench;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Posts to one node, and to the next ones if that node is stopping or away. This is safe, because a transaction
 * executes at most once.
 *
 * @param nodes in the order in which they are tried
 */
record FailoverPool(List<? extends HttpPool> nodes) implements HttpPool {
    private static final Set<String> AWAY =
            Set.of(FailureKinds.CONNECTION_REFUSED, FailureKinds.CONNECTION_LOST, FailureKinds.http(503));

    @Override
    public boolean free() {
        return nodes.get(0).free();
    }

    @Override
    public void post(byte[] body, long limitNanos, Consumer<Reply> answer) {
        post(0, body, limitNanos, answer);
    }

    private void post(int node, byte[] body, long limitNanos, Consumer<Reply> answer) {
        nodes.get(node).post(body, limitNanos, reply -> {
            if (reply instanceof Reply.Lost lost && AWAY.contains(lost.kind())) {
                for (int next = node + 1; next < nodes.size(); next++) {
                    if (nodes.get(next).free()) {
                        post(next, body, limitNanos, answer);
                        return;
                    }
                }
            }
            answer.accept(reply);
        });
    }
}
