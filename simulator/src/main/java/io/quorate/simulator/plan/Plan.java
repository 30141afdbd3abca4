package io.quorate.simulator.plan;

import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.GraphLink;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scenario.ScenarioException;
import io.quorate.simulator.scheme.SimulatedScheme;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An attack by as many validators as the set tolerates, or a run of honest ones if it has neither a behaviour nor a rule. Its text has a
 * line for each setting, behaviour and rule (attack-plans.md).
 *
 * @param settings those that differ from their defaults
 * @param behaviors what the attackers do besides following the rules
 */
public record Plan(Map<PlanSetting, Long> settings, List<BehaviorKind> behaviors, List<Rule> rules) {
    private static final long DELTA_MILLIS = 250;

    /** After this many views all validators sign, and know who is silent. */
    private static final long SETTLING_VIEWS = 10;

    private static final long LEAST_STAKE = 100;
    private static final long STEPS_PER_VIEW = 6;
    private static final long SYNCS_PER_EPOCH = 10;
    private static final long MILLIS_PER_FAULTY_LEADER = 60_000;

    /** No simulated validator of a plan has a snapshot to offer. */
    private static final Rule HARMLESS = Rule.parse("withhold snapshot");

    /** Copies the collections. */
    public Plan {
        Map<PlanSetting, Long> sorted = new EnumMap<>(PlanSetting.class);
        sorted.putAll(settings);
        sorted.entrySet().removeIf(entry -> entry.getKey().samples().getFirst().equals(entry.getValue()));
        settings = Collections.unmodifiableMap(sorted);
        behaviors = List.copyOf(behaviors);
        rules = List.copyOf(rules);
    }

    /**
     * Reads a plan. A {@code #} begins a comment, and a semicolon ends a line too.
     *
     * @throws ScenarioException with the number of the first line that is wrong
     */
    public static Plan parse(String text) {
        Map<PlanSetting, Long> settings = new EnumMap<>(PlanSetting.class);
        List<BehaviorKind> behaviors = new ArrayList<>();
        List<Rule> rules = new ArrayList<>();
        List<String> lines = text.lines().toList();
        for (int number = 1; number <= lines.size(); number++) {
            for (String line : lines.get(number - 1).replaceAll("#.*", "").split(";", -1)) {
                try {
                    Words words = new Words(line);
                    if (words.skip("set")) {
                        PlanSetting setting = words.oneOf(PlanSetting.values());
                        settings.put(setting, setting.read(words));
                        if (slowSteps(settings).size() > 1) {
                            throw new ScenarioException("only one step can be slow, and an earlier line names another");
                        }
                        words.expectEnd();
                    } else if (words.skip("byzantine")) {
                        behaviors.add(words.oneOf(BehaviorKind.values()));
                        words.expectEnd();
                    } else if (!line.isBlank()) {
                        rules.add(Rule.parse(line));
                    }
                } catch (ScenarioException e) {
                    throw new ScenarioException("line " + number + ": " + e.getMessage());
                }
            }
        }
        return new Plan(settings, behaviors, rules);
    }

    private static List<Fault.SlowStep> slowSteps(Map<PlanSetting, Long> settings) {
        return settings.entrySet().stream()
                .filter(setting -> setting.getValue() > 0)
                .flatMap(setting ->
                        setting.getKey().slowStep().map(step -> new Fault.SlowStep(step, setting.getValue())).stream())
                .toList();
    }

    public long get(PlanSetting setting) {
        return settings.getOrDefault(setting, setting.samples().getFirst());
    }

    /** Returns this plan with another setting. A slow step replaces any other. */
    public Plan with(PlanSetting setting, long value) {
        Map<PlanSetting, Long> changed = new EnumMap<>(PlanSetting.class);
        changed.putAll(settings);
        if (setting.slowStep().isPresent()) {
            changed.keySet().removeIf(other -> other.slowStep().isPresent());
        }
        changed.put(setting, value);
        return new Plan(changed, behaviors, rules);
    }

    public Plan withRules(List<Rule> others) {
        return new Plan(settings, behaviors, others);
    }

    /** Returns the same plan with as many attackers, who behave honestly. */
    public Plan withoutAttack() {
        return rules.isEmpty() && behaviors.isEmpty() ? this : new Plan(settings, List.of(), List.of(HARMLESS));
    }

