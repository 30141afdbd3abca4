package io.quorate.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.cli.Program;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.cluster.TestKeyCost;
import io.quorate.node.rpc.RpcHarness;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.fleet.RandomMix;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.scenario.SimulateOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests {@code quorate simulate} and the replay of its traces. */
@Tag("full")
@Tag("simulation")
class SimulateCommandTest {
    @TempDir
    Path directory = Path.of("");

    private static CommandResult run(boolean colour, String... words) {
        return CommandResult.of(
                (config, keys, reloadConfig) -> {}, Map.of("TERM", "xterm", "COLUMNS", "120"), colour, words);
    }

    private static CommandResult run(String... words) {
        return run(false, words);
    }

    @Test
    void aRoundIsPrintedFromProposalToDecision() {
        CommandResult commandResult = run("simulate", "--nodes", "5", "--faulty", "1", "--rounds", "3");

        assertThat(commandResult.err()).isEmpty();
        assertThat(commandResult.status()).isZero();
        assertThat(commandResult.out())
                .startsWith("=== Quorate consensus simulation ===\n"
                        + "Configuration: 5 nodes, 1 faulty (equivocate), quorum 4 of 5, tolerates 1 Byzantine"
                        + " (3f+1 = 4 at least), seed 42\n")
                .containsPattern("Round \\d {2}leader node \\d {2}proposes 4\\d\n")
                .containsPattern("node \\d \\(leader\\) +proposed 4\\d\n")
                .containsPattern("node \\d +voted YES\n")
                .containsPattern("CONSENSUS REACHED: 4\\d, [45]/5 votes \\(\\d+%\\), final after 3 message delays"
                        + " \\(\\d+ ms virtual\\);\\s+faulty nodes")
                .contains("Round 3")
                .doesNotContain("Round 4")
                .contains("ALL INVARIANTS HELD")
                .doesNotContain("\u001b");
    }

    @Test
    void coloursAreUsedOnlyOnATerminal() {
        assertThat(run(true, "simulate", "--nodes", "4", "--rounds", "1").out()).contains("\u001b[32m");
    }

    @Test
    void outputIsDeterministic() {
        String[] words = {"simulate", "--nodes", "4", "--faulty", "1", "--byzantine", "chameleon", "--loss", "0.1"};
        assertThat(run(words)).isEqualTo(run(words));
    }

    @Test
    void tooManyByzantineNodesLoseLivenessWithAWarning() {
        CommandResult commandResult =
                run("simulate", "--nodes", "4", "--faulty", "2", "--byzantine", "silent", "--rounds", "2");
        assertThat(commandResult.status()).isEqualTo(1);
        assertThat(commandResult.out())
                .contains("WARNING: 2 Byzantine of 4 is more than this set tolerates: it takes 7")
                .contains("LIVENESS LOST")
                .contains("No evidence of misbehaviour.");
    }

    @Test
    void anEquivocatingVoterIsProvenGuiltyInTheFirstRound() {
        String first = IntStream.rangeClosed(1, 30)
                .mapToObj(seed -> run("simulate", "--nodes", "5", "--faulty", "1", "--seed", "" + seed)
                        .out())
                .map(out -> out.substring(0, out.indexOf("Round 2")))
                .filter(round -> !round.contains("(leader, faulty)"))
                .findFirst()
                .orElseThrow();
        assertThat(first)
                .containsPattern("Round 1  leader node \\d  proposes \\d+\n")
                .containsPattern("node \\d \\(leader\\) +proposed \\d+\n")
                .containsPattern("node \\d \\(faulty\\) +voted YES for two values\n")
                .containsPattern(
                        "CONSENSUS REACHED: \\d+, 4/5 votes \\(80%\\), final after 3 message delays"
                                + " \\(\\d+ ms virtual\\);\\s+faulty\\s+nodes\\s+detected:\\s+1\\s+\\(node \\d:\\s+equivocation,\\s+proven\\)");
    }

    /** With five of seven validators running as twins, some seeds produce contradicting certificates. */
    @Test
    void aSafetyViolationIsPrintedWithTheGuiltyNodes() {
        CommandResult commandResult = IntStream.rangeClosed(1, 1_000)
                .filter(SimulateCommandTest::forksEarly)
                .mapToObj(seed -> run(
                        "simulate",
                        "--nodes",
                        "7",
                        "--faulty",
                        "5",
                        "--byzantine",
                        "twins",
                        "--delay",
                        "lan",
                        "--rounds",
                        "10",
                        "--seed",
                        Integer.toString(seed)))
                .filter(one -> one.status() != 0)
                .findFirst()
                .orElseThrow();
        assertThat(commandResult.status()).isEqualTo(1);
        assertThat(commandResult.out())
                .contains("WARNING: 5 Byzantine of 7 is more than this set tolerates: it takes 16")
                .contains("SAFETY LOST: certificates of one view contradict each other")
                .containsPattern("The evidence names \\d of 7, power \\d of 7: node ")
                .containsPattern("their\\s+disks\\s+implicates");
    }

