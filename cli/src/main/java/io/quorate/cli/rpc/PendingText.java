package io.quorate.cli.rpc;

import io.quorate.api.governance.ProposalText;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.protocol.types.Epoch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Presents the changes that, as a node says, wait for the end of an epoch. */
public final class PendingText {
    private static final Duration SHOW_SECONDS_BELOW = Duration.ofMinutes(2);

    private PendingText() {}

    /** One line for each change, which says when it takes effect. */
    public static List<String> lines(Validators set, Instant now) {
        return set.pending().stream()
                .map(change -> "from "
                        + change.epoch().map(epoch -> epoch(epoch, set, now)).orElse("a later epoch") + ": "
                        + change.text())
                .toList();
    }

    private static String epoch(Epoch epoch, Validators set, Instant now) {
        return epoch.equals(set.epoch().next()) ? nextEpoch(set, now) : "epoch " + epoch;
    }

    /** The next epoch and its beginning, such as {@code epoch 5, at 2027-01-02T15:00:00Z (in about 43 min)}. */
    public static String nextEpoch(Validators set, Instant now) {
        Duration left =
                Duration.between(now, Instant.ofEpochMilli(set.endMillis().millis()));
        String distance = left.compareTo(SHOW_SECONDS_BELOW) < 0
                ? left.toSeconds() + " s"
                : (left.toSeconds() + 30) / 60 + " min";
        return "epoch " + set.epoch().next() + ", at "
                + ProposalText.time(set.endMillis().millis())
                + (left.isNegative() ? " (due now)" : " (in about " + distance + ")");
    }
}
