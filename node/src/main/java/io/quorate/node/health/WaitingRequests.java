package io.quorate.node.health;

import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The open signed decisions that lack a vote of an instance of this node's member (monitor.md, Requests that wait).
 *
 * @param complete false if so many votes are missing that only a part of the requests was read
 * @param now the time of the newest final block
 */
public record WaitingRequests(List<Request> requests, boolean complete, BlockTime now) {
    /**
     * A request that waits.
     *
     * @param topic chosen by the opener, and so untrusted
     * @param opener the member that opened it
     * @param instances those of this node's member that have not voted
     */
    public record Request(
            String topic, String opener, BlockTime opened, Optional<BlockTime> deadline, List<String> instances) {
        public Request {
            instances = List.copyOf(instances);
        }
    }

    public WaitingRequests {
        requests = List.copyOf(requests);
    }

    /** For how long the oldest request has waited; zero if none waits. */
    public Duration longestWait() {
        return requests.stream()
                .map(request -> Duration.ofMillis(
                        Math.max(0, now.millis() - request.opened().millis())))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }
}
