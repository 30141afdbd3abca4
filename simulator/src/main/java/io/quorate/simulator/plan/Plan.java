package io.quorate.simulator.plan;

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
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An attack on a timely network, by as many validators as the set tolerates. Its text has a line for each setting, behaviour and rule
 * (attack-plans.md).
 *
 * @param settings those that differ from their defaults
 * @param behaviors what the attackers do besides following the rules
 */
public record Plan(Map<PlanSetting, Long> settings, List<BehaviorKind> behaviors, List<Rule> rules) {
    private static final long DELTA_MILLIS = 250;

    /** The guarantees hold once the network has been timely for this many views. */
    private static final long SETTLING_VIEWS = 10;

    private static final int VIEWS_PER_VALIDATOR = 4;

    /** Copies the collections. */
    public Plan {
        Map<PlanSetting, Long> sorted = new EnumMap<>(PlanSetting.class);
        sorted.putAll(settings);
        sorted.entrySet().removeIf(entry -> entry.getKey().samples().get(0).equals(entry.getValue()));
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

    public long get(PlanSetting setting) {
        return settings.getOrDefault(setting, setting.samples().get(0));
    }

    public Plan with(PlanSetting setting, long value) {
        Map<PlanSetting, Long> changed = new EnumMap<>(PlanSetting.class);
        changed.putAll(settings);
        changed.put(setting, value);
        return new Plan(changed, behaviors, rules);
    }

    public Plan withRules(List<Rule> others) {
        return new Plan(settings, behaviors, others);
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
                new Fault.OnlyTimely(VIEWS_PER_VALIDATOR * validators, get(PlanSetting.PAUSE_MS)),
                new Fault.Uplinks(List.of((int) megabits)),
                new Fault.Processors(
                        (int) get(PlanSetting.CORES), get(PlanSetting.SIGNATURE_MICROS), get(PlanSetting.WORK_NANOS)),
                new Fault.LongSignatures(signatureBytes)));
        rules.forEach(rule -> faults.add(new Fault.Move(rule.toString())));
        if (sentries > 0) {
            faults.add(behindSentries(validators, sentries));
        }
        long longest = 1_000 * get(PlanSetting.DELAY_MS) / hops;
        return new Scenario(
                seed,
                Collections.nCopies(validators, 100L),
                IntStream.range(validators - (validators - 1) / 3, validators)
                        .mapToObj(node -> new ByzantineValidator(node, behaviors))
                        .toList(),
                Conditions.healthy(new Delays(
                        Delays.Kind.UNIFORM, longest - longest * get(PlanSetting.JITTER_PERCENT) / 100, longest)),
                faults,
                new ChainSettings(DELTA_MILLIS, get(PlanSetting.BLOCK_INTERVAL_MS), get(PlanSetting.EPOCH_MS)),
                new ClientLoad(false, (int) get(PlanSetting.WRITES_PER_SECOND)),
                SETTLING_VIEWS);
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
