package io.quorate.system.harness;

import io.quorate.system.harness.NodeFault.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.stream.Stream;

/** Draws the faults of a run. They depend only on the manifest and its seed. */
final class FaultSchedule {
    private static final int MAX_LEAD_MILLIS = 400;
    private static final int MAX_SECOND_KILL_MILLIS = 2_000;

    /**
     * A fault before its nodes are drawn.
     *
     * @param target {@code one}, {@code any}, {@code half}, {@code all}, or the name of a node
     */
    record Pattern(Kind kind, String target) {}

    /** @param round the steps of each round, each with the faults that overlap in it */
    record Plan(List<List<Pattern>> round, int minSeconds, int maxSeconds) {
        static Plan read(ManifestTable faults, List<NodePlan> nodes) {
            List<List<Pattern>> round = new ArrayList<>();
            for (String step : faults.texts("round")) {
                List<Pattern> patterns = Stream.of(step.split("\\+", -1))
                        .map(text -> pattern(text.strip(), faults, nodes))
                        .toList();
                faults.require(
                        patterns.size() == 1
                                || (patterns.size() == 2
                                        && patterns.get(0).kind() == Kind.PARTITION
                                        && patterns.get(1).kind() != Kind.PARTITION
                                        && patterns.get(1).kind() != Kind.LOSE_DATABASE
                                        && !patterns.get(1).kind().isAttack()),
                        "round",
                        "has \"" + step
                                + "\": only a partition can be combined, with a kill, stop, pause or power loss");
                round.add(patterns);
            }
            int min = faults.number("min-seconds", 0, 0, 3_600);
            return new Plan(round, min, faults.number("max-seconds", min, min, 3_600));
        }

        private static Pattern pattern(String text, ManifestTable faults, List<NodePlan> nodes) {
            List<Kind> kinds = Stream.of(Kind.values())
                    .filter(kind -> kind != Kind.UPGRADE)
                    .toList();
            List<String> labels = kinds.stream().map(Kind::label).toList();
            List<String> targets = new ArrayList<>(List.of("one", "any", "half", "all"));
            nodes.forEach(node -> targets.add(node.name()));
            String[] words = text.split(" +", -1);
            String has = "has \"" + text + "\": ";
            faults.require(
                    words.length == 2 && labels.contains(words[0]) && targets.contains(words[1]),
                    "round",
                    has + "write one of " + labels + ", and then one of " + targets);
            Kind kind = kinds.get(labels.indexOf(words[0]));
            String target = words[1];
            faults.require(
                    kind != Kind.PARTITION || nodes.get(0).line().isPresent(),
                    "round",
                    has + "a partition needs links, so give the nodes delay-ms and uplink-mbit");
            faults.require(
                    !kind.isAttack()
                            || nodes.stream()
                                    .anyMatch(node ->
                                            node.isValidator() && node.name().equals(target)),
                    "round",
                    has + "name the validator whose keys the attacker has");
            faults.require(kind != Kind.POWER_LOSS || target.equals("all"), "round", has + "write \"power-loss all\"");
            faults.require(
                    kind != Kind.LOSE_DATABASE
                            || (nodes.size() > 2
                                    && !List.of("any", "half", "all").contains(target)),
                    "round",
                    has + "only one node of three or more can lose its database");
            faults.require(
                    !kind.endsProcess()
                            || !List.of("one", "any", "half").contains(target)
                            || nodes.stream().anyMatch(node -> node.isValidator() && !node.spared()),
                    "round",
                    has + "all validators are spared");
            return new Pattern(kind, target);
        }

        boolean has(Kind kind) {
            return round.stream().flatMap(List::stream).anyMatch(pattern -> pattern.kind() == kind);
        }
    }

    /**
     * Faults that begin in this order, and end in the opposite order.
     *
     * @param leadMillis the time from the beginning of the loads' burst to the first fault
     * @param seconds how long the faults last at least
     * @param secondKillMillis for {@link Kind#KILL_TWICE}, the time from the start to the second kill
     */
    record Step(List<NodeFault> faults, int leadMillis, int seconds, int secondKillMillis) {
        List<NodePlan> nodes() {
            return faults.stream()
                    .flatMap(fault -> fault.nodes().stream())
                    .distinct()
                    .toList();
        }

        @Override
        public String toString() {
            return faults.isEmpty()
                    ? "no fault"
                    : String.join(" + ", faults.stream().map(Object::toString).toList()) + " for " + seconds + " s";
        }
    }

    private final Manifest manifest;
    private final Random random;
    private final Queue<NodePlan> notUpgraded = new ArrayDeque<>();

    /** The validators that the target {@code one} names next, for faults that end a process and for others. Each has its turn before any has another. */
    private final Map<Boolean, Queue<NodePlan>> turns = new HashMap<>();

    FaultSchedule(Manifest manifest) {
        this.manifest = manifest;
        this.random = new Random(manifest.seed());
        manifest.upgrade()
                .ifPresent(release -> manifest.nodes().stream()
                        .filter(node -> !node.release().equals(release))
                        .forEach(notUpgraded::add));
    }

    /** Each step of the manifest once, in a random order. In the first round, they alternate with the upgrades. */
    List<Step> nextRound() {
        List<List<Pattern>> order = new ArrayList<>(manifest.faults().round());
        Collections.shuffle(order, random);
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < order.size() || !notUpgraded.isEmpty(); i++) {
            if (!notUpgraded.isEmpty()) {
                steps.add(new Step(List.of(new NodeFault(Kind.UPGRADE, List.of(notUpgraded.remove()))), 0, 0, 0));
            }
            if (i < order.size()) {
                steps.add(draw(order.get(i)));
            }
        }
        return steps.isEmpty() ? List.of(new Step(List.of(), 0, 0, 0)) : steps;
    }

    private Step draw(List<Pattern> patterns) {
        Plan plan = manifest.faults();
        return new Step(
                patterns.stream()
                        .map(pattern -> new NodeFault(pattern.kind(), drawNodes(pattern)))
                        .toList(),
                random.nextInt(MAX_LEAD_MILLIS),
                random.nextInt(plan.minSeconds(), plan.maxSeconds() + 1),
                random.nextInt(MAX_SECOND_KILL_MILLIS));
    }

    private List<NodePlan> drawNodes(Pattern pattern) {
        List<NodePlan> candidates = new ArrayList<>(manifest.nodes());
        candidates.removeIf(node -> node.spared() && pattern.kind().endsProcess());
        Collections.shuffle(candidates, random);
        List<NodePlan> validators =
                candidates.stream().filter(NodePlan::isValidator).toList();
        return switch (pattern.target()) {
            case "one" -> {
                Queue<NodePlan> next = turns.computeIfAbsent(pattern.kind().endsProcess(), first -> new ArrayDeque<>());
                if (next.isEmpty()) {
                    next.addAll(validators);
                }
                yield List.of(next.remove());
            }
            case "any" -> candidates.stream().limit(1 + random.nextInt(2)).toList();
            case "half" ->
                validators.stream()
                        .limit((manifest.validators().size() + 1) / 2)
                        .toList();
            case "all" -> manifest.nodes();
            default ->
                manifest.nodes().stream()
                        .filter(node -> node.name().equals(pattern.target()))
                        .toList();
        };
    }
}
