package io.quorate.cli.simulate;

import io.quorate.api.json.Json;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.fleet.FailedSeed;
import io.quorate.simulator.fleet.Fleet;
import io.quorate.simulator.fleet.RandomMix;
import io.quorate.simulator.fleet.Shrinker;
import io.quorate.simulator.module.SimulationPlugin;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Simulates one seed after another for a given time. Shrinks failures, and prints the command that reproduces each. */
final class Soak {
    private static final long PROGRESS_NANOS = Duration.ofSeconds(10).toNanos();
    private static final int SHRINKING_RUNS = 200;
    private static final int MAX_SHRUNK = 5;
    /** Maximum number of traces to write. */
    static final int MAX_TRACES = 20;

    private final Terminal terminal;
    private final long views;

    private final String scheme;
    private final boolean json;
    private final Optional<Path> keep;
    private final List<String> moduleOptions;
    private final List<SimulationPlugin> plugins;
    private final BiFunction<Scenario, RunObserver, RunResult> run;
    private final Map<Long, Path> traces = new TreeMap<>();
    private long nextLine;

    Soak(
            Terminal terminal,
            long views,
            String scheme,
            boolean json,
            Optional<Path> keep,
            List<String> moduleOptions,
            List<SimulationPlugin> plugins,
            BiFunction<Scenario, RunObserver, RunResult> run) {
        this.terminal = terminal;
        this.views = views;

        this.moduleOptions = moduleOptions;
        this.plugins = plugins;
        this.scheme = scheme;
        this.json = json;
        this.keep = keep;
        this.run = (scenario, observer) -> run.apply(scenario.withScheme(scheme), observer);
    }

    /** Runs the seeds from the first on, for this many minutes. Returns 1 if a run failed, otherwise 0. */
    int run(long firstSeed, int jobs, int minutes) throws InterruptedException {
        long start = System.nanoTime();
        long length = Duration.ofMinutes(minutes).toNanos();
        return run(firstSeed, jobs, () -> System.nanoTime() - start < length);
    }

    /** Runs the seeds from the first on, as long as the condition holds. */
    int run(long firstSeed, int jobs, BooleanSupplier condition) throws InterruptedException {
        keep.ifPresent(directory ->
                FileErrors.explain("cannot create " + directory, () -> Files.createDirectories(directory)));
        long start = System.nanoTime();
        nextLine = start + PROGRESS_NANOS;
        Fleet[] self = new Fleet[1];
        Fleet fleet = new Fleet(
                views,
                this::scenario,
                new Fleet.Listener() {
                    @Override
                    public void ran() {
                        printProgress(self[0], start);
                    }

                    @Override
                    public void failed(FailedSeed failure) {
                        printFailure(failure);
                    }
                },
                scenario -> run.apply(scenario, RunObserver.NONE));
        self[0] = fleet;
        fleet.run(firstSeed, jobs, condition);
        if (json) {
            terminal.print(report(fleet, firstSeed).toPrettyString());
        } else {
            terminal.print(line(fleet, start));
            terminal.print("Seeds " + firstSeed + " to " + (firstSeed + fleet.runs() - 1) + ", each " + views
                    + " views before the network heals; " + fleet.messages() + " messages, " + fleet.crashes()
                    + " crashes");
            terminal.print("Mix: "
                    + fleet.mix().entrySet().stream()
                            .map(entry -> entry.getKey() + " " + entry.getValue())
                            .collect(Collectors.joining(", ")));
        }
        fleet.failures().stream()
                .flatMap(failure -> failure.outcome().stream())
                .limit(MAX_SHRUNK)
                .forEach(this::shrink);
        return fleet.failed() == 0 ? 0 : 1;
    }

    private Scenario scenario(long seed) {
        return RandomMix.of(seed, views, plugins);
    }

    private void printProgress(Fleet fleet, long start) {
        if (!json && System.nanoTime() - nextLine > 0) {
            nextLine = System.nanoTime() + PROGRESS_NANOS;
            terminal.print(line(fleet, start));
        }
    }

    private void printFailure(FailedSeed failure) {
        List<String> replayOptions = replayOptions(failure.seed());
        terminal.err().println("FAILED quorate simulate " + String.join(" ", replayOptions) + "   " + failure.what());
        keep.filter(directory -> traces.size() < MAX_TRACES)
                .ifPresent(directory -> writeTrace(directory, failure.seed(), replayOptions));
    }

    /** Repeats a failed run to write its trace. */
    private void writeTrace(Path directory, long seed, List<String> replayOptions) {
        Path path = directory.resolve("seed-" + seed + ".trace");
        traces.put(seed, path);
        try {
            var _ = TraceFile.write(path, replayOptions, observer -> rerun(scenario(seed), observer));
        } catch (OperatorException e) {
            terminal.err().println("no trace: " + e.getMessage());
            return;
        }
        terminal.err().println("trace: " + path);
    }

    private Optional<RunResult> rerun(Scenario scenario, RunObserver runObserver) {
        try {
            return Optional.of(run.apply(scenario, runObserver));
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError expected) {
            // The failure is already reported. The trace ends where the run failed.
            return Optional.empty();
        }
    }

    private static String line(Fleet fleet, long start) {
        double seconds = (System.nanoTime() - start) / 1e9;
        return String.format(
                Locale.ROOT,
                "%6.0f s   %d runs   %d views   %.0f views/s   %d failures",
                seconds,
                fleet.runs(),
                fleet.views(),
                fleet.views() / seconds,
                fleet.failed());
    }

    private List<String> replayOptions(long seed) {
        List<String> options =
                new ArrayList<>(List.of("--mix", "--seed", Long.toString(seed), "--rounds", Long.toString(views)));
        if (!scheme.equals(ChainSettings.SIMULATED)) {
            options.addAll(List.of("--scheme", scheme));
        }

        options.addAll(moduleOptions);
        return options;
    }

    private void shrink(RunResult failure) {
        Shrinker.Smaller smaller =
                Shrinker.shrink(failure, SHRINKING_RUNS, scenario -> run.apply(scenario, RunObserver.NONE));
        List<String> replayOptions =
                new ArrayList<>(replayOptions(failure.scenario().seed()));
        // Faults are scheduled relative to the full number of rounds, so --rounds must stay the same.
        if (smaller.scenario().views() != views) {
            replayOptions.addAll(
                    List.of("--stop-after", Long.toString(smaller.scenario().views())));
        }
        if (!smaller.without().isEmpty()) {
            replayOptions.addAll(List.of(
                    "--without", smaller.without().stream().map(String::valueOf).collect(Collectors.joining(","))));
        }
        terminal.err().println("minimized: quorate simulate " + String.join(" ", replayOptions));
    }

    private ObjectNode report(Fleet fleet, long firstSeed) {
        ObjectNode report = Json.object();
        report.put("firstSeed", firstSeed).put("runs", fleet.runs()).put("views", fleet.views());
        report.put("messages", fleet.messages()).put("crashes", fleet.crashes());
        ObjectNode mix = report.putObject("mix");
        fleet.mix().forEach(mix::put);
        ArrayNode failures = report.putArray("failures");
        for (FailedSeed failure : fleet.failures()) {
            ObjectNode node = failures.addObject().put("seed", failure.seed()).put("what", failure.what());
            Optional.ofNullable(traces.get(failure.seed())).ifPresent(path -> node.put("trace", path.toString()));
            failure.outcome().ifPresent(runResult -> node.set("outcome", SimulationJson.outcome(runResult)));
        }
        return report;
    }
}
