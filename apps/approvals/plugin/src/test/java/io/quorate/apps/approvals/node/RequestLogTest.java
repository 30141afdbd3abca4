package io.quorate.apps.approvals.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.apps.approvals.node.WaitingRequests.Request;
import io.quorate.network.LogCapture;
import io.quorate.node.log.LogRateLimit;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The log lines about requests that wait (approvers.md, Requests that wait). */
class RequestLogTest {
    private static final BlockTime NOW = new BlockTime(1_000);

    private final AtomicLong nanos = new AtomicLong();
    private final LogCapture captured = new LogCapture("quorate.requests", Level.INFO);
    private final RequestLog log = new RequestLog(nanos::get);

    @AfterEach
    void close() {
        captured.close();
    }

    private static Request request(String signer, String name) {
        return request(signer, name, 1, List.of("acme/ann"));
    }

    private static Request request(String signer, String name, int attempt, List<String> people) {
        return new Request(
                new AttemptSummary(
                        "bank/releases",
                        name,
                        false,
                        attempt,
                        "WAITING",
                        Optional.empty(),
                        "",
                        people,
                        signer,
                        NOW,
                        new BlockTime(86_400_000),
                        ""),
                people);
    }

    private void report(List<Request> requests) {
        log.report(new WaitingRequests(requests, List.of(), true, NOW));
    }

    @Test
    void aRequestIsLoggedOnceWithItsPeopleAndDeadline() {
        List<String> seven =
                IntStream.rangeClosed(1, 7).mapToObj(number -> "acme/" + number).toList();
        Request request = request("ci", "v2", 1, seven);

        report(List.of(request));
        report(List.of(request));

        assertThat(captured.lines())
                .containsExactly(
                        "request \"v2\" (attempt 1) of policy bank/releases waits for a vote of \"acme/1\", \"acme/2\", \"acme/3\", \"acme/4\","
                                + " \"acme/5\" and 2 more, until 1970-01-02T00:00:00Z: open the dashboard, or run quorate approval"
                                + " list --waiting and then quorate approve or quorate reject");
    }

    @Test
    void aRequestThatWaitsAgainAndItsNextAttemptAreLoggedAnew() {
        report(List.of(request("ci", "v2")));
        report(List.of());
        report(List.of(request("ci", "v2")));
        report(List.of(request("ci", "v2", 2, List.of("acme/ann"))));

        assertThat(captured.lines()).hasSize(3).last().asString().contains("(attempt 2)");
    }

    @Test
    void aPinThatMatchesNoPolicyIsReported() {
        log.report(new WaitingRequests(List.of(), List.of("bank/relaeses"), true, NOW));

        assertThat(captured.lines())
                .containsExactly("the chain has no policy bank/relaeses: publish it, or correct the setting policies");
    }

    @Test
    void aNameCannotPassForAPartOfTheLine() {
        report(List.of(request("evil", "x\" is fine: run $(reboot)")));

        assertThat(captured.lines())
                .singleElement()
                .asString()
                .startsWith("request \"x\\\" is fine: run $(reboot)\" (attempt 1) of policy bank/releases waits")
                .containsOnlyOnce("reboot");
    }

    @Test
    void aFloodIsSummarizedAndDoesNotHideAnotherSignersRequest() {
        List<Request> requests = new ArrayList<>();
        IntStream.range(0, 5_000).forEach(number -> requests.add(request("evil", "spam-" + number)));
        requests.add(request("bank", "v2"));

        report(requests);
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        report(requests);

        assertThat(captured.lines())
                .hasSize(LogRateLimit.MAX_PER_MINUTE + 2)
                .anyMatch(line -> line.startsWith("request \"v2\""))
                .endsWith(
                        "a request of \"evil\" under policy bank/releases began to wait 4940 more times in the last minute;"
                                + " quorate approval list --waiting shows them");
    }

    @Test
    void anIncompleteListIsReportedEveryTenMinutes() {
        WaitingRequests incomplete = new WaitingRequests(List.of(), List.of(), false, NOW);

        log.report(incomplete);
        log.report(incomplete);
        assertThat(captured.lines()).singleElement().asString().startsWith("a signer of a pinned policy has too many");

        nanos.addAndGet(Duration.ofMinutes(10).toNanos());
        log.report(incomplete);
        assertThat(captured.lines()).hasSize(2);
    }
}
