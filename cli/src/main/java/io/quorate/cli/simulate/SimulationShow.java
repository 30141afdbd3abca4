package io.quorate.cli.simulate;

import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.FileErrors;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.fleet.Harm;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.plan.Plan;
import io.quorate.simulator.report.Narrator;
import io.quorate.simulator.report.Pace;
import io.quorate.simulator.report.RoundSummary;
import io.quorate.simulator.report.RoundSummaryText;
import io.quorate.simulator.report.RunNarration;
import io.quorate.simulator.report.ScenarioText;
import io.quorate.simulator.report.SpaceTimeDiagram;
import io.quorate.simulator.scenario.Scenario;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs one simulation and shows it: as text, JSON, a trace file or a diagram.
 *
 * @param rounds maximum number of rounds to print; 0 for a random mix, whose parts are printed instead, and for a plan
 * @param plan the plan from which the scenario was made, if there is one
 */
record SimulationShow(
        Terminal terminal, Scenario scenario, ModuleSetup modules, long rounds, Optional<Plan> plan, Style style) {
    private static final int DEFAULT_WIDTH = 100;
    private static final long LIVE_LINE_DELAY_MILLIS = 25;
    private static final int MANY_NODES_OR_ROUNDS = 100;
    private static final long LONG_RUN_MILLIS = 60_000;

    /**
     * Output style.
     *
     * @param live whether to slow the output down so that people can follow it
     * @param json whether to print only JSON at the end
     */
    record Style(boolean live, boolean json) {}

    /** Runs the simulation and returns the exit status. */
    int run(Optional<Path> trace, Optional<Path> html, List<String> options) {
        if (trace.isEmpty()) {
            return run(html, List.of());
        }
        return TraceFile.write(trace.get(), options, observer -> run(html, List.of(observer)));
    }

    private int run(Optional<Path> html, List<RunObserver> others) {
        RoundSummaryText text = new RoundSummaryText(scenario, width(), terminal.colour());
        List<RoundSummary> summaries = new ArrayList<>();
        if (!style.json()) {
            text.header().forEach(terminal::print);
            if (rounds == 0) {
                plan.map(words -> ScenarioText.of(words, width()))
                        .orElseGet(() -> ScenarioText.parts(scenario, width()))
                        .forEach(terminal::print);
            }
        }
        RunNarration runNarration = new RunNarration(scenario, text, rounds, this::show);
        Narrator narrator = new Narrator(scenario, rounds, style.json() ? summaries::add : runNarration::round);
        List<RunObserver> all = new ArrayList<>(others);
        all.add(narrator);
        if (!style.json()) {
            all.add(runNarration);
        }
        if (needsProgress()) {
            all.add(new SimulationProgress(System::nanoTime, terminal.err()::println));
        }
        Optional<SpaceTimeDiagram> diagram = html.map(path -> new SpaceTimeDiagram(scenario));
        diagram.ifPresent(all::add);
        Optional<Harm> harm = plan.map(any -> new Harm(scenario));
        harm.ifPresent(all::add);
        Optional<Pace> pace = plan.map(any -> new Pace());
        pace.ifPresent(all::add);
        RunResult runResult = Simulation.run(scenario, all, modules);
        narrator.finish();
        runNarration.finish();
        diagram.ifPresent(drawn -> FileErrors.explain(
                "cannot write to " + html.orElseThrow(),
                () -> Draft.replace(html.orElseThrow(), drawn.html().getBytes(StandardCharsets.UTF_8))));
        if (style.json()) {
            terminal.print(SimulationJson.report(scenario, summaries, runResult, narrator.suspects())
                    .toPrettyString());
        } else {
            pace.ifPresent(done -> done.describe().forEach(terminal::print));
            harm.ifPresent(done -> done.compareWith(withoutAttack(plan.orElseThrow())));
            harm.ifPresent(done -> Stream.of(Harm.Measure.values())
                    .forEach(measure -> terminal.print(measure.describe(done.of(measure)))));
            text.footer(runResult, narrator.suspects()).forEach(terminal::print);
        }
        return runResult.isGood() ? 0 : 1;
    }

    private Harm withoutAttack(Plan attack) {
        Scenario calm = attack.withoutAttack().scenario(scenario.seed());
        Harm harm = new Harm(calm);
        var _ = Simulation.run(calm, List.of(harm), modules);
        return harm;
    }

    private boolean needsProgress() {
        return rounds == 0
                || scenario.nodes() > MANY_NODES_OR_ROUNDS
                || scenario.minMillis() > LONG_RUN_MILLIS
                || (style.json() && rounds > MANY_NODES_OR_ROUNDS);
    }

    private void show(String line) {
        terminal.print(line);
        if (style.live()) {
            terminal.out().flush();
            try {
                TimeUnit.MILLISECONDS.sleep(LIVE_LINE_DELAY_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private int width() {
        String columns = terminal.environment().getOrDefault("COLUMNS", "");
        return columns.matches("\\d{1,4}") ? Integer.parseInt(columns) : DEFAULT_WIDTH;
    }
}
