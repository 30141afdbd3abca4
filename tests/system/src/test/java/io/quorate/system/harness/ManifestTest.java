package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.system.harness.FaultSchedule.Step;
import io.quorate.system.harness.NodeFault.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestTest {
    private static final String FOUR =
            "nodes = { validator-1 = {}, validator-2 = {}, validator-3 = {}, validator-4 = {} }\n";

    private static Manifest read(String name) throws IOException {
        return Manifest.parse(Files.readString(Path.of("manifests", name)));
    }

    private static List<Step> firstRound(Manifest manifest, int seed) {
        return new FaultSchedule(manifest.with(Optional.of(seed), Optional.empty())).nextRound();
    }

    private static List<String> victims(List<Step> steps, Kind kind) {
        return steps.stream()
                .flatMap(step -> step.faults().stream())
                .filter(fault -> fault.kind() == kind)
                .flatMap(fault -> fault.nodes().stream())
                .map(NodePlan::name)
                .toList();
    }

    @Test
    void everyManifestOfTheRepositoryIsValid() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("manifests"))) {
            for (Path file : files.toList()) {
                assertThat(read(file.getFileName().toString()).validators()).isNotEmpty();
            }
        }
    }

    @Test
    void theOwnValuesOfANodeOverrideTheDefaults() throws IOException {
        assertThat(read("wide-area.toml").validators())
                .map(node -> node.line().orElseThrow())
                .startsWith(new NodePlan.Line(100, 100))
                .endsWith(new NodePlan.Line(1, 100));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            seed = = 1                              | line 2 is not valid TOML
            minuets = 3                             | minuets is unknown: choose from [chain,
            loads.puts.client = 2                   | loads.puts.client is unknown: choose from [bytes, clients, pause-ms]
            loads.votes.clients = 0                 | loads.votes.clients must be an integer from 1 to 50
            loads.reads = {}                        | loads.reads is unknown
            loads.appends.followers = ['eve']       | loads.appends.followers may only contain [validators, validator-1,
            defaults.delay-ms = 100                 | delay-ms and uplink-mbit must be given together
            faults.round = ['burn one']             | write one of [kill, kill-twice,
            faults.round = ['kill validator-5']     | and then one of [one, any, half, all, validator-1,
            faults.round = ['partition one']        | a partition needs links
            faults.round = ['power-loss one']       | write "power-loss all"
            faults.round = ['lose-database half']   | only one node of three or more
            faults.round = ['kill one + pause one'] | only a partition can be combined
            """)
    void anInvalidManifestIsRefusedWithTheKeyAndWhatToWrite(String line, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Manifest.parse(FOUR + line))
                .withMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                                                | nodes must have 1 to 100 tables
            alice = {}                                                        | nodes.alice must be named validator-1
            validator-1 = {}, eve = { role = 'full', member = 'validator-2' } | must follow the validator of its member
            validator-1 = {}, eve = { role = 'sentry' }                       | a quorum of validators without sentries
            validator-1 = {}, validator-2 = { delay-ms = 1, uplink-mbit = 1 } | if, and only if, the other nodes have them
            """)
    void invalidNodesAreRefused(String nodes, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Manifest.parse("nodes = { " + nodes + " }"))
                .withMessageContaining(message);
    }

    @Test
    void theCommandRefusesAMissingManifestAndAnExistingDirectory(@TempDir Path directory) {
        List<String> lines = new ArrayList<>();

        assertThat(ManifestCommand.run(lines::add, "missing.toml")).isEqualTo(ManifestCommand.REFUSED);
        assertThat(ManifestCommand.run(lines::add, "manifests/crashes.toml", "--out=" + directory))
                .isEqualTo(ManifestCommand.REFUSED);
        assertThat(String.join("\n", lines)).containsSubsequence("cannot read the manifest", "exists: remove it");
    }

    @Test
    void theSeedAloneChoosesTheFaults() throws IOException {
        Manifest manifest = read("endurance.toml");

        assertThat(firstRound(manifest, 1)).isEqualTo(firstRound(manifest, 1)).isNotEqualTo(firstRound(manifest, 2));
    }

    @Test
    void eachValidatorHasItsTurnBeforeAnyHasAnother() {
        Manifest manifest = Manifest.parse(FOUR + "faults.round = ['kill one', 'kill one', 'kill one', 'kill one']");
        for (int seed = 0; seed < 20; seed++) {
            assertThat(victims(firstRound(manifest, seed), Kind.KILL))
                    .as("seed %d", seed)
                    .hasSize(4)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void everyNodeIsUpgradedOnceAndASparedNodeIsNeverKilled() throws IOException {
        FaultSchedule schedule = new FaultSchedule(read("endurance.toml"));
        List<Step> steps = Stream.generate(schedule::nextRound)
                .limit(50)
                .flatMap(List::stream)
                .toList();

        assertThat(victims(steps, Kind.UPGRADE)).hasSize(5).doesNotHaveDuplicates();
        assertThat(victims(steps, Kind.KILL)).contains("sentry").doesNotContain("validator-1");
        assertThat(victims(steps, Kind.PAUSE)).contains("validator-1");
    }

    @Test
    void aValidatorCannotVoteWithoutItsSentry() throws IOException {
        Manifest manifest = read("wide-area.toml");
        NodePlan sentry = manifest.nodes().get(4);

        assertThat(manifest.votersWithout(List.of(sentry)))
                .isEqualTo(manifest.validators().subList(0, 3));
        assertThat(manifest.hasQuorumWithout(List.of(sentry))).isTrue();
        assertThat(manifest.hasQuorumWithout(List.of(sentry, manifest.nodes().get(0))))
                .isFalse();
    }
}
