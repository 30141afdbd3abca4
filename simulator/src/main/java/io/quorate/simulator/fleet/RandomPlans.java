package io.quorate.simulator.fleet;

import io.quorate.protocol.types.MessageKind;
import io.quorate.simulator.plan.Field;
import io.quorate.simulator.plan.KnownAttacks;
import io.quorate.simulator.plan.MessageTopic;
import io.quorate.simulator.plan.Plan;
import io.quorate.simulator.plan.PlanSetting;
import io.quorate.simulator.plan.Receivers;
import io.quorate.simulator.plan.Rule;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ScenarioException;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Draws plans, and changes and combines them. It can draw every rule with up to two changes. Not thread-safe. */
final class RandomPlans {
    private static final int MAX_RULES = 16;

    /** The chance of each kind of slow step. */
    private static final double SLOW_STEP = 0.08;

    /** Most of its samples are those of ordinary disks. */
    private static final double SLOW_SYNC = 0.2;

    private static final List<Integer> COUNTS = List.of(1, 1, 1, 1, 2, 3, 8, 40);
    private static final List<Long> WAITS_MILLIS = List.of(5L, 70L, 200L, 450L, 700L, 1_100L, 1_600L, 3_000L);

    private static final List<MessageTopic> VOTES = MessageTopic.ALL.stream()
            .filter(topic -> topic.kind().equals(Optional.of(MessageKind.VOTE)))
            .toList();

    /** These have no rules, because they need further nodes or connections. */
    private static final List<BehaviorKind> BEHAVIORS = List.of(BehaviorKind.CHANGE_KEYS, BehaviorKind.FLOOD);

    private final SeededRandom random;
    private final List<List<Rule>> known;

    /** @param known the attacks from which it borrows */
    RandomPlans(SeededRandom random, List<List<Rule>> known) {
        this.random = random;
        this.known = List.copyOf(known);
    }

    RandomPlans(SeededRandom random) {
        this(random, List.copyOf(KnownAttacks.all().values()));
    }

    /** Returns a few rules in a random setting. */
    Plan plan() {
        Plan plan = Plan.parse("").withRules(rules());
        for (PlanSetting setting : PlanSetting.values()) {
            if (setting.slowStep().isEmpty()
                    || random.happens(setting == PlanSetting.SYNC_MS ? SLOW_SYNC : SLOW_STEP)) {
                plan = plan.with(setting, random.pick(setting.samples()));
            }
        }
        return plan;
    }

    /** Returns up to two known attacks, and some rules that nobody has written. */
    List<Rule> rules() {
        List<Rule> rules = new ArrayList<>();
        for (int count = known.isEmpty() ? 0 : random.below(3); count > 0; count--) {
            rules.addAll(random.pick(known));
        }
        for (int count = random.between(1, 4); count > 0; count--) {
            rules.add(random.below(rules.size() + 1), rule());
        }
        return rules;
    }

    /** Returns a plan that differs in one respect, or has taken rules from another. */
    Plan changed(Plan plan, Plan other) {
        List<Rule> rules = new ArrayList<>(plan.rules());
        int at = random.below(rules.size() + 1);
        boolean hasRule = at < rules.size();
        switch (random.below(8)) {
            case 0, 1 -> {
                PlanSetting setting = random.pick(List.of(PlanSetting.values()));
                return random.happens(0.05)
                        ? withOtherBehaviors(plan)
                        : plan.with(setting, random.pick(setting.samples()));
            }
            case 2 ->
                rules.addAll(
                        at,
                        other.rules().stream()
                                .filter(any -> random.happens(0.7))
                                .toList());
            case 3 -> rules.addAll(at, known.isEmpty() ? List.of(rule()) : random.pick(known));
            case 4 -> rules.removeIf(any -> random.happens(0.25));
            case 5 -> rules.add(at, rule());
            default ->
                rules.add(at, hasRule ? changed(random.happens(0.7) ? rules.remove(at) : rules.get(at)) : rule());
        }
        while (rules.size() > MAX_RULES) {
            rules.remove(random.below(rules.size()));
        }
        return plan.withRules(rules);
    }

