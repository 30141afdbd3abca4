package io.quorate.api.module.runtime;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Samples what modules can notice of the JDK, but its specification leaves open: how often it calls their comparators and lambdas, which are
 * metered, and a few facts about characters. A Java that differs must not run metered jars, or its node would compute other results.
 */
public final class JavaProbe {
    private static final long EXPECTED = 3437366730637815504L;

    private long digest;

    private JavaProbe() {}

    /** Whether this Java behaves in these samples as Java 25 does. */
    public static boolean passes() {
        return digest() == EXPECTED;
    }

    static long digest() {
        JavaProbe probe = new JavaProbe();
        List<Integer> numbers = IntStream.range(0, 400)
                .mapToObj(at -> at % 90 < 40 ? at : at * 7_919 % 401)
                .toList();
        probe.collections(numbers);
        probe.streams(numbers);
        probe.characters();
        return probe.digest;
    }

    private int see(int value) {
        digest = digest * 1_000_003 + value;
        return value;
    }

    private int compare(int a, int b) {
        return Integer.compare(see(a), see(b));
    }

    private record Colliding(int number, JavaProbe probe) implements Comparable<Colliding> {
        @Override
        public int compareTo(Colliding other) {
            return probe.compare(number, other.number);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Colliding that && number == that.number;
        }

        @Override
        public int hashCode() {
            return number % 3;
        }
    }

    private void collections(List<Integer> numbers) {
        Comparator<Integer> order = this::compare;
        List<Integer> sorted = new ArrayList<>(numbers);
        sorted.sort(order);
        see(Collections.binarySearch(sorted, 77, order) + Collections.max(numbers, order));
        sorted.removeIf(number -> see(number) % 2 == 0);

        TreeMap<Integer, Integer> tree = new TreeMap<>(order);
        Map<Colliding, Integer> table = new LinkedHashMap<>();
        for (int number : numbers.subList(0, 100)) {
            tree.merge(number, 1, Integer::sum);
            tree.computeIfAbsent(number + 1, this::see);
            tree.remove(number - 5);
            table.put(new Colliding(number, this), number);
        }
        tree.subMap(20, 60).forEach((key, _) -> see(key));
        see(tree.headMap(30).size() + new TreeMap<>(tree).size() + table.size());
    }

    private void streams(List<Integer> numbers) {
        see((int) numbers.stream().mapMulti(JavaProbe::pass).map(this::see).count());
        see(numbers.stream()
                .mapMulti(JavaProbe::pass)
                .map(this::see)
                .skip(3)
                .limit(5)
                .toList()
                .size());
        see(numbers.stream()
                .limit(40)
                .sorted(this::compare)
                .map(this::see)
                .findFirst()
                .orElseThrow());
        see(
                numbers.stream()
                                .flatMap(number -> Stream.of(number, -number).map(this::see))
                                .anyMatch(number -> number > 8)
                        ? 1
                        : 0);
        see(numbers.stream()
                .flatMap(number -> Stream.of(number, number).map(this::see))
                .iterator()
                .next());
        see(IntStream.iterate(1, number -> see(number) + 1)
                .takeWhile(number -> number < 9)
                .sum());
    }

    /** As a stage that {@link Stages} appends. */
    private static void pass(Integer number, Consumer<Integer> next) {
        next.accept(number);
    }

    private void characters() {
        for (int character = 0; character <= Character.MAX_VALUE; character++) {
            if (Character.isWhitespace(character) || Character.digit(character, Character.MAX_RADIX) >= 0) {
                see(character);
            }
        }
        byte[] malformed = {
            (byte) 0xc0, (byte) 0x80, (byte) 0xed, (byte) 0xa0, (byte) 0x80, (byte) 0xf0, (byte) 0x90, 'a'
        };
        see(new String(malformed, StandardCharsets.UTF_8).hashCode());
        see(Arrays.hashCode("\ud800a".getBytes(StandardCharsets.UTF_8)));
    }
}
