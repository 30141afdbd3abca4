package io.quorate.protocol.port;

import io.quorate.protocol.types.PeerId;
import java.util.Optional;

/**
 * Gets every answer of a {@link Heuristic} before the replica acts on it, and may replace it. A node replaces none. The simulator
 * puts hostile stand-ins here, to check that no answer can stop a write (simulation.md, Liveness without heuristics).
 */
public interface HeuristicFilter {
    /** Keeps every answer. */
    HeuristicFilter NONE = new HeuristicFilter() {};

    /** Returns a number from {@code least} to {@code most}, both included. */
    default long choose(Heuristic heuristic, long answer, long least, long most) {
        return answer;
    }

    /** Returns yes or no. */
    default boolean decide(Heuristic heuristic, boolean answer) {
        return choose(heuristic, answer ? 1 : 0, 0, 1) == 1;
    }

    /** Returns the peer that gets a request of the resolver, or nothing if it is not sent. */
    default Optional<PeerId> route(PeerId answer) {
        return Optional.of(answer);
    }
}
