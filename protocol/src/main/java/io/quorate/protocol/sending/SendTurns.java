package io.quorate.protocol.sending;

import io.quorate.protocol.limits.FairQueue;
import io.quorate.protocol.limits.ResourceScope;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lets only two connections of one account have unsent bytes at a time (network.md, Sending). TCP divides a full link among
 * the connections that compete for it, so a member would otherwise get more of it by opening more of them.
 *
 * <p>A turn is for one frame, and lasts until the socket can take the next. Of the waiting connections, the one whose turns
 * have been shortest is next. Not thread-safe.
 */
final class SendTurns {
    static final int AT_ONCE = 2;

    /** A turn ends after this time, so that a peer which does not read delays the others of its account only once. */
    static final long MAX_TURN_NANOS = 500_000_000;

    private record Turn(ResourceScope scope, long since, boolean isUsed) {}

    /** The oldest turn is first. */
    @SuppressWarnings("HashKeys") // hashed by identity
    private final Map<SendScheduler.Socket, Turn> turns = new LinkedHashMap<>();

    @SuppressWarnings("HashKeys") // hashed by identity
    private final Set<SendScheduler.Socket> waiting = new LinkedHashSet<>();

    private final FairQueue<SendScheduler.Socket> order = new FairQueue<>();

    /**
     * Asks for a turn, and ends the socket's previous one. Returns 0 if it may write a frame now. Otherwise it is woken when its
     * turn comes, and asks again after the returned nanoseconds at the latest.
     */
    long begin(SendScheduler.Socket socket, long now) {
        Turn last = turns.get(socket);
        if (last != null && last.isUsed()) {
            finish(socket, now);
        }
        if (!turns.containsKey(socket) && (!waiting.isEmpty() || turns.size() == AT_ONCE)) {
            if (waiting.add(socket)) {
                order.add(socket.scope(), 0, socket);
            }
            grant(now, socket);
            if (!turns.containsKey(socket)) {
                return turns.values().iterator().next().since() + MAX_TURN_NANOS - now;
            }
        }
        turns.remove(socket);
        turns.put(socket, new Turn(socket.scope(), now, true));
        return 0;
    }

    /** Ends the turn of a socket that can take more bytes and has none to take. */
    void end(SendScheduler.Socket socket, long now) {
        if (turns.containsKey(socket)) {
            finish(socket, now);
            grant(now, socket);
        }
    }

    /** Forgets a closed socket. A turn that it has used runs out, because the kernel may still be sending its bytes. */
    void closed(SendScheduler.Socket socket, long now) {
        if (waiting.remove(socket)) {
            order.removeIf(socket::equals);
        } else if (turns.containsKey(socket) && !turns.get(socket).isUsed()) {
            end(socket, now);
        }
    }

    private void finish(SendScheduler.Socket socket, long now) {
        Turn ended = turns.remove(socket);
        if (ended != null && !waiting.isEmpty()) {
            order.charge(ended.scope(), Math.min(now - ended.since(), MAX_TURN_NANOS));
        }
    }

    private void grant(long now, SendScheduler.Socket asking) {
        while (!waiting.isEmpty() && (turns.size() < AT_ONCE || endOverdueTurn(now))) {
            SendScheduler.Socket next = order.poll(any -> true).orElseThrow();
            waiting.remove(next);
            turns.put(next, new Turn(next.scope(), now, false));
            if (!next.equals(asking)) {
                next.wake();
            }
        }
    }

    private boolean endOverdueTurn(long now) {
        Optional<SendScheduler.Socket> overdue = turns.entrySet().stream()
                .filter(turn -> now - turn.getValue().since() >= MAX_TURN_NANOS)
                .map(Map.Entry::getKey)
                .findFirst();
        overdue.ifPresent(socket -> finish(socket, now));
        return overdue.isPresent();
    }
}
