package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.LogCapture;
import io.quorate.node.health.DiskHealth.Problem;
import io.quorate.node.log.DiskLog;
import io.quorate.storage.blocks.PendingWrite;
import io.quorate.storage.rocks.DatabaseDamage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** storage.md, A stalled disk. */
class DiskMonitorTest {
    private final PendingWrite pending = new PendingWrite();
    private List<DatabaseDamage> damage = List.of();
    private final DiskMonitor monitor = new DiskMonitor(pending::current, () -> damage);
    private final DiskLog diskLog = new DiskLog();

    private void sample(int times) {
        for (int i = 0; i < times; i++) {
            diskLog.report(monitor.sample());
        }
    }

    private List<String> problems() {
        return monitor.health().problems().stream().map(Problem::text).toList();
    }

    @Test
    void aStallIsReportedWhileItLastsAndForTenMinutesAfterwards() {
        pending.run("the database", () -> sample(31));
        assertThat(problems())
                .containsExactly("the disk is stalled: a write to the database has not returned for 30 s");

        sample(600);
        assertThat(monitor.health().currentStall()).isEmpty();
        assertThat(problems())
                .containsExactly("the disk was stalled until 599 s ago: a write to the database took 30 s");

        sample(1);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aDiskThatIsAlwaysBusyIsNotStalled() {
        for (int i = 0; i < 10; i++) {
            pending.run("the database", () -> sample(5));
        }
        assertThat(problems()).isEmpty();
    }

    @Test
    void onlyProvenCorruptionIsAReasonToReplaceTheDatabase() {
        damage = List.of(new DatabaseDamage("000007.sst", "Too many open files", false));
        assertThat(monitor.health().damageProblem().orElseThrow().remedy()).doesNotContain("move", "replace");

        damage = List.of(new DatabaseDamage("000007.sst", "block checksum mismatch", true));
        assertThat(monitor.health().damageProblem().orElseThrow().remedy()).contains(DatabaseDamage.REPLACE);
    }

    @Test
    void theStartAndTheEndOfAStallAreLoggedOnce() {
        try (LogCapture log = new LogCapture("quorate.storage")) {
            pending.run("the test file", () -> sample(31));
            sample(3);

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("the test file"))
                    .satisfiesExactly(
                            start -> assertThat(start).contains("for 5 s", "iostat"),
                            end -> assertThat(end).endsWith("took 30 s"));
        }
    }
}
