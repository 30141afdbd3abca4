package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the scripts in {@code src/test/transcripts} on four replicas, and compares the whole exchange with the text that follows each
 * command. A line that begins with {@code >} is a command of {@link ScriptedCluster}, and one that begins with {@code #} is a comment.
 * After an intended change of the protocol, {@code -Dtranscripts.write=true} rewrites the files, so that the change shows as a diff.
 */
class TranscriptTest {
    @ParameterizedTest
    @ValueSource(strings = {"normal-view", "dead-leader", "withheld-block", "equivocation", "restart"})
    void theReplicasExchangeTheMessagesOfTheTranscript(String name) throws IOException {
        Path file = Path.of("src", "test", "transcripts", name + ".txt");
        ScriptedCluster network = new ScriptedCluster();
        List<String> transcript = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            if (!line.startsWith(" ")) {
                transcript.add(line);
            }
            if (line.startsWith("> ")) {
                transcript.addAll(network.execute(line.substring(2)));
            }
        }
        if (Boolean.getBoolean("transcripts.write")) {
            Files.write(file, transcript);
        }
        assertThat(file).hasContent(String.join("\n", transcript));
    }
}