    /** Returns the run of this plan with a seed, which decides the order of the leaders and every random choice. */
    public Scenario scenario(long seed) {
        int validators = (int) get(PlanSetting.VALIDATORS);
        int signatureBytes = (int) get(PlanSetting.SIGNATURE_BYTES);
        long blockBits = 8L * ChainSettings.blockBytes(new SimulatedScheme(seed, signatureBytes));
        int sentries = (int) get(PlanSetting.SENTRIES);
        // The conditions of the guarantees apply to a whole path, so each of its links is that much faster.
        int hops = sentries == 0 ? 1 : 2;
        long megabits = 1
                + blockBits
                        * hops
                        * (validators + sentries - 1)
                        * get(PlanSetting.UPLINK_PERCENT)
                        / (100_000 * DELTA_MILLIS);
        List<Fault> faults = new ArrayList<>(List.of(
                new Fault.OnlyTimely(
                        (int) get(PlanSetting.TURNS) * validators,
                        get(PlanSetting.PAUSE_MS),
                        (int) get(PlanSetting.STEADY_PER_SECOND),
                        (int) get(PlanSetting.FULL_DISKS)),
                new Fault.Uplinks(List.of((int) megabits)),
                new Fault.Processors(
                        (int) get(PlanSetting.CORES), get(PlanSetting.SIGNATURE_MICROS), get(PlanSetting.WORK_NANOS)),
                new Fault.LongSignatures(signatureBytes)));
        rules.forEach(rule -> faults.add(new Fault.Move(rule.toString())));
        faults.addAll(slowSteps(settings));
        if (get(PlanSetting.RESTARTS) > 0) {
            faults.add(new Fault.Restarts((int) get(PlanSetting.RESTARTS), get(PlanSetting.DOWN_MS)));
        }
        if (sentries > 0) {
            faults.add(behindSentries(validators, sentries));
        }
        long longest = 1_000 * get(PlanSetting.DELAY_MS) / hops;
        int attackers = rules.isEmpty() && behaviors.isEmpty() ? 0 : (validators - 1) / 3;
        return new Scenario(
                seed,
                stakes(validators - attackers, attackers, SeededRandom.of(seed, "stakes")),
                IntStream.range(validators - attackers, validators)
                        .mapToObj(node -> new ByzantineValidator(node, behaviors))
                        .toList(),
                Conditions.healthy(new Delays(
                        Delays.Kind.UNIFORM, longest - longest * get(PlanSetting.JITTER_PERCENT) / 100, longest)),
                faults,
                new ChainSettings(DELTA_MILLIS, get(PlanSetting.BLOCK_INTERVAL_MS), epochMillis(validators)),
                new ClientLoad(false, (int) get(PlanSetting.WRITES_PER_SECOND)),
                SETTLING_VIEWS);
    }

    /**
     * consensus.md, Timers: only long epochs let the timer grow beyond 30 s, which a view with several slow steps needs. A node that
     * catches up also syncs in each epoch. A leader with a full disk proposes no write, so it could help the attackers to fill a short one.
     */
    private long epochMillis(int validators) {
        long view = STEPS_PER_VIEW
                * slowSteps(settings).stream().mapToLong(Fault.SlowStep::millis).sum();
        return Collections.max(List.of(
                get(PlanSetting.EPOCH_MS),
                MILLIS_PER_FAULTY_LEADER * get(PlanSetting.FULL_DISKS),
                SYNCS_PER_EPOCH * get(PlanSetting.SYNC_MS),
                view > ConsensusConfig.USUAL_TIMER_LIMIT.toMillis() ? view * validators / 2 : 0L));
    }

    /** Attackers among unequal validators usually have all the stake that the set tolerates, so that a quorum needs every honest one. */
    private List<Long> stakes(int honest, int attackers, SeededRandom random) {
        long ratio = get(PlanSetting.STAKE_RATIO);
        if (ratio == 1) {
            return Collections.nCopies(honest + attackers, LEAST_STAKE);
        }
        List<Long> stakes = new ArrayList<>();
        for (int i = 0; i < honest; i++) {
            stakes.add(random.between(LEAST_STAKE, ratio * LEAST_STAKE));
        }
        long tolerated = (stakes.stream().mapToLong(Long::longValue).sum() - 1) / 2;
        long faulty = random.happens(0.7) ? tolerated : random.between(LEAST_STAKE, tolerated);
        for (int i = 0; i < attackers; i++) {
            stakes.add(faulty / attackers);
        }
        return stakes;
    }

    /** Returns a full mesh, except that validator 0 is connected only to its sentries. */
    private static Fault.Graph behindSentries(int validators, int sentries) {
        List<GraphLink> links = new ArrayList<>();
        for (int one = 0; one < validators + sentries; one++) {
            for (int other = one == 0 ? validators : one + 1; other < validators + sentries; other++) {
                links.add(new GraphLink(one, other));
            }
        }
        return new Fault.Graph(Collections.nCopies(sentries, 0), links);
    }

    /** Returns a paragraph about the setting, and then a sentence for each behaviour and rule. */
    public List<String> describe() {
        List<String> paragraphs = new ArrayList<>();
        paragraphs.add(String.join(
                " ",
                Stream.of(PlanSetting.values())
                        .filter(setting -> setting.slowStep().isEmpty() || get(setting) > 0)
                        .map(setting -> setting.describe(get(setting)))
                        .toList()));
        behaviors.forEach(kind -> paragraphs.add("It has the behaviour " + kind + "."));
        rules.forEach(rule -> paragraphs.add(rule.describe()));
        return paragraphs;
    }

    /** Returns the text that {@link #parse} reads. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        settings.forEach((setting, value) -> text.append("set " + Words.of(setting) + " " + value + "\n"));
        behaviors.forEach(kind -> text.append("byzantine " + kind + "\n"));
        rules.forEach(rule -> text.append(rule + "\n"));
        return text.toString();
    }
}
