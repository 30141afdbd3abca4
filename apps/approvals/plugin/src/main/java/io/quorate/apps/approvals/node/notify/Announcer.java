package io.quorate.apps.approvals.node.notify;

import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.apps.approvals.node.notify.Notification.Occasion;
import io.quorate.apps.approvals.node.notify.StateReading.SeenAttempt;
import io.quorate.apps.approvals.node.notify.StateReading.SeenProposal;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides what to announce, by comparing each reading with the earlier ones (notifications.md, What is announced). Its
 * only clock is the time of the readings. Not thread-safe.
 */
final class Announcer {
    static final int MESSAGES_PER_WINDOW = 30;
    static final Duration WINDOW = Duration.ofHours(1);

    /** The attempts that do not wait, and whose status is remembered. The chain limits those that wait. */
    static final int MAX_REMEMBERED = 10_000;

    /** After a longer time between two readings the node has been catching up, and what has changed is history. */
    static final Duration MAX_GAP = Duration.ofMinutes(5);

    private static final Duration LONGEST_NOTICE = Duration.ofDays(1);
    private static final int NOTICE_DIVISOR = 4;
    private static final String WAITING = "WAITING";

    /** How much has been said about something that waits for this member. */
    enum Stage {
        ANNOUNCED,
        REMINDED
    }

    /** An attempt of an earlier reading. It has {@code changed} if two readings have differed in its status. */
    private record Known(AttemptKey key, String origin, long openedMillis, String status, boolean changed) {
        boolean waits() {
            return status.equals(WAITING);
        }
    }

    private record Window(BlockTime end, int messages) {}

    private final Map<AttemptKey, Known> known = new HashMap<>();
    private final Map<String, Window> windows = new HashMap<>();

    /** For each origin, when the newest attempt was opened that is no longer remembered. */
    private final Map<String, Long> forgotten = new HashMap<>();

    private Map<String, Stage> announced;
    private Optional<BlockTime> lastReading = Optional.empty();

    /** The time of the first reading after the start or after catching up, or that of {@link #skipHistory}. */
    private long baselineMillis;

    /** Continues from the {@link #announced} of an earlier run. */
    Announcer(Map<String, Stage> announced) {
        this.announced = Collections.unmodifiableMap(new HashMap<>(announced));
    }

    /** What waits for this member and has been announced. A restart must keep it, or all would be announced again. */
    Map<String, Stage> announced() {
        return announced;
    }

    /** The attempts that the next reading must have, so that the end of their wait is noticed at once. */
    Set<AttemptKey> wanted() {
        return known.values().stream().filter(Known::waits).map(Known::key).collect(Collectors.toSet());
    }

    /** Keeps the closed attempts of a newly pinned policy, which no reading has had, from being taken for news. */
    void skipHistory() {
        lastReading.ifPresent(last -> baselineMillis = last.millis());
    }

    /** Takes the next reading, and returns what is to be announced. */
    List<Notification> advance(StateReading reading) {
        BlockTime now = reading.time();
        if (lastReading
                .filter(last -> now.millis() - last.millis() <= MAX_GAP.toMillis())
                .isEmpty()) {
            known.clear();
            forgotten.clear();
            baselineMillis = now.millis();
        }
        lastReading = Optional.of(now);
        windows.values().removeIf(window -> window.end().millis() <= now.millis());

        Comparison comparison = new Comparison(now);
        reading.attempts().forEach(comparison::compare);
        reading.proposals().forEach(comparison::compare);
        announced = Collections.unmodifiableMap(new HashMap<>(comparison.stages));
        remember(reading.attempts());
        return comparison.notifications;
    }

