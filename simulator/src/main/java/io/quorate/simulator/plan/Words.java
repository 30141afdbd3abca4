package io.quorate.simulator.plan;

import io.quorate.simulator.scenario.ScenarioException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The words of one line of a plan that are still to be read. Its methods throw {@link ScenarioException} at an unexpected word. */
final class Words {
    private final Deque<String> left;

    Words(String line) {
        left = new ArrayDeque<>(List.of(line.strip().split("\\s+")));
    }

    /** The word for a constant. */
    static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Reads the next word if it is this one. */
    boolean skip(String word) {
        boolean isNext = word.equals(left.peek());
        if (isNext) {
            left.remove();
        }
        return isNext;
    }

    /** Reads the word of one of the choices. */
    <T> T oneOf(Collection<T> choices, Function<T, String> word) {
        for (T choice : choices) {
            if (skip(word.apply(choice))) {
                return choice;
            }
        }
        throw unexpected("one of " + choices.stream().map(word).collect(Collectors.joining(", ")));
    }

    <T extends Enum<T>> T oneOf(T[] constants) {
        return oneOf(List.of(constants), Words::of);
    }

    boolean hasNumber() {
        return !left.isEmpty() && Character.isDigit(left.element().charAt(0));
    }

    /** Reads a number that ends in a unit, which may be empty. Both bounds are included. */
    long number(long least, long most, String unit) {
        if (!left.isEmpty() && left.element().matches("[0-9]{1,9}" + unit)) {
            long number = Long.parseLong(left.element().replace(unit, ""));
            if (number >= least && number <= most) {
                left.remove();
                return number;
            }
        }
        throw unexpected("a number from " + least + unit + " to " + most + unit);
    }

    void expect(String word) {
        if (!skip(word)) {
            throw unexpected("\"" + word + "\"");
        }
    }

    void expectEnd() {
        if (!left.isEmpty()) {
            throw unexpected("the end of the line");
        }
    }

    private ScenarioException unexpected(String expected) {
        return new ScenarioException("found " + (left.isEmpty() ? "the end of the line" : "\"" + left.element() + "\"")
                + " in place of " + expected);
    }
}
