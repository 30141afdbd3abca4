package io.quorate.apps.approvals.node.notify;

import static io.quorate.apps.approvals.node.notify.SeenSamples.attempt;
import static io.quorate.apps.approvals.node.notify.SeenSamples.minute;
import static io.quorate.apps.approvals.node.notify.SeenSamples.proposal;
import static io.quorate.apps.approvals.node.notify.SeenSamples.reading;
import static io.quorate.apps.approvals.node.notify.SeenSamples.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.node.notify.StateReading.SeenAttempt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** notifications.md, What is announced. */
class AnnouncerTest {
    private Announcer announcer = new Announcer(Map.of());

    private List<String> at(long minute, SeenAttempt... attempts) {
        return announcer.advance(reading(minute, attempts)).stream()
                .map(AnnouncerTest::describe)
                .toList();
    }

    /** Reads the same attempts in every minute from the first to the last. */
    private List<String> during(long first, long last, SeenAttempt... attempts) {
        List<String> all = new ArrayList<>();
        for (long minute = first; minute <= last; minute++) {
            all.addAll(at(minute, attempts));
        }
        return all;
    }

    private static String describe(Notification notification) {
        if (notification instanceof Notification.OfAttempt news) {
            return news.occasion() + " " + news.attempt().summary().name() + " "
                    + news.previous().map(status -> status + ">").orElse("")
                    + news.attempt().summary().status();
        }
        return "THROTTLED " + notification.origin();
    }

    @Test
    void aRequestIsAnnouncedOnceAndOnceMoreInTheLastQuarterOfItsTime() {
        assertThat(during(0, 74, waiting("v1", 0))).containsExactly("WAITING v1 WAITING");
        assertThat(at(75, waiting("v1", 0))).containsExactly("DEADLINE v1 WAITING");
        assertThat(during(76, 99, waiting("v1", 0))).isEmpty();
        assertThat(during(100, 102, attempt("ci", "v1", 0, "LAPSED"))).containsExactly("STATUS v1 WAITING>LAPSED");
    }

    @Test
    void aRequestThatIsFirstAnnouncedNearItsDeadlineGetsNoReminder() {
        assertThat(during(80, 99, waiting("v1", 0))).containsExactly("WAITING v1 WAITING");
    }

    @Test
    void aRequestThatWaitsOnlyForOthersIsAnnouncedWhenItsStatusChanges() {
        at(0);
        assertThat(during(1, 90, attempt("ci", "v1", 1, "WAITING"))).isEmpty();
        assertThat(at(91, attempt("ci", "v1", 1, "REJECTED"))).containsExactly("STATUS v1 WAITING>REJECTED");
    }

    @Test
    void anApprovedRequestThatLosesAVoteIsAnnouncedEvenIfReadingsSkippedIt() {
        at(10, attempt("ci", "ours", 0, "APPROVED"), attempt("ci", "theirs", 0, "APPROVED"));
        at(11);
        assertThat(at(12, waiting("ours", 0), attempt("ci", "theirs", 0, "WAITING")))
                .containsExactly("WAITING ours APPROVED>WAITING", "STATUS theirs APPROVED>WAITING");
    }

    @Test
    void aRequestThatWasDecidedBetweenTwoReadingsIsAnnouncedButAnOldOneIsNot() {
        at(10);
        assertThat(during(11, 12, attempt("ci", "old", 9, "APPROVED"), attempt("ci", "new", 11, "APPROVED")))
                .containsExactly("STATUS new APPROVED");
    }

    @Test
    void aNodeThatStartsOrCatchesUpAnnouncesOnlyWhatWaits() {
        assertThat(at(1, attempt("ci", "v0", 0, "APPROVED"), waiting("v1", 0))).containsExactly("WAITING v1 WAITING");
        assertThat(at(
                        30,
                        attempt("ci", "v0", 0, "EXPIRED"),
                        attempt("ci", "v1", 0, "APPROVED"),
                        attempt("ci", "v2", 10, "REJECTED"),
                        waiting("v3", 20)))
                .containsExactly("WAITING v3 WAITING");
    }

