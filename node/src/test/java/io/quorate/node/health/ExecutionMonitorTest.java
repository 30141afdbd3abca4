package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.config.Chains;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.ExecutionTimer;
import io.quorate.protocol.port.ExecutionTimer.Task;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ValidatorIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** findings.md, A faulty module. */
class ExecutionMonitorTest {
    private static final Duration VIEW = Duration.ofSeconds(3);

    @TempDir
    private Path directory = Path.of("");

    private final ExecutionMonitor monitor = new ExecutionMonitor(ExecutionTimer.NONE, Optional.empty());

    private static Optional<BlockContext> block() {
        return Optional.of(new BlockContext(
                new Height(7),
                new Epoch(1),
                BlockTime.EPOCH,
                Chains.load("dev").validators(),
                new ValidatorIndex(0),
                false));
    }

    private static Task task(Task.Kind kind, Optional<BlockContext> block, String... modules) {
        return new Task(kind, () -> List.of(modules), block, Optional.empty(), Optional.empty());
    }

    private void sample(int times) {
        IntStream.range(0, times).forEach(i -> monitor.sample(VIEW));
    }

    private static List<String> lines(ExecutionMonitor of) {
        return of.findings().stream()
                .map(one -> one.label() + ": " + one.text())
                .toList();
    }

    private ExecutionMonitor restart() throws IOException {
        return new ExecutionMonitor(ExecutionTimer.NONE, Optional.of(ExecutionMarks.open(directory.resolve("marks"))));
    }

    @Test
    void anExecutionIsReportedOnceItOutlastsAViewAndForTenMinutesAfterItsEnd() {
        try (var _ = monitor.begin(task(Task.Kind.BEGIN_BLOCK, block(), "dice"))) {
            sample(3);
            assertThat(lines(monitor)).isEmpty();
            sample(1);
            assertThat(lines(monitor))
                    .singleElement()
                    .asString()
                    .startsWith("stuck: ")
                    .contains("for 3 s", "beginBlock of module dice, in block 7");
        }
        sample(600);
        assertThat(lines(monitor)).singleElement().asString().startsWith("module: an execution took 3 s");
        sample(2);
        assertThat(lines(monitor)).isEmpty();
    }

    @Test
    void theTasksOfOneExecutionOfABlockAddUpButNotThoseOfSeveral() {
        Optional<BlockContext> slow = block();
        for (int second = 0; second < 12; second++) {
            assertThat(lines(monitor)).isEmpty();
            try (var _ = monitor.begin(task(Task.Kind.BEGIN_BLOCK, second < 8 ? block() : slow, "dice"))) {
                sample(1);
            }
        }
        assertThat(lines(monitor)).singleElement().asString().startsWith("stuck: ");
    }

    @Test
    void stuckQueriesDoNotHideABlockAndAreNotCritical() {
        IntStream.range(0, 100).forEach(i -> monitor.begin(task(Task.Kind.QUERY, Optional.empty(), "kv")));
        monitor.begin(task(Task.Kind.MIGRATION, block(), "dice"));
        sample(4);

        assertThat(lines(monitor))
                .filteredOn(line -> !line.startsWith("module: "))
                .singleElement()
                .asString()
                .contains("the migration of module dice");
    }

    @Test
    void onlyAnErrorOfTheJvmIsAFinding() {
        try (var _ = monitor.begin(task(Task.Kind.BEGIN_BLOCK, block(), "dice"))) {
            monitor.onException("dice", "beginBlock", new IllegalStateException());
            assertThat(lines(monitor)).isEmpty();
            monitor.onException("dice", "beginBlock", new OutOfMemoryError());
        }
        assertThat(lines(monitor)).singleElement().asString().contains("module dice ran out of memory", "in block 7");
    }

    @Test
    void onlyTheNextProcessReportsWhatWasRunningAtTheEnd() throws IOException {
        ExecutionMonitor crashed = restart();
        crashed.begin(task(Task.Kind.BEGIN_BLOCK, block(), "kv")).close();
        crashed.begin(task(Task.Kind.MIGRATION, Optional.empty(), "dice", "x".repeat(1_000)));

        assertThat(lines(restart()))
                .singleElement()
                .asString()
                .contains("ended in the midst of a trial of the migration of the modules dice, xx");
        assertThat(lines(restart())).isEmpty();
    }

    @Test
    void damagedMarksAreIgnored() throws IOException {
        byte[] noise = new byte[1_000];
        Arrays.fill(noise, (byte) 1);
        Files.write(directory.resolve("marks"), noise);

        assertThat(lines(restart())).isEmpty();
    }
}
