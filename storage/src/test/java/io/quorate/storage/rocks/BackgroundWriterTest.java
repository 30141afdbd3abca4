package io.quorate.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.port.StorageException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** consensus.md, Persist before send: what waits for a block that is written in the background. */
class BackgroundWriterTest {
    private final CompletableFuture<Boolean> diskAnswers = new CompletableFuture<>();
    private final List<String> events = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory = Path.of("");

    private Database database;

    @BeforeEach
    void startASlowWrite() {
        database = Database.open(directory.resolve("db"), directory, RocksLimits.SMALL);
        database.background().start(() -> {
            if (!diskAnswers.join()) {
                throw new StorageException("the disk is full");
            }
            events.add("written");
        });
    }

    @AfterEach
    void close() {
        diskAnswers.complete(true);
        database.close();
    }

    static Stream<Named<Consumer<Database>>> waitingCalls() {
        return Stream.of(
                Named.of("the next write", database -> database.background().start(() -> {})),
                Named.of("a sync", Database::sync),
                Named.of(
                        "a copy",
                        database -> database.checkpoint(database.directory().resolveSibling("copy"))),
                Named.of("closing", Database::close));
    }

    @ParameterizedTest
    @MethodSource("waitingCalls")
    void theseCallsWaitForTheWrite(Consumer<Database> call) throws InterruptedException {
        Thread caller = new Thread(() -> {
            call.accept(database);
            events.add("returned");
        });
        caller.start();
        while (caller.getState() != Thread.State.WAITING && caller.isAlive()) {
            Thread.onSpinWait();
        }
        diskAnswers.complete(true);
        caller.join();

        assertThat(events).containsExactly("written", "returned");
    }

    @Test
    void actionsRunAfterTheWriteAndInOrder() {
        BackgroundWriter writer = database.background();
        writer.afterWrite(() -> events.add("first"));
        writer.afterWrite(() -> events.add("second"));
        assertThat(events).isEmpty();
        assertThat(writer.isIdle()).isFalse();

        diskAnswers.complete(true);
        writer.drain();
        writer.afterWrite(() -> events.add("at once"));

        assertThat(events).containsExactly("written", "first", "second", "at once");
        assertThat(writer.isIdle()).isTrue();
    }

    @Test
    void afterAFailedWriteNothingIsReportedWrittenOrSynced() {
        BackgroundWriter writer = database.background();
        writer.afterWrite(() -> events.add("reported"));
        diskAnswers.complete(false);

        assertThatThrownBy(() -> writer.start(() -> events.add("next")))
                .isInstanceOf(StorageException.class)
                .hasMessage("the disk is full");
        assertThatThrownBy(database::sync).hasMessage("the disk is full");
        writer.afterWrite(() -> events.add("reported later"));
        assertThat(events).isEmpty();
        assertThat(writer.isIdle()).isFalse();
    }
}