    @Test
    void aRestartRepeatsNeitherAnAnnouncementNorAReminder() {
        at(80, waiting("reminded", 0), waiting("announced", 79));
        announcer = new Announcer(announcer.announced());
        assertThat(at(81, waiting("reminded", 0), waiting("announced", 79), waiting("new", 81)))
                .containsExactly("WAITING new WAITING");
    }

    @Test
    void onlyWaitingAttemptsThatStillExistAreAskedFor() {
        at(0, waiting("pruned", 0), waiting("v1", 0));
        at(1, waiting("v1", 0), attempt("ci", "v2", 0, "APPROVED"));
        assertThat(announcer.wanted()).extracting(AttemptKey::name).containsExactly("v1");
        assertThat(announcer.announced()).hasSize(1);
    }

    @Test
    void aProposalIsAnnouncedEachTimeItBeginsToWait() {
        StateReading open = new StateReading(minute(0), List.of(), List.of(proposal("ab")));
        assertThat(announcer.advance(open)).containsExactly(new Notification.OfProposal(proposal("ab")));
        assertThat(announcer.advance(open)).isEmpty();
        assertThat(at(0)).isEmpty();
        assertThat(announcer.advance(open)).hasSize(1);
    }

    @Test
    void aFloodIsHeldBackWithOneNoticeAndDelaysNoOtherSigner() {
        int limit = Announcer.MESSAGES_PER_WINDOW;
        List<SeenAttempt> all = new ArrayList<>();
        IntStream.range(0, limit + 2).forEach(index -> all.add(waiting("v" + index, 0)));
        all.add(attempt("bot", "honest", 0, "WAITING", "ann"));
        SeenAttempt[] flood = all.toArray(SeenAttempt[]::new);

        assertThat(at(0, flood))
                .hasSize(limit + 2)
                .endsWith("THROTTLED ci under policy acme/releases", "WAITING honest WAITING");
        assertThat(during(1, 59, flood)).isEmpty();
        assertThat(at(60, flood)).containsExactly("WAITING v30 WAITING", "WAITING v31 WAITING");
    }

    @Test
    void aFloodMakesTheNodeForgetOnlyThatSignersAttemptsWhichAreNotAnnouncedAgain() {
        at(0, attempt("bot", "honest", 0, "APPROVED"));
        at(1, attempt("ci", "first", 1, "APPROVED"));
        at(
                2,
                IntStream.range(0, Announcer.MAX_REMEMBERED)
                        .mapToObj(index -> attempt("ci", "v" + index, 2, "CANCELLED"))
                        .toArray(SeenAttempt[]::new));
        during(3, 62);
        assertThat(at(63, attempt("ci", "first", 1, "LAPSED"), attempt("bot", "honest", 0, "LAPSED")))
                .containsExactly("STATUS honest APPROVED>LAPSED");
    }

    @Test
    void aVoterWhoKeepsChangingHerVoteDelaysNoNewRequestOfTheSameSigner() {
        at(0, waiting("v1", 0));
        List<String> messages = new ArrayList<>();
        for (int change = 0; change < 3 * Announcer.MESSAGES_PER_WINDOW; change++) {
            messages.addAll(at(1, attempt("ci", "v1", 0, "APPROVED")));
            messages.addAll(at(1, waiting("v1", 0)));
            messages.addAll(at(1, waiting("v1", 0)));
        }
        assertThat(at(2, waiting("v1", 0), waiting("v2", 2))).containsExactly("WAITING v2 WAITING");
        assertThat(messages)
                .hasSize(Announcer.MESSAGES_PER_WINDOW + 1)
                .endsWith("THROTTLED activity on the requests of ci under policy acme/releases");
    }
}
