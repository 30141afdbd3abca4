package io.quorate.cli.simulate;

import io.quorate.api.application.Applications;
import io.quorate.api.text.Nearest;
import io.quorate.cli.options.NewModuleOptions;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.file.TextFile;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.fleet.AttackSearch;
import io.quorate.simulator.fleet.RandomMix;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.module.SimulationPlugin;
import io.quorate.simulator.plan.KnownAttacks;
import io.quorate.simulator.plan.Plan;
import io.quorate.simulator.plan.PlanSetting;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scenario.ScenarioException;
import io.quorate.simulator.scenario.SimulateOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code quorate simulate}: simulates a cluster in virtual time and prints each round. */
@Command(
        name = "simulate",
        header = "Simulate a cluster with faulty nodes.",
        description = {
            "",
            "Runs the node's consensus code for every validator in one thread and virtual time. The same"
                    + " options and seed give the same run. At the end the network heals, and all honest nodes"
                    + " must converge; every invariant is checked after each event. Exit status 1 if one is violated.",
            ""
        },
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate simulate --nodes 5 --faulty 1",
            "  quorate simulate --mix --module escrow.jar",
            "  quorate simulate --mix --seed 3",
            "  quorate simulate --plan attack.plan",
            "  quorate simulate --search --minutes 10",
            "  quorate simulate --nodes 7 --faulty 2 --byzantine silent,equivocate --delay wan --rounds 10",
            "  quorate simulate --nodes 4 --partition 1s..5s:0,1/2,3 --loss 0.05"
        })
public final class SimulateCommand implements Callable<Integer> {
    private static final int NODES = 5;
    private static final String DELAY = "5..15ms";
    private static final long ROUNDS = 5;
    private static final long MIX_ROUNDS = 100;
    private static final long MAX_MIX_ROUNDS = 1_000_000;
    private static final int MAX_MINUTES = 10_000;
    private static final int MAX_JOBS = 256;
    private static final int MAX_PLAN_BYTES = 64 * 1024;

    /** The options that describe a scenario. */
    private static final List<String> OF_THE_SCENARIO = List.of(
            "--nodes",
            "--faulty",
            "--byzantine",
            "--powers",
            "--delay",
            "--loss",
            "--duplication",
            "--partition",
            "--crashes",
            "--cores");

    private final Terminal terminal;
    private final List<SimulationPlugin> plugins = Applications.all(SimulationPlugin.class);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of validators. Default: 5, and with --search 4 or 7.")
    private Optional<Integer> nodes = Optional.empty();

    @Option(names = "--faulty", paramLabel = "F", description = "Number of Byzantine validators.")
    private Optional<Integer> faulty = Optional.empty();

    @Option(
            names = "--byzantine",
            paramLabel = "KIND",
            split = ",",
            description = "Byzantine behaviours, assigned round-robin; KIND+KIND combines two. Default: equivocate."
                    + " Kinds: silent, equivocate, equivocate-to-one, double-notarize, double-finalize,"
                    + " nullify-and-finalize, invalid-block, wrong-root, stale-parent, withhold,"
                    + " forge-certificates, replay, future-spam, frame, half, twins, mangle, dawdle, nullify,"
                    + " brag, chameleon, over-limit, bad-transaction, forge-evidence, signature-flood,"
                    + " split-finalize, split-notarize, sabotage, desert, change-keys, flood,"
                    + " desert-large, outwait, misname, whisper, withhold-parent, withhold-large-parent, decoy,"
                    + " censor.")
    private List<String> byzantine = new ArrayList<>();

    @Option(names = "--seed", paramLabel = "N", defaultValue = "42", description = "Random seed. Default: 42.")
    private long seed = 42;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Rounds before the network heals; it waits for --partition and --crashes. Default: 5.")
    private Optional<Long> rounds = Optional.empty();

    @Option(
            names = "--powers",
            paramLabel = "P",
            split = ",",
            description = "Voting power of each node. Default: 1 each.")
    private List<Long> powers = new ArrayList<>();

    @Option(
            names = "--delay",
            paramLabel = "TIME",
            description = "Message latency: lan, wan, 5ms, or 5..40ms. Default: 5..15ms.")
    private Optional<String> delay = Optional.empty();

