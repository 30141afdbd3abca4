package io.quorate.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the documented command lines for a first network in three terminals. */
class FirstStepsTest {
    private static final Pattern METRICS = Pattern.compile("serving metrics on http://127\\.0\\.0\\.1:(\\d+)/metrics");

    @TempDir
    private Path directory = Path.of("");

    /** Bob starts before his bootnode Alice. */
    @Test
    void theDocumentedCommandLinesWorkInAnyOrderAndTheThirdValidatorCatchesUp() throws Exception {
        try (TestNetwork testNetwork = new TestNetwork(directory, "local", ALICE, BOB, CHARLIE)) {
            Member alice = testNetwork.member(ALICE);
            Member charlie = testNetwork.member(CHARLIE);
            List<Member> two = List.of(testNetwork.member(BOB), alice);
            for (Member member : two) {
                testNetwork.start(member, List.of());
            }
            for (Member member : two) {
                testNetwork.awaitAnswer(member);
                testNetwork.awaitHeight(member, 5);
            }

            testNetwork.start(charlie, List.of());
            testNetwork.awaitAnswer(charlie);
            long height = testNetwork.height(alice);
            testNetwork.awaitHeight(charlie, height);
            // Now charlie takes part: blocks after its arrival are final on all three.
            for (Member member : testNetwork.members()) {
                testNetwork.awaitHeight(member, height + 2);
            }
            testNetwork.assertSameChain(height + 2, testNetwork.members());
            // No metrics port was given, so each node picked the next free one and logged it.
            assertThat(testNetwork.members().stream().map(testNetwork::process).map(FirstStepsTest::metricsPort))
                    .doesNotHaveDuplicates();

            stopsCleanly(testNetwork);
        }
    }

    private static String metricsPort(NodeProcess process) {
        Matcher matcher = METRICS.matcher(process.out());
        assertThat(matcher.find()).as(process.out()).isTrue();
        return matcher.group(1);
    }

    /** Stops all three at once, like a machine that shuts down. */
    private static void stopsCleanly(TestNetwork testNetwork) throws InterruptedException {
        List<NodeProcess> processes =
                testNetwork.members().stream().map(testNetwork::process).toList();
        processes.forEach(NodeProcess::requestStop);
        for (NodeProcess process : processes) {
            assertThat(process.awaitEnd()).as(process.toString()).isZero();
            assertThat(process.err()).isEmpty();
            assertThat(process.out()).doesNotContain("Exception", "DEBUG").contains("stopping");
        }
    }

    @Test
    void theDevChainRunsWithOneValidator() throws Exception {
        try (DevNode alice = DevNode.start(directory).atHeight(3)) {
            NodeProcess process = alice.process();
            assertThat(process.err()).isEmpty();
            assertThat(temporaryBasePaths(process)).hasSize(1);

            process.requestStop();

            assertThat(process.awaitEnd()).as(process.toString()).isZero();
            assertThat(temporaryBasePaths(process)).isEmpty();
        }
    }

    private List<Path> temporaryBasePaths(NodeProcess process) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> entry.getFileName().toString().startsWith("quorate-" + process.pid() + "-"))
                    .toList();
        }
    }
}
