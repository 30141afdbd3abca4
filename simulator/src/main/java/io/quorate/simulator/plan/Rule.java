package io.quorate.simulator.plan;

import io.quorate.protocol.types.MessageKind;
import io.quorate.simulator.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One move of an attacker: what is done to which message, for whom, and when. Its text has the parts in the order of this record
 * (attack-plans.md, Rules), as in {@code send own proposal 2 times with time next to successor after 70ms on sending own proposal}.
 *
 * @param count the number of messages that are sent or repeated
 * @param variants the alternative lists of changes, of which one is drawn each time
 */
public record Rule(
        Action action,
        MessageTopic topic,
        int count,
        List<List<Change>> variants,
        Receivers receivers,
        Wait delay,
        Trigger trigger,
        Views views) {
    private static final int MAX_COUNT = 100;
    private static final long MAX_WAIT_MILLIS = 60_000;

    /** The first four act on a message that the attacker's replica sends, and the next two have a {@link Trigger} of their own. */
    public enum Action {
        WITHHOLD,
        DELAY,
        REPEAT,
        CHANGE,
        SEND,
        RECONNECT,
        /** The replica does not sign the vote. A vote that is only withheld still counts in the attacker's own certificates. */
        ABSTAIN;

        public boolean hasTrigger() {
            return this == SEND || this == RECONNECT;
        }
    }

    /** Gives a field another value. Whatever the attacker can sign is then signed again. */
    public record Change(Field field, Value value) {}

    /** The time for which a message is held back. A random one is drawn anew for each message, up to {@code millis}. */
    public record Wait(long millis, boolean isRandom) {
        public static final Wait NONE = new Wait(0, false);
    }

    /** What makes the attacker act. */
    public enum Event {
        /** Its replica sends a message to one of the receivers. */
        SENDING,
        RECEIVING,
        /** Its replica has entered a view. */
        VIEW,
        /** A tenth of a second has passed. */
        TICK;

        public boolean hasMessage() {
            return this == SENDING || this == RECEIVING;
        }
    }

    /** An event, and the messages that count if it has one. */
    public record Trigger(Event event, MessageTopic topic) {}

    /** The views in which a rule applies. The view of a message with a vote is that of the vote. */
    public enum Views {
        ALL_VIEWS(""),
        OWN_VIEWS("in its own views, "),
        OTHER_VIEWS("in the views of others, "),
        VIEWS_BEFORE_OWN("in the view before each of its own, "),
        VIEWS_AFTER_OWN("in the view after each of its own, "),
        SOME_VIEWS("in a random half of the views, ");

        private final String description;

        Views(String description) {
            this.description = description;
        }
    }

    /** Copies the lists. */
    public Rule {
        variants = variants.stream().map(List::copyOf).toList();
    }

    /**
     * Reads a rule.
     *
     * @throws ScenarioException with the first word that is wrong, and those that would be right
     */
    public static Rule parse(String text) {
        Words words = new Words(text);
        Action action = words.oneOf(Action.values());
        if (action == Action.ABSTAIN) {
            words.expect("from");
        }
        MessageTopic topic = action == Action.RECONNECT ? MessageTopic.ALL.getFirst() : MessageTopic.read(words);
        if (action == Action.ABSTAIN && !topic.kind().equals(Optional.of(MessageKind.VOTE))) {
            throw new ScenarioException("a validator can abstain only from a vote, notarize, nullify or finalize");
        }
        int count = 1;
        if ((action == Action.SEND || action == Action.REPEAT) && words.hasNumber()) {
            count = (int) words.number(1, MAX_COUNT, "");
            words.expect("times");
        }
        List<List<Change>> variants = List.of();
        if (action == Action.CHANGE) {
            words.expect("with");
        }
        if (action == Action.CHANGE || (action == Action.SEND && words.skip("with"))) {
            variants = readVariants(words, topic);
        }
        Receivers receivers = action != Action.ABSTAIN && words.skip("to") ? Receivers.read(words) : Receivers.ALL;
        Wait delay = action == Action.DELAY || action == Action.REPEAT || action == Action.SEND
                ? readWait(words)
                : Wait.NONE;
        if (action == Action.DELAY && delay.equals(Wait.NONE)) {
            throw new ScenarioException("a delay needs a time, such as \"after 300ms\" or \"within 300ms\"");
        }
        Trigger trigger = action.hasTrigger() ? readTrigger(words) : new Trigger(Event.SENDING, topic);
        Views views = words.skip("in") ? words.oneOf(Views.values()) : Views.ALL_VIEWS;
        words.expectEnd();
        if (trigger.topic().origin() == MessageTopic.Origin.OLD) {
            throw new ScenarioException("only the message that a rule sends can be \"old\"");
        }
        return new Rule(action, topic, count, variants, receivers, delay, trigger, views);
    }

    private static List<List<Change>> readVariants(Words words, MessageTopic topic) {
        Optional<MessageKind> kind = topic.kind();
        if (kind.isEmpty()) {
            throw new ScenarioException("to change a field, name one kind of message, such as proposal");
        }
        List<List<Change>> variants = new ArrayList<>();
        do {
            List<Change> changes = new ArrayList<>();
            do {
                Field field = words.oneOf(Field.of(kind.get()), Field::name);
                changes.add(new Change(field, words.oneOf(field.values(), Words::of)));
            } while (words.skip("and"));
            variants.add(changes);
        } while (words.skip("or"));
        return variants;
    }

    private static Wait readWait(Words words) {
        boolean isRandom = words.skip("within");
        return isRandom || words.skip("after") ? new Wait(words.number(1, MAX_WAIT_MILLIS, "ms"), isRandom) : Wait.NONE;
    }

    private static Trigger readTrigger(Words words) {
        words.expect("on");
        Event event = words.oneOf(Event.values());
        return new Trigger(event, event.hasMessage() ? MessageTopic.read(words) : MessageTopic.ALL.getFirst());
    }

    /** Returns the rule as a sentence about the attacker. */
    public String describe() {
        String changes = variants(change -> "its " + change.field().name().replaceAll("[-.]", " ") + " replaced by "
                + change.value().describe());
        String to = receivers.describe();
        String time =
                delay.equals(Wait.NONE) ? "" : (delay.isRandom() ? " within " : " after ") + delay.millis() + " ms";
        String times = count == 1 ? "" : " " + count + " times";
        String when = switch (trigger.event()) {
            case SENDING -> "whenever its replica sends a " + trigger.topic().describe();
            case RECEIVING -> "whenever it receives a " + trigger.topic().describe();
            case VIEW -> "whenever it enters a view";
            case TICK -> "ten times a second";
        };
        String each = "every " + topic.describe();
        String sentence = views.description + "it "
                + switch (action) {
                    case WITHHOLD -> "withholds " + each + " from " + to;
                    case DELAY -> "gives " + each + " to " + to + " only" + time;
                    case REPEAT -> "repeats " + each + times + " to " + to + time;
                    case CHANGE -> "gives " + each + " to " + to + changes;
                    case SEND -> "sends a " + topic.describe() + times + " to " + to + time + changes + ", " + when;
                    case RECONNECT -> "reconnects to " + to + ", " + when;
                    case ABSTAIN -> "abstains from " + each;
                };
        return "I" + sentence.substring(1) + ".";
    }

    private String variants(Function<Change, String> text) {
        return variants.isEmpty()
                ? ""
                : variants.stream()
                        .map(changes -> changes.stream().map(text).collect(Collectors.joining(" and ")))
                        .collect(Collectors.joining(" or ", " with ", ""));
    }

    /** Returns the text that {@link #parse} reads. It leaves out the parts that the action does not use. */
    @Override
    public String toString() {
        boolean sends = action == Action.SEND;
        boolean multiplies = sends || action == Action.REPEAT;
        boolean waits = (multiplies || action == Action.DELAY) && !delay.equals(Wait.NONE);
        return Words.of(action)
                + (action == Action.ABSTAIN ? " from" : "")
                + (action == Action.RECONNECT ? "" : " " + topic)
                + (multiplies && count > 1 ? " " + count + " times" : "")
                + (sends || action == Action.CHANGE
                        ? variants(change -> change.field().name() + " " + Words.of(change.value()))
                        : "")
                + (receivers.equals(Receivers.ALL) || action == Action.ABSTAIN ? "" : " to " + receivers)
                + (waits ? (delay.isRandom() ? " within " : " after ") + delay.millis() + "ms" : "")
                + (action.hasTrigger() ? " on " + Words.of(trigger.event()) : "")
                + (action.hasTrigger() && trigger.event().hasMessage() ? " " + trigger.topic() : "")
                + (views == Views.ALL_VIEWS ? "" : " in " + Words.of(views));
    }
}