    @Option(names = "--loss", paramLabel = "SHARE", description = "Fraction of messages dropped, such as 0.05.")
    private Optional<Double> loss = Optional.empty();

    @Option(names = "--duplication", paramLabel = "SHARE", description = "Fraction of messages duplicated.")
    private Optional<Double> duplication = Optional.empty();

    @Option(
            names = "--partition",
            paramLabel = "SPAN",
            description = "Time span of a network partition, and optionally its groups: 1s..5s or 1s..5s:0,1/2,3.")
    private Optional<String> partition = Optional.empty();

    @Option(names = "--crashes", paramLabel = "N", description = "Number of crashes at random times.")
    private Optional<Integer> crashes = Optional.empty();

    @Option(
            names = "--cores",
            paramLabel = "N",
            description = "Let signatures and execution take time, on N cores for each node. Default: they take none.")
    private Optional<Integer> cores = Optional.empty();

    @Option(
            names = "--scheme",
            paramLabel = "SCHEME",
            defaultValue = ChainSettings.SIMULATED,
            description = "Signature scheme, as in genesis files. Default: simulated, which is much faster.")
    private String scheme = ChainSettings.SIMULATED;

    @Option(
            names = "--mix",
            description =
                    "Generate the members, network, faults and proposals from the seed, as in a soak test. Excludes"
                            + " the options that set them; --rounds defaults to 100.")
    private boolean mix;

    @Option(
            names = "--without",
            paramLabel = "PART",
            split = ",",
            description = "With --mix: omit these parts of the scenario, as printed for a minimized failure.")
    private List<Integer> without = new ArrayList<>();

    @Option(
            names = "--stop-after",
            paramLabel = "N",
            description = "With --mix: heal the network after N rounds, keeping the fault schedule generated"
                    + " for --rounds.")
    private Optional<Long> stopAfter = Optional.empty();

    @Option(
            names = "--plan",
            paramLabel = "FILE",
            description =
                    "Run the attack that this file describes, on a timely network (simulator/docs/attack-plans.md).")
    private Optional<Path> plan = Optional.empty();

