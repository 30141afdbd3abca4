package io.quorate.apps.abci.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.abci.core.AdapterFinding;
import io.quorate.apps.abci.core.AdapterFinding.Code;
import io.quorate.apps.abci.core.AdapterStatus;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import io.quorate.apps.abci.proto.AdapterProto.EntryOutcome;
import io.quorate.apps.abci.proto.AdapterProto.EntryRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AdapterMonitoringTest {
    private final List<String> lines = new ArrayList<>();
    private long now;
    private final AdapterLogLines log =
            new AdapterLogLines("@shop", (level, line) -> lines.add(level + " " + line), () -> now);

    @Test
    void findingsAreLoggedOnceAsTheyComeAndGo() {
        log.changed(status(Code.DIVERGED));
        log.catchUp(() -> status(Code.DIVERGED));
        log.changed(status());
        log.followed(entry("bob", EntryOutcome.EXECUTED));
        log.committed(AbciBlock.getDefaultInstance());
        log.catchUp(() -> status());

        assertThat(lines)
                .containsExactly(
                        "ERROR diverged: text; " + new AdapterFinding(Code.DIVERGED, "text").remedy("@shop"),
                        "INFO the finding diverged has ended",
                        "INFO ready at height 3");
    }

    @Test
    void aStartIsQuietUnlessItTakesLong() {
        log.changed(status(Code.APPLICATION_LOST));
        assertThat(lines).isEmpty();

        log.catchUp(() -> status(Code.APPLICATION_LOST));
        assertThat(lines).singleElement().asString().startsWith("WARN application_lost: ");
    }

    @Test
    void aSkipIsAdvisedOnlyForTheEntryAtWhichTheApplicationWasLost() {
        log.catchUp(() -> status(Code.APPLICATION_LOST));
        log.changed(new AdapterStatus(
                CopyState.getDefaultInstance(),
                0,
                0,
                0,
                List.of(new AdapterFinding(Code.APPLICATION_LOST, "at 7", Optional.of(7L)))));

        assertThat(lines.get(0)).doesNotContain("skip");
        assertThat(lines.get(1)).endsWith("quorate log share @shop --skip 7");
    }

    @Test
    void aNewTextOfALastingFindingIsLogged() {
        for (String text : List.of("bob", "bob", "bob and dave")) {
            log.changed(new AdapterStatus(
                    CopyState.getDefaultInstance(), 0, 0, 0, List.of(new AdapterFinding(Code.MEMBER_DIVERGED, text))));
        }

        assertThat(lines)
                .filteredOn(line -> line.startsWith("WARN"))
                .hasSize(2)
                .last()
                .asString()
                .contains("bob and dave");
    }

    @Test
    void aFindingThatFlapsIsHeldBackAndLoggedLaterIfItLasts() {
        for (int i = 0; i < 100; i++) {
            log.changed(status());
            log.changed(status(Code.LAG));
        }
        assertThat(lines).hasSize(16);

        now += Duration.ofMinutes(1).toNanos();
        log.catchUp(() -> status(Code.LAG));
        assertThat(lines).hasSize(17).last().asString().startsWith("WARN lag: ");
    }

    @Test
    void aHostileMemberNeitherFillsTheLogNorHidesAnother() {
        for (int i = 0; i < 100; i++) {
            log.followed(entry("eve", EntryOutcome.MALFORMED));
        }
        log.followed(entry("bob", EntryOutcome.MALFORMED));
        now += Duration.ofMinutes(1).toNanos();
        log.catchUp(() -> status());

        assertThat(lines)
                .hasSize(8)
                .contains("WARN entry 4 of bob was malformed, and makes no block")
                .anyMatch(line -> line.contains("entries of eve were malformed 95 more times"));
    }

    @Test
    void theMetricsShowTheStatusAndCountEvents() {
        AdapterMetrics metrics = new AdapterMetrics(() -> status(Code.LAG));
        AbciBlock.Builder block = AbciBlock.newBuilder();
        List.of(0, 0, 7)
                .forEach(code -> block.getResultsBuilder().addTxResultsBuilder().setCode(code));
        metrics.committed(block.build());
        metrics.followed(entry("bob", EntryOutcome.REJECTED));
        metrics.dropped(8, "a reason");

        assertThat(metrics.scrape().lines().filter(line -> !line.startsWith("#") && !line.endsWith(" 0.0")))
                .containsExactlyInAnyOrder(
                        "abci_height 3.0",
                        "abci_index 4.0",
                        "abci_lag_entries 5.0",
                        "abci_agreed_index 2.0",
                        "abci_pool_transactions 6.0",
                        "abci_finding{code=\"lag\"} 1.0",
                        "abci_entries_total{outcome=\"rejected\"} 1.0",
                        "abci_transactions_total{result=\"ok\"} 2.0",
                        "abci_transactions_total{result=\"failed\"} 1.0",
                        "abci_dropped_transactions_total 8.0");
    }

    private static AdapterStatus status(Code... codes) {
        return new AdapterStatus(
                CopyState.newBuilder().setHeight(3).setIndex(4).build(),
                9,
                2,
                6,
                Stream.of(codes).map(code -> new AdapterFinding(code, "text")).toList());
    }

    private static EntryRecord entry(String member, EntryOutcome outcome) {
        return EntryRecord.newBuilder()
                .setIndex(4)
                .setMember(member)
                .setOutcome(outcome)
                .build();
    }
}
