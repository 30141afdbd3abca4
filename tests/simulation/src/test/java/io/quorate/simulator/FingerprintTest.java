package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.simulator.scenario.Scenario;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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

    private static final String OTHER_JAVA = "OTHER_JAVA_HOME";
    private static final List<String> EXPECTED = Fingerprints.of(SEEDS);

    @Test
    void anotherConfigurationOfThisJavaGivesTheSameRuns() throws IOException, InterruptedException {
        assertThat(fingerprintsOn(
                        Path.of(System.getProperty("java.home")),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UnlockExperimentalVMOptions",
                        "-XX:hashCode=2",
                        "-Duser.language=tr",
                        "-Duser.timezone=Asia/Kathmandu"))
                .isEqualTo(EXPECTED);
    }

    @Test
    void anotherJavaVersionGivesTheSameRuns() throws IOException, InterruptedException {
        Optional<Path> other = otherJava();
        assumeTrue(
                other.isPresent(),
                () -> "SKIPPED: there is no other Java from 17 on; install one under /usr/lib/jvm, or set " + OTHER_JAVA
                        + " to its home");
        assertThat(fingerprintsOn(other.orElseThrow())).as(other.toString()).isEqualTo(EXPECTED);
    }

    private static List<String> fingerprintsOn(Path home, String... flags) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(home.resolve("bin").resolve("java").toString(), "-XX:+UseSerialGC"));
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

    private static Optional<Path> otherJava() throws IOException {
        String configured = System.getenv(OTHER_JAVA);
        if (configured != null) {
            return Optional.of(Path.of(configured));
        }
        Path all = Path.of("/usr/lib/jvm");
        if (!Files.isDirectory(all)) {
            return Optional.empty();
        }
        try (Stream<Path> homes = Files.list(all)) {
            return homes.filter(FingerprintTest::isAnother).sorted().findFirst();
        }
    }

    /**
     * Whether the JDK in a directory has another version than this one, and is recent enough, according to its
     * release file.
     */
    private static boolean isAnother(Path home) {
        Path release = home.resolve("release");
        if (!Files.isExecutable(home.resolve("bin").resolve("java")) || !Files.isRegularFile(release)) {
            return false;
        }
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(release)) {
            properties.load(in);
        } catch (IOException e) {
            return false;
        }
        String version = properties.getProperty("JAVA_VERSION", "").replace("\"", "");
        return !version.isEmpty()
                && Runtime.Version.parse(version).feature() >= 17
                && Runtime.Version.parse(version).feature() != Runtime.version().feature();
    }
}