    private void remember(List<SeenAttempt> attempts) {
        List<Known> read = attempts.stream()
                .map(attempt -> new Known(
                        attempt.key(),
                        attempt.origin(),
                        attempt.summary().openedMillis().millis(),
                        attempt.summary().status(),
                        hasChanged(attempt)))
                .toList();
        // Those that waited and are not in the reading have been pruned.
        known.values().removeIf(Known::waits);
        read.forEach(attempt -> known.put(attempt.key(), attempt));
        if (known.size() > MAX_REMEMBERED) {
            List<Known> oldestFirst = known.values().stream()
                    .filter(attempt -> !attempt.waits())
                    .sorted(Comparator.comparingLong(Known::openedMillis))
                    .toList();
            for (Known attempt : FairEviction.excess(oldestFirst, MAX_REMEMBERED, Known::origin)) {
                known.remove(attempt.key());
                forgotten.merge(attempt.origin(), attempt.openedMillis(), Math::max);
            }
        }
    }

    private boolean hasChanged(SeenAttempt attempt) {
        Known before = known.get(attempt.key());
        return before != null
                && (before.changed()
                        || !before.status().equals(attempt.summary().status()));
    }

    /**
     * Any voter can change a status again and again, so that must not use up the limit for the opener's new requests.
     */
    private String originOf(Notification notification) {
        return notification instanceof Notification.OfAttempt news && hasChanged(news.attempt())
                ? "activity on the requests of " + news.origin()
                : notification.origin();
    }

    /** Compares one reading with the earlier ones. */
    private final class Comparison {
        final List<Notification> notifications = new ArrayList<>();
        final Map<String, Stage> stages = new HashMap<>();
        private final BlockTime now;

        Comparison(BlockTime now) {
            this.now = now;
        }

        void compare(SeenAttempt attempt) {
            String status = attempt.summary().status();
            Optional<String> before =
                    Optional.ofNullable(known.get(attempt.key())).map(Known::status);
            Optional<String> previous = before.filter(other -> !other.equals(status));
            if (!attempt.awaited().isEmpty()) {
                compareWaiting(attempt, previous);
            } else if (previous.isPresent() || (before.isEmpty() && !status.equals(WAITING) && isNew(attempt))) {
                announce(new Notification.OfAttempt(Occasion.STATUS, attempt, previous));
            }
        }

        /** What the limit holds back keeps its stage, and so is announced in a later window if it still waits. */
        private void compareWaiting(SeenAttempt attempt, Optional<String> previous) {
            String key = attempt.key().text();
            Stage stage = announced.get(key);
            Stage due = isNearDeadline(attempt.summary()) ? Stage.REMINDED : Stage.ANNOUNCED;
            Occasion occasion = stage == null ? Occasion.WAITING : Occasion.DEADLINE;
            if (stage != due
                    && stage != Stage.REMINDED
                    && announce(new Notification.OfAttempt(occasion, attempt, previous))) {
                stages.put(key, due);
            } else if (stage != null) {
                stages.put(key, stage);
            }
        }

        void compare(SeenProposal proposal) {
            if (announced.containsKey(proposal.id()) || announce(new Notification.OfProposal(proposal))) {
                stages.put(proposal.id(), Stage.ANNOUNCED);
            }
        }

        private boolean isNew(SeenAttempt attempt) {
            return attempt.summary().openedMillis().millis()
                    > Math.max(baselineMillis, forgotten.getOrDefault(attempt.origin(), 0L));
        }

        private boolean isNearDeadline(AttemptSummary attempt) {
            long deadline = attempt.deadlineMillis().millis();
            long lifetime = deadline - attempt.openedMillis().millis();
            return deadline - now.millis() <= Math.min(LONGEST_NOTICE.toMillis(), lifetime / NOTICE_DIVISOR);
        }

        /** Returns false if the limit of the notification's origin holds it back. */
        private boolean announce(Notification notification) {
            String origin = originOf(notification);
            Window window = windows.getOrDefault(origin, new Window(now.plus(WINDOW), 0));
            if (window.messages() <= MESSAGES_PER_WINDOW) {
                windows.put(origin, new Window(window.end(), window.messages() + 1));
                notifications.add(
                        window.messages() < MESSAGES_PER_WINDOW
                                ? notification
                                : new Notification.Throttled(origin, window.end()));
            }
            return window.messages() < MESSAGES_PER_WINDOW;
        }
    }
}
