package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code quorate --help} of the standard distribution. */
class OverviewTest {
    private final String help = CommandResult.of("--help").out();

    @Test
    void itDescribesTheProgramAsTheReadmeAndTheManualDo() {
        assertThat(List.of(help, SourceTree.read(Path.of("README.md")), SourceTree.read(Path.of("docs/README.md"))))
                .allSatisfy(text -> assertThat(text.replace('\n', ' '))
                        .contains(
                                "Quorate is a peer-to-peer validator node with Byzantine fault tolerance",
                                "organisations that do not trust each other run it to agree on one ordered log."));
    }

    @Test
    void theLogFollowsTheNodeAndApplicationsComeLast() {
        List<List<String>> groups = Stream.of(help.split("\n\n"))
                .filter(group -> group.contains(":\n  ") && !group.startsWith("Examples"))
                .map(group -> group.lines()
                        .skip(1)
                        .map(line -> line.strip().split(" ", 2)[0])
                        .toList())
                .toList();

        assertThat(groups.get(0)).startsWith("node");
        assertThat(groups.get(1)).startsWith("log", "receipt", "verify", "kv");
        assertThat(groups.get(groups.size() - 1))
                .contains("abci", "decision", "vote", "policy", "approve", "webhook", "gate");
    }
}
