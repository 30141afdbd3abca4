package io.quorate.cli.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * operations.md, Recording: a validator records, is killed, and records again. Both recordings are replayed.
 * RecordedNodesTest replays the recording of a validator with peers.
 */
@Tag("long")
class FlightRecorderTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void theRecordingOfAKilledValidatorReplaysToTheSameState() throws Exception {
        Path recording = directory.resolve("recording");
        List<String> recorded = List.of("--record", recording.toString());
        try (TestNetwork testNetwork = new TestNetwork(directory, "dev", ALICE)) {
            Member alice = testNetwork.member(ALICE);
            testNetwork.start(alice, recorded);
            testNetwork.awaitAnswer(alice);
            testNetwork.awaitHeight(alice, 3);
            testNetwork.process(alice).kill();
            testNetwork.start(alice, recorded);
            testNetwork.awaitAnswer(alice);
            testNetwork.awaitHeight(alice, 6);
            testNetwork.process(alice).kill();
        }

        CommandResult whole = CommandResult.of("replay", recording.toString());

        assertThat(whole.status()).as(whole.toString()).isZero();
        assertThat(whole.out().lines().toList())
                .hasSize(2)
                .allMatch(line -> line.contains("the same run"))
                .anyMatch(line -> line.contains("00000002"));

        CommandResult partial = CommandResult.of(
                "replay", "--stop-at", "3", recording.resolve("00000001").toString());
        assertThat(partial.status()).as(partial.toString()).isZero();
        assertThat(partial.out())
                .contains("timer tick", "3  ", "the same up to step 3")
                .doesNotContain("4  ");

        try (Stream<Path> segments = Files.list(recording)) {
            assertThat(segments).hasSize(2);
        }
    }
}
