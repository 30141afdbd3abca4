package io.quorate.network.p2p;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * The connections for which one thread has queued messages without waking their event loops. So each loop is woken
 * once, and each peer gets its messages in one write. Not thread-safe.
 */
final class SendBatch {
    @SuppressWarnings("HashKeys") // event loops are hashed by identity
    private final Map<Executor, Set<PeerConnection>> byLoop = new HashMap<>();

    void add(Executor loop, PeerConnection connection) {
        byLoop.computeIfAbsent(loop, any -> new LinkedHashSet<>()).add(connection);
    }

    /** Lets the event loops write what is queued. Call once. */
    void flush() {
        byLoop.forEach((loop, connections) -> {
            connections.removeIf(connection -> !connection.claimDrain());
            if (!connections.isEmpty()) {
                loop.execute(() -> connections.forEach(SendBatch::drain));
            }
        });
    }

    /** A failure, such as a lack of buffers, must not leave the other connections with a drain that never runs. */
    private static void drain(PeerConnection connection) {
        try {
            connection.drain();
        } catch (RuntimeException | OutOfMemoryError e) {
            connection.fail(e);
        }
    }
}
