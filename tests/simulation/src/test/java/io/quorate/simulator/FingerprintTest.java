package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.scenario.Scenario;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A seed gives the same run on every Java runtime. It depends neither on hash order nor on compiler arithmetic. */
@Tag("simulation")
@Tag("full")
class FingerprintTest {
    /** Small scenarios that have most kinds of events: each has a Byzantine validator, motions and all clients. */
    private static final List<Long> SEEDS = LongStream.range(0, 10_000)
            .mapToObj(seed -> ProgramSimulation.mix(seed, Fingerprints.VIEWS))
            .filter(scenario -> scenario.nodes() == 4
                    && !scenario.faulty().isEmpty()
                    && !scenario.motions().isEmpty()
                    && scenario.clientLoad().allOperations())
            .limit(SampleSize.of(1))
            .map(Scenario::seed)
            .toList();

    private static final List<String> EXPECTED = Fingerprints.of(SEEDS);

    @Test
    void anotherConfigurationOfThisJavaGivesTheSameRuns() throws IOException, InterruptedException {
        assertThat(fingerprintsWith(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UnlockExperimentalVMOptions",
                        "-XX:hashCode=2",
                        "-Duser.language=tr",
                        "-Duser.timezone=Asia/Kathmandu"))
                .isEqualTo(EXPECTED);
    }

    /** A change of the protocol or the simulator may change this run, and then needs a new pin. A new Java must not. */
    @Test
    void thisJavaGivesThePinnedRun() {
        assertThat(EXPECTED).startsWith("305 332f437b2428d219", "92 13188");
    }

    private static List<String> fingerprintsWith(String... flags) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:+UseSerialGC"));
        command.addAll(List.of(flags));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Fingerprints.class.getName()));
        SEEDS.forEach(seed -> command.add(seed.toString()));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (InputStream output = process.getInputStream()) {
            String text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).isZero();
            return text.lines().toList();
        } finally {
            process.destroy();
        }
    }
}