    private static boolean forksEarly(int seed) {
        SimulateOptions twins =
                new SimulateOptions(7, 5, seed, 10, List.of(), List.of("twins"), Delays.LAN, 0, 0, Optional.empty(), 0);
        return Simulation.run(twins.scenario(), new UntilHealed())
                .violation()
                .filter(violation -> violation.invariant() == Invariant.EXCLUSION)
                .isPresent();
    }

    /** Ends a run when the network heals. What follows takes most of the time of a run that does not fork. */
    private static final class UntilHealed implements RunObserver {
        private boolean healed;

        @Override
        public void healed(long now) {
            healed = true;
        }

        @Override
        public boolean hasSeenEnough() {
            return healed;
        }
    }

    @Test
    void votingPowersAreCounted() {
        CommandResult commandResult = run("simulate", "--nodes", "4", "--powers", "3,1,1,2", "--rounds", "2");
        assertThat(commandResult.status()).isZero();
        assertThat(commandResult.out())
                .contains("quorum 5 of 7 power, tolerates 2 Byzantine power")
                .containsPattern("votes \\(\\d+%\\), power [567]/7 \\(\\d+%\\)");
    }

    @Test
    void theClusterSurvivesCrashes() throws IOException {
        Path trace = directory.resolve("crashes.trace");
        CommandResult commandResult =
                run("simulate", "--nodes", "4", "--crashes", "6", "--delay", "20..80ms", "--trace", trace.toString());
        assertThat(commandResult.status()).as(commandResult.out()).isZero();
        assertThat(commandResult
                        .out()
                        .lines()
                        .filter(line -> line.matches("After .* s node \\d (is killed|loses power)")))
                .hasSize(6);
        assertThat(Files.readAllLines(trace).stream().filter(line -> line.contains(" stop ")))
                .hasSize(6);
        assertThat(run("replay", trace.toString()).status()).isZero();
    }

    /** The example in the help and the documentation. */
    @Test
    void aPartitionIsPrintedInLessThanAHundredLines() {
        CommandResult commandResult =
                run("simulate", "--nodes", "4", "--partition", "1s..5s:0,1/2,3", "--loss", "0.05");
        assertThat(commandResult.status()).as(commandResult.out()).isZero();
        assertThat(commandResult.out())
                .contains("After 1.000 s the network is split until 5.0 s: 0, 1 / 2, 3")
                .containsPattern("After 5\\.0\\d\\d s the network heals, and all are up");
        assertThat(commandResult.out().lines()).hasSizeLessThan(100);
    }

    /** The options in a trace's first line are separated by spaces. */
    @Test
    void kindsSeparatedBySpacesAreReplayed() {
        Path trace = directory.resolve("kinds.trace");
        run(
                "simulate",
                "--nodes",
                "7",
                "--faulty",
                "2",
                "--byzantine",
                "silent, equivocate + half",
                "--rounds",
                "2",
                "--trace",
                trace.toString());
        CommandResult same = run("replay", trace.toString());
        assertThat(same.err()).isEmpty();
        assertThat(same.out()).startsWith("The run matches the trace: ");
    }

    @Test
    void duplicationOnlyAddsMessages() throws IOException {
        JsonNode twice = json("simulate", "--nodes", "4", "--duplication", "1", "--rounds", "3", "--json");
        JsonNode once = json("simulate", "--nodes", "4", "--rounds", "3", "--json");
        assertThat(twice.at("/outcome/good").asBoolean()).isTrue();
        assertThat(twice.at("/rounds/0/value")).isEqualTo(once.at("/rounds/0/value"));
        assertThat(twice.at("/outcome/messages").asLong())
                .isGreaterThan(once.at("/outcome/messages").asLong());
    }

    @Test
    void aRoundTakesLongerOverAWan() throws IOException {
        JsonNode wan = json("simulate", "--nodes", "8", "--delay", "wan", "--rounds", "3", "--json");
        JsonNode lan = json("simulate", "--nodes", "8", "--delay", "lan", "--rounds", "3", "--json");
        assertThat(wan.at("/outcome/good").asBoolean()).isTrue();
        assertThat(wan.at("/rounds/0/micros").asLong()).isGreaterThan(100_000);
        assertThat(lan.at("/rounds/0/micros").asLong()).isLessThan(5_000);
    }

