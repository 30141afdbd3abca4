package io.quorate.apps.approvals.node.notify;

import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.apps.approvals.node.notify.StateReading.SeenAttempt;
import io.quorate.apps.approvals.node.notify.StateReading.SeenProposal;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Attempts and proposals as a reading has them. Times are minutes after 1970, and attempts are open for 100 of them.
 */
final class SeenSamples {
    private SeenSamples() {}

    static BlockTime minute(long minute) {
        return new BlockTime(Duration.ofMinutes(minute).toMillis());
    }

    static SeenAttempt attempt(String signer, String name, long opened, String status, String... awaited) {
        return new SeenAttempt(
                new AttemptSummary(
                        "acme/releases",
                        name,
                        false,
                        1,
                        status,
                        Optional.empty(),
                        "the reason",
                        List.of("ann", "ben"),
                        signer,
                        minute(opened),
                        minute(opened + 100),
                        "Ship it? \u2713"),
                List.of(awaited));
    }

    /** A request of ci that waits for ann, who belongs to the node's member. */
    static SeenAttempt waiting(String name, long opened) {
        return attempt("ci", name, opened, "WAITING", "ann");
    }

    static SeenProposal proposal(String id) {
        return new SeenProposal(id, "bank", List.of("expel member shop"), List.of("acme", "shop"), minute(100));
    }

    static StateReading reading(long minute, SeenAttempt... attempts) {
        return new StateReading(minute(minute), List.of(attempts), List.of());
    }
}