    @Option(names = "--search", description = "With --minutes: search for a plan that breaks a guarantee.")
    private boolean search;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "With --mix: run consecutive seeds for N minutes. With --search: search for as long.")
    private Optional<Integer> minutes = Optional.empty();

    @Option(names = "--jobs", paramLabel = "N", description = "With --minutes: number of parallel runs. Default: 1.")
    private Optional<Integer> jobs = Optional.empty();

    @Option(
            names = "--keep",
            paramLabel = "DIR",
            description = "With --minutes: write the traces of the first " + Soak.MAX_TRACES
                    + " failing seeds, or the plans that a search finds, to this directory.")
    private Optional<Path> keep = Optional.empty();

    @Option(names = "--trace", paramLabel = "FILE", description = "Write every event, for quorate replay.")
    private Optional<Path> trace = Optional.empty();

    @Option(names = "--html", paramLabel = "FILE", description = "Write a space-time diagram of the rounds as HTML.")
    private Optional<Path> html = Optional.empty();

    @Option(names = "--live", description = "Show each round as it happens.")
    private boolean live;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Mixin
    private final NewModuleOptions modules = new NewModuleOptions();

    public SimulateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        checkCombinations();
        checkScheme();
        SimulatedModules simulated = modules();
        int status = minutes.isPresent() ? soak(minutes.get(), simulated.setup()) : show(simulated.setup());
        return simulated.report(terminal) ? status : 1;
    }

    SimulatedModules modules() {
        return new SimulatedModules(modules, plugins);
    }

    private int show(ModuleSetup setup) {
        if (trace.isPresent() && modules.arguments().stream().anyMatch(word -> word.contains(" "))) {
            throw OperatorException.usage("simulate: with --trace, the paths of modules must not contain spaces");
        }
        if (trace.isPresent()
                && plan.filter(file -> file.toString().contains(" ")).isPresent()) {
            throw OperatorException.usage("simulate: with --trace, the path of the plan must not contain spaces");
        }
        Optional<Plan> attack = plan.map(SimulateCommand::read);
        Scenario scenario = attack.map(given -> given.scenario(seed)).orElseGet(this::scenario);
        SimulationShow show = new SimulationShow(
                terminal,
                scenario,
                setup,
                mix || attack.isPresent() ? 0 : rounds(),
                attack,
                new SimulationShow.Style(live, json));
        return show.run(trace, html, replayOptions());
    }

    private static Plan read(Path file) {
        byte[] text = FileErrors.explain("cannot read " + file, () -> TextFile.read(file, MAX_PLAN_BYTES));
        try {
            return Plan.parse(new String(text, StandardCharsets.UTF_8));
        } catch (ScenarioException e) {
            throw OperatorException.usage("simulate: " + file + ", " + e.getMessage());
        }
    }

    private void checkScheme() {
        if (!scheme.equals(ChainSettings.SIMULATED)
                && SignatureSchemes.byId(scheme).isEmpty()) {
            throw OperatorException.usage("simulate: --scheme: unknown scheme \"" + Nearest.shortened(scheme) + "\"; "
                    + Nearest.hint(scheme, SignatureSchemes.IDS));
        }
    }

    private Map<PlanSetting, Long> fixedSettings() {
        try {
            return nodes.map(count -> Map.of(PlanSetting.VALIDATORS, PlanSetting.VALIDATORS.read(count.toString())))
                    .orElse(Map.of());
        } catch (ScenarioException e) {
            throw OperatorException.usage("simulate: --nodes: " + e.getMessage());
        }
    }

    private int soak(int length, ModuleSetup setup) throws InterruptedException {
        int parallelRuns = jobs.orElse(1);
        if (length < 1 || length > MAX_MINUTES || parallelRuns < 1 || parallelRuns > MAX_JOBS) {
            throw OperatorException.usage("simulate: --minutes must be between 1 and " + MAX_MINUTES
                    + ", and --jobs between 1 and " + MAX_JOBS);
        }
        if (search) {
            long start = System.nanoTime();
            AttackSearch plans = new AttackSearch(
                    seed,
                    List.copyOf(KnownAttacks.all().values()),
                    fixedSettings(),
                    (scenario, observer) ->
                            Simulation.run(scenario, List.of(observer), setup).violation());
            return new PlanSearch(terminal, json, keep)
                    .run(
                            plans,
                            parallelRuns,
                            () -> System.nanoTime() - start
                                    < Duration.ofMinutes(length).toNanos());
        }
        return new Soak(
                        terminal,
                        checkedRounds(),
                        scheme,
                        json,
                        keep,
                        modules.arguments(),
                        plugins,
                        (scenario, observer) -> Simulation.run(scenario, List.of(observer), setup))
                .run(seed, parallelRuns, length);
    }

    /** Rejects options that contradict each other, or that have no effect without another option. */
    private void checkCombinations() {
        if (mix) {
            requireAbsent("--mix", "derives it from the seed", OF_THE_SCENARIO);
            requireAbsent("--mix", "draws its own attacks", List.of("--plan", "--search"));
        } else {
            requirePresent("--mix", List.of("--without", "--stop-after"));
        }
        if (search) {
            requireAbsent("--search", "makes its own plans", List.of("--plan"));
        } else if (!mix) {
            requirePresent("--mix or --search", List.of("--minutes"));
        }
        if (search || plan.isPresent()) {
            String option = search ? "--search" : "--plan";
            requireAbsent(
                    option,
                    "takes it from the plan",
                    OF_THE_SCENARIO.stream()
                            .filter(name -> !(search && name.equals("--nodes")))
                            .toList());
            requireAbsent(option, "takes it from the plan", List.of("--rounds", "--scheme"));
            requireAbsent(option, "does not print rounds", List.of("--live"));
        }
        if (minutes.isPresent()) {
            requireAbsent(
                    "--minutes",
                    "runs many seeds",
                    List.of("--trace", "--html", "--live", "--without", "--stop-after"));
        } else {
            requirePresent("--minutes", List.of("--jobs", "--keep", "--search"));
        }
        if (json) {
            requireAbsent("--json", "prints only at the end", List.of("--live"));
        }
        if (mix) {
            requireAbsent("--mix", "does not print rounds", List.of("--live"));
        }
    }

    private Optional<String> given(List<String> options) {
        ParseResult parsed = spec.commandLine().getParseResult();
        return options.stream().filter(parsed::hasMatchedOption).findFirst();
    }

    private void requirePresent(String other, List<String> options) {
        given(options).ifPresent(option -> {
            throw OperatorException.usage("simulate: " + option + " requires " + other);
        });
    }

    private void requireAbsent(String other, String why, List<String> options) {
        given(options).ifPresent(option -> {
            throw OperatorException.usage(
                    "simulate: " + option + " cannot be combined with " + other + ", which " + why);
        });
    }

    private long checkedRounds() {
        long count = rounds();
        if (count < 1 || count > MAX_MIX_ROUNDS) {
            throw OperatorException.usage("simulate: --rounds " + count + ": must be between 1 and " + MAX_MIX_ROUNDS);
        }
        stopAfter.filter(last -> last < 1 || last > count).ifPresent(last -> {
            throw OperatorException.usage(
                    "simulate: --stop-after " + last + ": must be between 1 and --rounds (" + count + ")");
        });
        return count;
    }

    private long rounds() {
        return rounds.orElse(mix ? MIX_ROUNDS : ROUNDS);
    }

    /** The scenario that the options describe. */
    Scenario scenario() {
        if (plan.isPresent()) {
            return read(plan.get()).scenario(seed);
        }
        try {
            if (mix) {
                Scenario whole = RandomMix.of(seed, checkedRounds(), plugins);
                TreeSet<Integer> parts = new TreeSet<>(without);
                if (!parts.isEmpty() && (parts.first() < 0 || parts.last() >= whole.parts())) {
                    throw new ScenarioException("--without: the parts of this mix are 0 to " + (whole.parts() - 1));
                }
                return whole.without(parts)
                        .withViews(stopAfter.orElse(whole.views()))
                        .withScheme(scheme);
            }
            Scenario chosen = new SimulateOptions(
                            nodes.orElse(NODES),
                            faulty.orElse(0),
                            seed,
                            rounds(),
                            powers,
                            byzantine,
                            Delays.parse(delay.orElse(DELAY)),
                            loss.orElse(0.0),
                            duplication.orElse(0.0),
                            partition,
                            crashes.orElse(0))
                    .scenario()
                    .withScheme(scheme);
            return cores.map(chosen::withCores).orElse(chosen);
        } catch (ScenarioException e) {
            throw OperatorException.usage("simulate: " + e.getMessage());
        }
    }

    private List<String> replayOptions() {
        List<String> options = new ArrayList<>(List.of("--seed", Long.toString(seed)));
        if (plan.isEmpty()) {
            options.addAll(List.of("--rounds", Long.toString(rounds())));
        }
        if (!scheme.equals(ChainSettings.SIMULATED)) {
            options.addAll(List.of("--scheme", scheme));
        }
        options.addAll(modules.arguments());
        if (plan.isPresent()) {
            options.addAll(List.of("--plan", plan.get().toString()));
            return options;
        }
        if (mix) {
            options.add("--mix");

            stopAfter.ifPresent(count -> options.addAll(List.of("--stop-after", Long.toString(count))));
            without.forEach(part -> options.addAll(List.of("--without", Integer.toString(part))));
            return options;
        }
        options.addAll(List.of("--nodes", Integer.toString(nodes.orElse(NODES))));
        options.addAll(List.of("--faulty", Integer.toString(faulty.orElse(0))));
        // The options are later split at spaces.
        byzantine.forEach(kind -> options.addAll(List.of("--byzantine", kind.replaceAll("\\s+", ""))));
        powers.forEach(power -> options.addAll(List.of("--powers", Long.toString(power))));
        options.addAll(List.of("--delay", delay.orElse(DELAY).replace(" ", "")));
        options.addAll(List.of("--loss", Double.toString(loss.orElse(0.0))));
        options.addAll(List.of("--duplication", Double.toString(duplication.orElse(0.0))));
        options.addAll(List.of("--crashes", Integer.toString(crashes.orElse(0))));
        cores.ifPresent(count -> options.addAll(List.of("--cores", Integer.toString(count))));
        partition.ifPresent(span -> options.addAll(List.of("--partition", span)));
        return options;
    }
}