    private static JsonNode json(String... words) throws IOException {
        return RpcHarness.JSON.readTree(run(words).out());
    }

    @Test
    void liveModePrintsTheSameOutput() {
        String[] words = {"simulate", "--nodes", "4", "--faulty", "1", "--rounds", "2"};
        String[] live = Arrays.copyOf(words, words.length + 1);
        live[words.length] = "--live";
        assertThat(run(live)).isEqualTo(run(words));
    }

    /** With --live, each line is flushed when printed, so the first round appears before the second begins. */
    @Test
    void livePrintsARoundBeforeTheNextBegins() {
        List<String> seen = new ArrayList<>();
        ByteArrayOutputStream out = new ByteArrayOutputStream() {
            @Override
            public void flush() {
                seen.add(toString(StandardCharsets.UTF_8));
            }
        };
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                new PrintStream(out, false, StandardCharsets.UTF_8),
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
                Map.of(),
                false);
        assertThat(Program.run(
                        new String[] {"simulate", "--nodes", "4", "--rounds", "2", "--live"},
                        terminal,
                        (config, keys, reloadConfig) -> {},
                        TestKeyCost.CHEAP))
                .isZero();
        assertThat(seen).anyMatch(text -> text.contains("Round 1") && !text.contains("Round 2"));
    }

    @Test
    void lossDropsMessages() throws IOException {
        assertThat(losses("0.05")).isPositive();
        assertThat(losses("0")).isZero();
    }

    private long losses(String share) throws IOException {
        Path trace = directory.resolve("loss.trace");
        run("simulate", "--nodes", "4", "--rounds", "5", "--loss", share, "--trace", trace.toString());
        return Files.readAllLines(trace).stream()
                .filter(line -> line.contains(" lose "))
                .count();
    }

    @Test
    void behaviorsJoinedByPlusAreCombined() {
        CommandResult commandResult = run(
                "simulate",
                "--nodes",
                "7",
                "--faulty",
                "2",
                "--byzantine",
                "equivocate+forge-evidence,over-limit",
                "--rounds",
                "8",
                "--seed",
                "3");
        assertThat(commandResult.status()).as(commandResult.out()).isZero();
        assertThat(commandResult.out().replaceAll("\\s+", " "))
                .contains("2 faulty (equivocate, forge-evidence, over-limit)")
                .contains("node 1: equivocation, proven")
                .containsPattern("node 1: invalid (evidence|signature), suspected")
                .contains("node 2: invalid proposal, proven");
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 60, 80, 132})
    void noLineIsWiderThanTheTerminal(int columns) {
        CommandResult commandResult = CommandResult.of(
                (config, keys, reloadConfig) -> {},
                Map.of("COLUMNS", Integer.toString(columns)),
                false,
                "simulate",
                "--nodes",
                "7",
                "--faulty",
                "3",
                "--rounds",
                "3");
        assertThat(commandResult.out().lines())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(columns));
    }

    @Test
    void thePlanOfTheManualIsPrintedInWordsRunAndReplayed() throws IOException {
        String page = Files.readString(Path.of("../../simulator/docs/attack-plans.md"));
        Path plan = Files.writeString(directory.resolve("attack.plan"), page.split("```(text)?\n", -1)[1]);
        String trace = directory.resolve("run.trace").toString();

        CommandResult commandResult = run("simulate", "--plan", plan.toString(), "--trace", trace);

        assertThat(commandResult.status()).isZero();
        assertThat(commandResult.out())
                .contains("A message takes up to 62 ms.")
                .contains("It withholds every proposal of its own from the validator that leads after it.")
                // Without the attack, that is 0.
                .containsPattern("Honest nodes spent [1-9]\\d*\\.\\d bytes for each byte of the attack")
                .contains("ALL INVARIANTS HELD");
        assertThat(run("replay", trace).out()).startsWith("The run matches the trace");
    }

    @Test
    void aMistakeInAPlanIsReportedWithItsLine() throws IOException {
        Path plan = Files.writeString(directory.resolve("attack.plan"), "withhold vote\nwithhold votes\n");

        CommandResult commandResult = run("simulate", "--plan", plan.toString());

        assertThat(commandResult.status()).isEqualTo(2);
        assertThat(commandResult.err())
                .contains("attack.plan, line 2: found \"votes\" in place of one of message, proposal, vote,");
    }

    @Test
    void helpListsEveryKind() {
        assertThat(run("simulate", "--help").out().replaceAll("\\s+", " "))
                .contains(" " + String.join(", ", BehaviorKind.labels()) + ".");
    }

    @Test
    void moreThanAHundredNodesRunForFewerBlocks() {
        CommandResult commandResult = run("simulate", "--nodes", "101", "--rounds", "1");
        assertThat(commandResult.status()).isZero();
        assertThat(commandResult.out().replaceAll("\\s+", " "))
                .contains("5 more blocks must become final, not 20")
                .contains("CONSENSUS REACHED: 42")
                .contains("others: voted YES")
                .contains("ALL INVARIANTS HELD");
    }

    @Test
    void jsonDescribesTheRun() throws IOException {
        CommandResult commandResult = run("simulate", "--nodes", "4", "--faulty", "1", "--rounds", "4", "--json");
        JsonNode report = RpcHarness.JSON.readTree(commandResult.out());
        assertThat(report.at("/configuration/quorum").asLong()).isEqualTo(3);
        assertThat(report.at("/rounds")).hasSize(4);
        // A round that the faulty node leads is skipped.
        assertThat(report.at("/rounds"))
                .filteredOn(round -> round.path("result").asString().equals("decided"))
                .first()
                .extracting(round -> round.path("value").asString())
                .isEqualTo("42");
        assertThat(report.at("/outcome/good").asBoolean()).isTrue();
        assertThat(report.at("/outcome/fingerprint").asString()).matches("[0-9a-f]{16}");
    }

    @Test
    void replayFindsADifferenceInATrace() throws IOException {
        Path trace = directory.resolve("run.trace");
        run("simulate", "--nodes", "4", "--faulty", "1", "--rounds", "2", "--trace", trace.toString());
        CommandResult same = run("replay", trace.toString());
        assertThat(same.out()).startsWith("The run matches the trace: ");
        assertThat(same.status()).isZero();

        CommandResult stopped = run("replay", trace.toString(), "--stop-at", "12");
        assertThat(stopped.out()).contains("\n12  ").doesNotContain("\n13  ");

        List<String> lines = new ArrayList<>(Files.readAllLines(trace));
        Files.writeString(trace, String.join(" \r\n", lines) + "\r\n\r\n");
        assertThat(run("replay", trace.toString())).isEqualTo(same);

        lines.set(20, lines.get(20) + " indeed");
        Files.write(trace, lines);
        CommandResult other = run("replay", trace.toString());
        assertThat(other.out()).startsWith("Event 20 differs:");
        assertThat(other.status()).isEqualTo(1);
    }

    @Test
    void aMixCanBeReplayed() {
        Path trace = directory.resolve("mix.trace");
        CommandResult commandResult = run(
                "simulate", "--mix", "--seed", "3", "--rounds", "10", "--without", "0", "--trace", trace.toString());
        assertThat(commandResult.out()).contains("part 0");
        assertThat(run("replay", trace.toString()).status()).isZero();
    }

    @Test
    void aMixWithMotionsCanBeReplayed() {
        long seed = LongStream.range(0, 1_000)
                .filter(each -> RandomMix.of(each, 10).motions().contains(new Motion.Admit(3)))
                .findFirst()
                .orElseThrow();
        Path trace = directory.resolve("motions.trace");
        CommandResult result =
                run("simulate", "--mix", "--seed", Long.toString(seed), "--rounds", "10", "--trace", trace.toString());
        assertThat(result.status()).as(result.out()).isZero();
        assertThat(result.out()).contains("Admit[node=3]");
        assertThat(run("replay", trace.toString()).status()).isZero();
    }

    @Test
    void htmlDiagramIsSelfContained() throws IOException {
        Path html = directory.resolve("run.html");
        // A node that does not hear from the leader forwards the certificates it sees.
        run(
                "simulate",
                "--nodes",
                "4",
                "--faulty",
                "1",
                "--byzantine",
                "silent",
                "--loss",
                "0.1",
                "--html",
                html.toString());
        assertThat(Files.readString(html))
                .startsWith("<!DOCTYPE html>")
                .contains("class=\"propose\"")
                .contains("class=\"final\"")
                .contains("class=\"certify")
                .contains(" lost\"")
                .doesNotContain("http://")
                .doesNotContain("https://");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --nodes 4 --faulty 5             | simulate: --faulty 5 is more than --nodes 4
                    --nodes 0                        | simulate: --nodes 0: give a number from 1 to 1000
                    --nodes -3                       | simulate: --nodes -3: give a number from 1 to 1000
                    --nodes 1001                     | simulate: --nodes 1001: give a number from 1 to 1000
                    --faulty -1                      | simulate: --faulty -1: give a number from 0 to --nodes
                    --rounds 0                       | simulate: --rounds 0: give a number from 1 to 1000000
                    --crashes -1                     | simulate: --crashes -1: give a number from 0 to 10000
                    --duplication 1.5                | simulate: --duplication 1.5: give a share from 0 to 1, such as 0.05
                    --nodes 4 --powers 1,2           | simulate: --powers names 2 powers for 4 nodes
                    --nodes 2 --powers 0,1           | simulate: --powers: each is from 1 to 2^40
                    --delay soon                     | simulate: --delay soon: give lan, wan, a time such as 5ms, or a range such as 5..40ms
                    --partition soon                 | simulate: --partition soon: give FROM..UNTIL, such as 500ms..5s, and perhaps the sides: 500ms..5s:0,1/2,3
                    --mix --minutes 0                | simulate: --minutes must be between 1 and 10000, and --jobs between 1 and 256
                    --mix --minutes 1 --jobs 0       | simulate: --minutes must be between 1 and 10000, and --jobs between 1 and 256
                    --loss -1                        | simulate: --loss -1.0: give a share from 0 to 1, such as 0.05
                    --byzantine silent               | simulate: --byzantine needs --faulty N: the number of Byzantine nodes
                    --minutes 5                      | simulate: --minutes requires --mix or --search
                    --search                         | simulate: --search requires --minutes
                    --search --minutes 1 --faulty 1  | simulate: --faulty cannot be combined with --search, which takes it from the plan
                    --plan a.plan --mix              | simulate: --plan cannot be combined with --mix, which draws its own attacks
                    --without 1                      | simulate: --without requires --mix
                    --partition 5s..1s               | simulate: --partition 5s..1s: it ends before it begins
                    --mix --nodes 5                  | simulate: --nodes cannot be combined with --mix, which derives it from the seed
                    --mix --crashes 0                | simulate: --crashes cannot be combined with --mix, which derives it from the seed
                    --mix --minutes 1 --live         | simulate: --live cannot be combined with --minutes, which runs many seeds
                    --mix --minutes 1 --without 1    | simulate: --without cannot be combined with --minutes, which runs many seeds
                    --mix --jobs 2                   | simulate: --jobs requires --minutes
                    --mix --live                     | simulate: --live cannot be combined with --mix, which does not print rounds
                    --live --json                    | simulate: --live cannot be combined with --json, which prints only at the end
                    --mix --rounds 9 --stop-after 10 | simulate: --stop-after 10: must be between 1 and --rounds (9)
                    --faulty 1 --byzantine silent,half | simulate: --byzantine names 2 kinds for --faulty 1: give more nodes, or join kinds with +
                    --nodes 3 --partition 1s..5s:0,1/1,2 | simulate: --partition 1s..5s:0,1/1,2: it names node 1 twice; give it one side
                    --nodes 3 --partition 1s..5s:0/2 | simulate: --partition 1s..5s:0/2: it leaves out node 1; give it a side
                    """)
    void aWrongOptionIsReportedInOneLine(String line, String message) {
        CommandResult commandResult = run(("simulate " + line).split(" "));
        assertThat(commandResult.err()).isEqualTo("quorate: " + message + System.lineSeparator());
        assertThat(commandResult.status()).isEqualTo(2);
    }

    @Test
    void anUnknownKindIsReportedWithTheKnownOnes() {
        CommandResult commandResult = run("simulate", "--faulty", "1", "--byzantine", "silent+rude");
        assertThat(commandResult.err())
                .isEqualTo("quorate: simulate: --byzantine rude: unknown; give some of "
                        + String.join(", ", BehaviorKind.labels()) + System.lineSeparator());
        assertThat(commandResult.status()).isEqualTo(2);
    }

    @Test
    void aReplayCannotStopBeforeItsFirstStep() {
        CommandResult commandResult = run("replay", "some.trace", "--stop-at", "0");
        assertThat(commandResult.err())
                .isEqualTo("quorate: replay: --stop-at 0: must be at least 1" + System.lineSeparator());
        assertThat(commandResult.status()).isEqualTo(2);
    }

    @Test
    void aFileThatIsNoTraceIsRefused() throws IOException {
        Path file = Files.writeString(directory.resolve("x"), "hello\n");
        CommandResult commandResult = run("replay", file.toString());
        assertThat(commandResult.err()).contains("is not a trace of quorate simulate");
        assertThat(commandResult.status()).isEqualTo(1);
    }
}
