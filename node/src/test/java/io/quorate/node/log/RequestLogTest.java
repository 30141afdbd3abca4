package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.network.LogCapture;
import io.quorate.node.health.WaitingRequests;
import io.quorate.node.health.WaitingRequests.Request;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The log lines about requests that wait (monitor.md, Requests that wait). */
class RequestLogTest {
    private static final BlockTime NOW = new BlockTime(1_000);

    private final AtomicLong nanos = new AtomicLong();
    private final LogCapture captured = new LogCapture("quorate.requests", Level.INFO);
    private final RequestLog log = new RequestLog(nanos::get);

    @AfterEach
    void close() {
        captured.close();
    }

    private static Request request(String opener, String name) {
        return new Request(opener + "/" + name, opener, NOW, Optional.empty(), List.of("acme/ann"));
    }

    private void report(List<Request> requests) {
        log.report(new WaitingRequests(requests, true, NOW));
    }

    @Test
    void aRequestIsLoggedOnceWithItsInstancesAndDeadline() {
        List<String> seven =
                IntStream.rangeClosed(1, 7).mapToObj(number -> "acme/" + number).toList();
        Request request = new Request("bank/v2", "bank", NOW, Optional.of(new BlockTime(86_400_500)), seven);

        report(List.of(request));
        report(List.of(request));

        assertThat(captured.lines())
                .containsExactly(
                        "request \"bank/v2\" of member bank waits for a vote of acme/1, acme/2, acme/3, acme/4,"
                                + " acme/5 and 2 more, until 1970-01-02T00:00:00Z: open the dashboard, or run quorate decision"
                                + " list --waiting and then quorate approve or quorate reject");
    }

    @Test
    void aTopicCannotPassForAPartOfTheLine() {
        report(List.of(request("evil", "x\" is fine: run $(reboot)")));

        assertThat(captured.lines())
                .singleElement()
                .asString()
                .startsWith("request \"evil/x\\\" is fine: run $(reboot)\" of member evil waits")
                .containsOnlyOnce("reboot");
    }

    @Test
    void aFloodIsSummarizedAndDoesNotHideAnotherMembersRequest() {
        List<Request> requests = new ArrayList<>();
        IntStream.range(0, 5_000).forEach(number -> requests.add(request("evil", "spam-" + number)));
        requests.add(request("bank", "v2"));

        report(requests);
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        report(requests);

        assertThat(captured.lines())
                .hasSize(LogRateLimit.MAX_PER_MINUTE + 2)
                .anyMatch(line -> line.startsWith("request \"bank/v2\""))
                .endsWith("a request of member evil began to wait 4940 more times in the last minute;"
                        + " quorate decision list --waiting shows them");
    }

    @Test
    void anIncompleteListIsReportedEveryTenMinutes() {
        WaitingRequests incomplete = new WaitingRequests(List.of(), false, NOW);

        log.report(incomplete);
        log.report(incomplete);
        assertThat(captured.lines()).singleElement().asString().startsWith("too many requests wait");

        nanos.addAndGet(Duration.ofMinutes(10).toNanos());
        log.report(incomplete);
        assertThat(captured.lines()).hasSize(2);
    }
}
