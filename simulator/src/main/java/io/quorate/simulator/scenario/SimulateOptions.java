package io.quorate.simulator.scenario;

import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The options of {@code quorate simulate}, from which a {@link Scenario} is made. Empty options have defaults.
 *
 * @param powers voting powers of the nodes; empty: 1 each
 * @param byzantine behaviors of the faulty nodes, assigned in turn; a plus joins several behaviors of one node
 * @param partition {@code FROM..UNTIL} in seconds or milliseconds, optionally followed by the sides: {@code :0,1/2,3}
 */
public record SimulateOptions(
        int nodes,
        int faulty,
        long seed,
        long rounds,
        List<Long> powers,
        List<String> byzantine,
        Delays delays,
        double loss,
        double duplication,
        Optional<String> partition,
        int crashes) {
    private static final Pattern SPAN =
            Pattern.compile("(\\d{1,7})(ms|s)?\\.\\.(\\d{1,7})(ms|s)(?::([0-9,]+(?:/[0-9,]+)+))?");
    private static final long MAX_ROUNDS = 1_000_000;
    /** All nodes have started by then. An earlier kill would have no effect. */
    private static final long STARTUP_MILLIS = 50;

    /**
     * Maximum time between the planned time of a kill and the kill itself, which waits for a call to disk or network.
     */
    private static final long KILL_DELAY_MILLIS = 2_500;

    /** Approximate delay between two regions. */
    private static final long REGION_MICROS = 80_000;

    /** Copies the lists. */
    public SimulateOptions {
        powers = List.copyOf(powers);
        byzantine = List.copyOf(byzantine);
    }

    /**
     * The scenario.
     *
     * @throws ScenarioException if an option is invalid
     */
    public Scenario scenario() {
        check();
        SeededRandom random = SeededRandom.of(seed, "options");
        List<Long> allPowers = new ArrayList<>(powers);
        while (allPowers.size() < nodes) {
            allPowers.add(1L);
        }
        List<Fault> faults = new ArrayList<>();
        partition.ifPresent(text -> faults.add(partition(text, random)));
        faults.addAll(crashes(random));
        return new Scenario(
                seed,
                allPowers,
                // The label seeds the generator: another one would change what each seed means.
                byzantineValidators(SeededRandom.of(seed, "liars")),
                new Conditions(delays, loss, duplication, 0),
                faults,
                ChainSettings.DEVELOPMENT,
                ClientLoad.DEMO,
                rounds + 1,
                faults.stream().mapToLong(SimulateOptions::endMillis).max().orElse(0),
                0,
                false);
    }

    /**
     * Crashes at random times during the rounds. Crashes of the same node don't overlap, since a node that is down
     * cannot be killed.
     */
    private List<Fault> crashes(SeededRandom random) {
        List<Fault> kills = new ArrayList<>();
        long[] up = new long[nodes];
        Arrays.fill(up, STARTUP_MILLIS);
        for (int i = 0; i < crashes; i++) {
            long drawn = STARTUP_MILLIS + random.below(Math.max(1, rounds * roundMicros() / 1_000));
            int node = random.below(nodes);
            Fault.Crash kill = new Fault.Crash(
                    Math.max(drawn, up[node]),
                    node,
                    random.below(40),
                    random.happens(0.5),
                    random.between(100L, 2_000L));
            kills.add(kill);
            up[node] = endMillis(kill);
        }
        return kills;
    }

    private static long endMillis(Fault fault) {
        return fault instanceof Fault.Crash kill
                ? kill.atMillis() + KILL_DELAY_MILLIS + kill.downMillis()
                : ((Fault.Partition) fault).untilMillis();
    }

    /** Approximate duration of a round: three message delays. */
    private long roundMicros() {
        long far = delays.kind() == Delays.Kind.REGIONS ? REGION_MICROS : 0;
        return 3 * (far + (delays.minMicros() + delays.maxMicros()) / 2);
    }

    private void check() {
        if (nodes < 1 || nodes > Scenario.MAX_NODES) {
            throw new ScenarioException("--nodes " + nodes + ": give a number from 1 to " + Scenario.MAX_NODES);
        }
        if (faulty < 0) {
            throw new ScenarioException("--faulty " + faulty + ": give a number from 0 to --nodes");
        }
        if (faulty > nodes) {
            throw new ScenarioException("--faulty " + faulty + " is more than --nodes " + nodes);
        }
        if (rounds < 1 || rounds > MAX_ROUNDS) {
            throw new ScenarioException("--rounds " + rounds + ": give a number from 1 to " + MAX_ROUNDS);
        }
        if (!powers.isEmpty() && powers.size() != nodes) {
            throw new ScenarioException("--powers names " + powers.size() + " powers for " + nodes + " nodes");
        }
        if (powers.stream().anyMatch(power -> power < 1 || power > 1L << 40)) {
            throw new ScenarioException("--powers: each is from 1 to 2^40");
        }
        if (crashes < 0 || crashes > 10_000) {
            throw new ScenarioException("--crashes " + crashes + ": give a number from 0 to 10000");
        }
        if (faulty == 0 && !byzantine.isEmpty()) {
            throw new ScenarioException("--byzantine needs --faulty N: the number of Byzantine nodes");
        }
        if (byzantine.size() > faulty) {
            throw new ScenarioException("--byzantine names " + byzantine.size() + " kinds for --faulty " + faulty
                    + ": give more nodes, or join kinds with +");
        }
    }

    private List<ByzantineValidator> byzantineValidators(SeededRandom random) {
        List<List<BehaviorKind>> behaviors = new ArrayList<>();
        for (String names : byzantine) {
            List<BehaviorKind> together = new ArrayList<>();
            for (String name : names.split("\\+", -1)) {
                together.add(BehaviorKind.ofLabel(name.strip())
                        .orElseThrow(() -> new ScenarioException("--byzantine " + name.strip()
                                + ": unknown; give some of " + String.join(", ", BehaviorKind.labels()))));
            }
            behaviors.add(together);
        }
        if (behaviors.isEmpty()) {
            behaviors.add(List.of(BehaviorKind.EQUIVOCATE));
        }
        TreeSet<Integer> chosen = new TreeSet<>();
        while (chosen.size() < faulty) {
            chosen.add(random.below(nodes));
        }
        List<ByzantineValidator> byzantineValidators = new ArrayList<>();
        for (int node : chosen) {
            byzantineValidators.add(
                    new ByzantineValidator(node, behaviors.get(byzantineValidators.size() % behaviors.size())));
        }
        return byzantineValidators;
    }

    private Fault partition(String text, SeededRandom random) {
        Matcher matcher = SPAN.matcher(text);
        if (!matcher.matches()) {
            throw new ScenarioException("--partition " + text
                    + ": give FROM..UNTIL, such as 500ms..5s, and perhaps the sides: 500ms..5s:0,1/2,3");
        }
        String unit = matcher.group(2) == null ? matcher.group(4) : matcher.group(2);
        long from = millis(matcher.group(1), unit);
        long until = millis(matcher.group(3), matcher.group(4));
        if (until <= from) {
            throw new ScenarioException("--partition " + text + ": it ends before it begins");
        }
        List<Integer> sides = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            sides.add(matcher.group(5) == null ? random.below(2) : 0);
        }
        if (matcher.group(5) != null) {
            TreeSet<Integer> placed = new TreeSet<>();
            String[] groups = matcher.group(5).split("/", -1);
            for (int side = 0; side < groups.length; side++) {
                for (String node : groups[side].split(",", -1)) {
                    if (node.isEmpty() || node.length() > 4 || Integer.parseInt(node) >= nodes) {
                        throw new ScenarioException("--partition " + text + ": there is no node \"" + node + "\"");
                    }
                    if (!placed.add(Integer.parseInt(node))) {
                        throw new ScenarioException(
                                "--partition " + text + ": it names node " + node + " twice; give it one side");
                    }
                    sides.set(Integer.parseInt(node), side);
                }
            }
            for (int node = 0; node < nodes; node++) {
                if (!placed.contains(node)) {
                    throw new ScenarioException(
                            "--partition " + text + ": it leaves out node " + node + "; give it a side");
                }
            }
        }
        if (nodes > 1 && sides.stream().distinct().count() == 1) {
            sides.set(random.below(nodes), 1 - sides.getFirst());
        }
        return new Fault.Partition(from, until, sides, false);
    }

    private static long millis(String number, String unit) {
        return Long.parseLong(number) * (unit.equals("s") ? 1_000 : 1);
    }
}
