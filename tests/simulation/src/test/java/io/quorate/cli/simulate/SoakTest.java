package io.quorate.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.fleet.AttackSearch;
import io.quorate.simulator.fleet.FailedSeed;
import io.quorate.simulator.fleet.Fleet;
import io.quorate.simulator.fleet.RandomMix;
import io.quorate.simulator.plan.KnownAttacks;
import io.quorate.simulator.plan.Plan;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.Scenario;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The commands that a soak prints reproduce its failures. */
@Tag("full")
@Tag("simulation")
class SoakTest {
    private static final long VIEWS = 20;

    @TempDir
    Path directory = Path.of("");

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Terminal terminal = new Terminal(
            new ByteArrayInputStream(new byte[0]),
            new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            Map.of(),
            false);

    private int soak(long first, int seeds, BiFunction<Scenario, RunObserver, RunResult> run)
            throws InterruptedException {
        int[] left = {seeds};
        return new Soak(
                        terminal,
                        VIEWS,
                        ChainSettings.SIMULATED,
                        false,
                        Optional.of(directory),
                        List.of(),
                        List.of(),
                        run)
                .run(first, 1, () -> left[0]-- > 0);
    }

    private String line(String start) {
        return err.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith(start))
                .findFirst()
                .orElseThrow();
    }

    /** As the line of progress does when standard output is closed. */
    @Test
    void aListenerThatFailsEndsAllThreadsAndBlamesNoSeed() {
        RuntimeException closed = new IllegalStateException("closed");
        RunResult good = Simulation.run(RandomMix.of(1, 1));
        AtomicBoolean hasFailed = new AtomicBoolean();
        Fleet.Listener listener = new Fleet.Listener() {
            @Override
            public void ran() {
                if (!hasFailed.getAndSet(true)) {
                    throw closed;
                }
            }

            @Override
            public void failed(FailedSeed failure) {}
        };
        Fleet fleet = new Fleet(1, seed -> good.scenario(), listener, scenario -> good);

        assertThatThrownBy(() -> fleet.run(1, 2, () -> true)).isSameAs(closed);
        assertThat(fleet.failed()).isZero();
    }

    @Test
    void anAbortedRunLeavesTheEarlierTrace() throws IOException {
        Path trace = Files.writeString(directory.resolve("run.trace"), "earlier");

        assertThatThrownBy(() -> TraceFile.write(trace, List.of(), observer -> {
                    throw OperatorException.failure("closed");
                }))
                .hasMessage("closed");
        assertThat(trace).hasContent("earlier");
    }

    @Test
    void theShrunkCommandReproducesTheFaultsAtTheirTimes() throws InterruptedException {
        // Fails as long as the scenario contains one particular fault, which keeps the time at which it was drawn.
        long seed = seedWithFaults();
        Object culprit = RandomMix.of(seed, VIEWS).faults().get(0);
        RunResult good = Simulation.run(RandomMix.of(seed, 1));
        assertThat(soak(
                        seed,
                        1,
                        (scenario, runObserver) ->
                                outcome(good, scenario, scenario.faults().contains(culprit))))
                .isEqualTo(1);

        Scenario again =
                parsed(line("minimized: quorate simulate ").substring("minimized: quorate simulate ".length()));
        assertThat(again.faults())
                .containsExactly(RandomMix.of(seed, VIEWS).faults().get(0));
        assertThat(again.views()).isEqualTo(1);
        assertThat(again.faulty()).isEmpty();
    }

    @Test
    void aSimulatorErrorFailsItsSeedOnly() throws Exception {
        RunResult good = Simulation.run(RandomMix.of(1, 1));
        TreeSet<Long> seeds = new TreeSet<>();
        int status = soak(7, 3, (scenario, runObserver) -> {
            seeds.add(scenario.seed());
            if (scenario.seed() == 8) {
                throw new IllegalStateException("a place that was not there");
            }
            return outcome(good, scenario, false);
        });
        assertThat(status).isEqualTo(1);
        assertThat(seeds).containsExactly(7L, 8L, 9L);
        assertThat(line("FAILED"))
                .startsWith("FAILED quorate simulate --mix --seed 8 --rounds 20   ERROR: ")
                .contains("a place that was not there");
        Path trace = directory.resolve("seed-8.trace");
        assertThat(line("trace: ")).isEqualTo("trace: " + trace);
        assertThat(Files.readAllLines(trace)).containsExactly("quorate simulate --mix --seed 8 --rounds 20");
    }

    /** The remaining memory is needed to report the seed, and further runs would fail the same way. */
    @Test
    void anOutOfMemoryErrorIsReportedAndEndsTheSoak() throws Exception {
        RunResult good = Simulation.run(RandomMix.of(1, 1));
        TreeSet<Long> seeds = new TreeSet<>();
        int status = soak(7, 5, (scenario, runObserver) -> {
            seeds.add(scenario.seed());
            if (scenario.seed() == 8) {
                throw new OutOfMemoryError("no room");
            }
            return outcome(good, scenario, false);
        });
        assertThat(status).isEqualTo(1);
        assertThat(seeds).containsExactly(7L, 8L);
        assertThat(line("FAILED"))
                .startsWith("FAILED quorate simulate --mix --seed 8 --rounds 20   ERROR: java.lang.OutOfMemoryError");
    }

    private Scenario parsed(String options) {
        SimulateCommand command = new SimulateCommand(terminal);
        new CommandLine(command).parseArgs(options.split(" ", -1));
        return command.scenario();
    }

    private static long seedWithFaults() {
        long seed = 0;
        while (RandomMix.of(seed, VIEWS).faults().size() < 3
                || RandomMix.of(seed, VIEWS).faulty().isEmpty()) {
            seed++;
        }
        return seed;
    }

    @Test
    void aSearchShrinksAPlanToTheRulesThatMatterAndPrintsTheCommandThatRepeatsIt() throws InterruptedException {
        Plan culprit = Plan.parse(
                "set cores 8; withhold own proposal to successor; send own finalize on sending own proposal");
        Scenario least = culprit.scenario(1);
        AttackSearch search = new AttackSearch(
                1,
                List.copyOf(KnownAttacks.all().values()),
                Map.of(),
                (scenario, observer) -> Optional.of(new Violation(Invariant.DURABILITY, "lost"))
                        .filter(any -> scenario.moves().containsAll(least.moves())
                                && scenario.processors().orElseThrow().cores() == 8));

        assertThat(new PlanSearch(terminal, false, Optional.of(directory)).run(search, 1, () -> err.size() == 0))
                .isEqualTo(1);

        String options = line("To repeat it: quorate simulate ").substring("To repeat it: quorate simulate ".length());
        Scenario again = parsed(options);
        // The planted failure needs both rules, in either order.
        Plan reversed = culprit.withRules(
                List.of(culprit.rules().get(1), culprit.rules().get(0)));
        assertThat(again).isIn(culprit.scenario(again.seed()), reversed.scenario(again.seed()));
        assertThat(line("It fails with")).contains("4 of 4 further seeds");
    }

    private static RunResult outcome(RunResult like, Scenario scenario, boolean fails) {
        return new RunResult(
                scenario,
                like.views(),
                like.viewsAfterHeal(),
                like.height(),
                like.heightAtHeal(),
                like.transactions(),
                like.messages(),
                like.crashes(),
                like.peerFaults(),
                like.answers(),
                List.of(),
                List.of(),
                List.of(),
                like.virtualMicros(),
                fails ? Optional.of(new Violation(Invariant.DURABILITY, "lost")) : Optional.empty(),
                Optional.empty(),
                like.fingerprint());
    }
}
