package io.quorate.protocol.gossip;

import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeMap;

/**
 * Measures the delay of a vote, including the time that it waits for a processor: a view's finalization follows its
 * notarization by one such delay. The median keeps single slow views from changing the result.
 */
final class MessageDelay {
    private static final int MAX_SAMPLES = 9;

    private final TreeMap<Round, BlockTime> notarized = new TreeMap<>();
    private final Deque<Long> millis = new ArrayDeque<>();

    /** Records that this replica holds a certificate from now on. */
    void onCertificate(Subject subject, BlockTime now) {
        if (subject.kind() == VoteKind.NOTARIZE) {
            notarized.put(subject.round(), now);
            if (notarized.size() > MAX_SAMPLES) {
                notarized.pollFirstEntry();
            }
        } else if (subject.kind() == VoteKind.FINALIZE) {
            BlockTime since = notarized.remove(subject.round());
            if (since != null) {
                millis.addLast(Math.max(0, now.millis() - since.millis()));
                if (millis.size() > MAX_SAMPLES) {
                    millis.removeFirst();
                }
            }
        }
    }

    /** Returns twice the delay, which is at most {@code delta}, and half of it before the first measurement. */
    Duration roundTrip(Duration delta) {
        if (millis.isEmpty()) {
            return delta;
        }
        long median = millis.stream().sorted().toList().get(millis.size() / 2);
        return Duration.ofMillis(2 * Math.min(median, delta.toMillis()));
    }
}