    private Plan withOtherBehaviors(Plan plan) {
        return new Plan(
                plan.settings(),
                BEHAVIORS.stream().filter(any -> random.happens(0.4)).toList(),
                plan.rules());
    }

    private Rule rule() {
        while (true) {
            Rule.Action action = random.happens(0.3) ? Rule.Action.SEND : pick(Rule.Action.values());
            MessageTopic topic = action == Rule.Action.ABSTAIN ? random.pick(VOTES) : topic();
            try {
                return normal(new Rule(
                        action,
                        topic,
                        random.pick(COUNTS),
                        changes(topic),
                        receivers(),
                        delay(),
                        trigger(topic),
                        views()));
            } catch (ScenarioException e) {
                // The parts do not fit together, so others are drawn.
            }
        }
    }

    private Rule changed(Rule rule) {
        while (true) {
            int part = random.below(9);
            try {
                Rule other = normal(new Rule(
                        part == 0 ? pick(Rule.Action.values()) : rule.action(),
                        rule.topic(),
                        part == 1 ? random.pick(COUNTS) : rule.count(),
                        part == 2
                                ? changes(rule.topic())
                                : part > 6 ? withOtherValues(rule.variants()) : rule.variants(),
                        part == 3 ? receivers() : rule.receivers(),
                        part == 4 ? delay() : rule.delay(),
                        part == 5 ? trigger(rule.topic()) : rule.trigger(),
                        part == 6 ? views() : rule.views()));
                if (!other.equals(rule)) {
                    return other;
                }
            } catch (ScenarioException e) {
                // The new part does not fit, so another is drawn.
            }
        }
    }

    private List<List<Rule.Change>> withOtherValues(List<List<Rule.Change>> variants) {
        return variants.stream()
                .map(changes -> changes.stream()
                        .map(change -> new Rule.Change(
                                change.field(), random.pick(change.field().values())))
                        .toList())
                .toList();
    }

    /** Drops the parts that the action does not use. */
    private static Rule normal(Rule rule) {
        return Rule.parse(rule.toString());
    }

    /** The attacker's own proposal is drawn most often, since only as leader can it say something new. */
    private MessageTopic topic() {
        MessageTopic proposal =
                new MessageTopic(MessageTopic.Origin.OWN, Optional.of(MessageKind.PROPOSAL), Optional.empty());
        return random.happens(0.3)
                ? proposal
                : random.pick(MessageTopic.ALL)
                        .from(random.happens(0.5) ? MessageTopic.Origin.ANY : pick(MessageTopic.Origin.values()));
    }

    private List<List<Rule.Change>> changes(MessageTopic topic) {
        if (topic.kind().isEmpty() || random.happens(0.3)) {
            return List.of();
        }
        // A field with more values is drawn more often.
        List<Rule.Change> all = Field.of(topic.kind().get()).stream()
                .flatMap(field -> field.values().stream().map(value -> new Rule.Change(field, value)))
                .toList();
        return List.of(Stream.generate(() -> random.pick(all))
                .limit(random.happens(0.7) ? 1 : 2)
                .toList());
    }

    private Receivers receivers() {
        if (random.happens(0.3)) {
            return Receivers.ALL;
        }
        Receivers.Role role = random.happens(0.4) ? Receivers.Role.SUCCESSOR : pick(Receivers.Role.values());
        return new Receivers(role, role != Receivers.Role.ALL && role != Receivers.Role.ITSELF && random.happens(0.3));
    }

    private Rule.Wait delay() {
        return random.happens(0.5) ? Rule.Wait.NONE : new Rule.Wait(random.pick(WAITS_MILLIS), random.happens(0.2));
    }

    /** A further message does most beside the real one of its kind. */
    private Rule.Trigger trigger(MessageTopic sent) {
        return random.happens(0.3)
                ? new Rule.Trigger(Rule.Event.SENDING, sent)
                : new Rule.Trigger(pick(Rule.Event.values()), topic());
    }

    private Rule.Views views() {
        return random.happens(0.6) ? Rule.Views.ALL_VIEWS : pick(Rule.Views.values());
    }

    private <T> T pick(T[] choices) {
        return random.pick(List.of(choices));
    }
}
