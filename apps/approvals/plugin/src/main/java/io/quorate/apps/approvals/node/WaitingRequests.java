package io.quorate.apps.approvals.node;

import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * The requests and amendments of the pinned policies that wait for a person of this node's member (approvers.md, Requests
 * that wait).
 *
 * @param unknownPins the pinned policies that the chain does not have
 * @param complete false if a signer has so many attempts that only some were examined
 * @param now the time of the newest final block
 */
record WaitingRequests(List<Request> requests, List<String> unknownPins, boolean complete, BlockTime now) {

    /**
     * An attempt that waits.
     *
     * @param people those of this node's member whom it waits for
     */
    record Request(AttemptSummary attempt, List<String> people) {
        Request {
            people = List.copyOf(people);
        }
    }

    WaitingRequests {
        requests = List.copyOf(requests);
        unknownPins = List.copyOf(unknownPins);
    }

    /** For how long the oldest request has been open; zero if none waits. */
    Duration longestWait() {
        return requests.stream()
                .map(request -> Duration.ofMillis(Math.max(
                        0, now.millis() - request.attempt().openedMillis().millis())))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }
}
