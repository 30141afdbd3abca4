package io.quorate.system.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.version.BuildInfo;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests the options for a node's log. */
class LogsTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void theFirstLineIsWrittenBeforeTheChainAndTheKeysAreRead() throws Exception {
        List<String> words =
                List.of("--chain", directory.resolve("missing.json").toString(), "--tmp");
        try (NodeProcess node = NodeProcess.start(directory, "node", words)) {
            assertThat(node.awaitEnd()).isNotZero();

            assertThat(node.err()).contains("missing.json");
            assertThat(node.out()).hasLineCount(1).contains(" quorate " + BuildInfo.CURRENT + " on Java ");
        }
    }

    @Test
    void jsonLogLinesHaveTimeLevelAndMessageAndOneTargetCanHaveItsOwnLevel() throws Exception {
        String[] options = {"--log-format", "json", "--log", "info", "--log", "views=debug"};
        try (MemberProcess node = new MemberProcess(
                InProcessCluster.in(directory)
                        .shortIntervals()
                        .validators("alice")
                        .prepare(),
                "alice")) {
            node.start(options);
            node.client().awaitHeight(3);
            node.process().requestStop();
            assertThat(node.process().awaitEnd()).as(node.process().toString()).isZero();

            List<String> messages = new ArrayList<>();
            Set<String> detailed = new TreeSet<>();
            for (String line : node.process().out().lines().toList()) {
                JsonNode event = Rpc.JSON.readTree(line);
                String level = event.path("level").asString();
                assertThat(event.path("timestamp").asLong()).as(line).isPositive();
                assertThat(level).as(line).isIn("DEBUG", "INFO", "WARN");
                assertThat(event.path("loggerName").asString()).as(line).isNotEmpty();
                messages.add(event.path("formattedMessage").asString());
                if (level.equals("DEBUG")) {
                    detailed.add(event.path("loggerName").asString());
                }
            }
            assertThat(messages).anyMatch(message -> message.contains("on chain cluster"));
            assertThat(messages).anyMatch(message -> message.startsWith("quorate " + BuildInfo.CURRENT + " on Java "));
            assertThat(detailed).containsExactly("quorate.views");
        }
    }
}
