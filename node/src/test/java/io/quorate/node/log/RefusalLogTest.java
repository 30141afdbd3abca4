package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.p2p.FailedConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** monitor.md, Logs. */
class RefusalLogTest {
    private static final String BOOTNODE = "/ip4/192.0.2.9/tcp/30333/p2p/12D3bob";

    private long nanos = Long.MAX_VALUE - 1_000;
    private final RefusalLog log = new RefusalLog(() -> nanos);

    private void advance(long seconds) {
        nanos += TimeUnit.SECONDS.toNanos(seconds);
    }

    private static FailedConnection from(String host, int port) {
        return from(host, port, "TLS failed: no TLS");
    }

    private static FailedConnection from(String host, int port, String reason) {
        return new FailedConnection("/ip4/" + host + "/tcp/" + port, true, FailedConnection.Kind.OTHER, reason);
    }

    private static FailedConnection dialled(String reason) {
        return new FailedConnection(BOOTNODE, false, FailedConnection.Kind.OTHER, reason);
    }

    private List<String> summary() {
        List<String> lines = new ArrayList<>();
        log.summarize("see the rest", lines::add);
        return lines;
    }

    @Test
    void connectionsClosedWithoutDataAreNotLogged() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(log.shouldWarn(new FailedConnection(
                            "/ip4/192.0.2.1/tcp/1", true, FailedConnection.Kind.CLOSED_EARLY, "closed")))
                    .isFalse();
        }
        advance(120);
        assertThat(summary()).isEmpty();
    }

    @Test
    void anAddressIsLoggedOnceInFiveMinutesWhateverItsPort() {
        assertThat(log.shouldWarn(from("192.0.2.1", 1))).isTrue();
        assertThat(log.shouldWarn(from("192.0.2.1", 2))).isFalse();
        assertThat(log.shouldWarn(from("192.0.2.2", 1))).as("another address").isTrue();
        advance(299);
        assertThat(log.shouldWarn(from("192.0.2.1", 3))).isFalse();
        advance(1);
        assertThat(log.shouldWarn(from("192.0.2.1", 4))).isTrue();
    }

    @Test
    void atMostThreeReasonsPerAddressAreLogged() {
        int logged = 0;
        for (char way = 'a'; way <= 'z'; way++) {
            logged += log.shouldWarn(from("192.0.2.1", 1, "way " + way)) ? 1 : 0;
        }
        assertThat(logged).isEqualTo(3);
    }

    @Test
    void manyAddressesGetTenLinesAMinuteAndASummary() {
        int logged = 0;
        for (int i = 0; i < 5_000; i++) {
            logged += log.shouldWarn(from("10.0." + i / 250 + "." + i % 250, 1)) ? 1 : 0;
        }
        assertThat(logged).isEqualTo(RefusalLog.MAX_PER_MINUTE);
        assertThat(summary()).as("the minute is not over").isEmpty();

        advance(60);
        assertThat(summary()).satisfiesExactly(line -> assertThat(line).startsWith("4990 more connections"));
        assertThat(summary()).as("the summary is logged once").isEmpty();
        assertThat(log.shouldWarn(from("192.0.2.1", 1))).as("the next minute").isTrue();
    }

    @Test
    void aFailedDialIsLoggedOncePerReasonAndFiveMinutes() {
        assertThat(log.shouldWarn(dialled("these are different chains"))).isTrue();
        assertThat(log.shouldWarn(dialled("expected peer a but found b"))).isTrue();
        assertThat(log.shouldWarn(dialled("these are different chains"))).isFalse();
        advance(300);
        assertThat(log.shouldWarn(dialled("these are different chains"))).isTrue();
        advance(60);
        assertThat(summary()).as("retries are not counted").isEmpty();
    }

    @Test
    void numbersInAReasonAreIgnored() {
        assertThat(log.shouldWarn(dialled("banned for 58 s more"))).isTrue();
        assertThat(log.shouldWarn(dialled("banned for 28 s more"))).isFalse();
    }

    @Test
    void inboundFailuresDoNotSuppressFailedDials() {
        for (int i = 0; i < 5_000; i++) {
            log.shouldWarn(from("10.0." + i / 250 + "." + i % 250, 1));
        }
        assertThat(log.shouldWarn(dialled("these are different chains"))).isTrue();
    }
}
