package io.quorate.apps.approvals.node.notify;

import io.quorate.apps.approvals.node.notify.StateReading.SeenAttempt;
import io.quorate.apps.approvals.node.notify.StateReading.SeenProposal;
import io.quorate.protocol.types.BlockTime;
import java.util.Optional;

/** Something to tell the receivers, in no particular format. */
sealed interface Notification {
    /** The signer or member who has caused it. */
    String origin();

    enum Occasion {
        WAITING,
        DEADLINE,
        STATUS
    }

    /**
     * News of a request or amendment.
     *
     * @param previous its status before, if that has changed and the node has seen it
     */
    record OfAttempt(Occasion occasion, SeenAttempt attempt, Optional<String> previous) implements Notification {
        @Override
        public String origin() {
            return attempt.origin();
        }
    }

    record OfProposal(SeenProposal proposal) implements Notification {
        @Override
        public String origin() {
            return proposal.origin();
        }
    }

    /** Says that no further messages of an origin follow until a time. */
    record Throttled(String origin, BlockTime until) implements Notification {}
}
