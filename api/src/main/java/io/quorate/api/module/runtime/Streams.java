package io.quorate.api.module.runtime;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stands in for the operations and collectors that compare, hash or join elements. They charge for each, and keep the stream's order. Stateless. */
@SuppressWarnings("HashKeys") // the module chooses the keys: see metering.md, Limits
public final class Streams {
    private Streams() {}

    public static <T> Stream<T> distinct(Stream<T> stream) {
        return stream.map(Streams::key).distinct();
    }

    public static <T> Stream<T> sorted(Stream<T> stream) {
        return stream.map(Streams::ordered).sorted();
    }

    public static <T> Stream<T> sorted(Stream<T> stream, Comparator<? super T> order) {
        return stream.map(Streams::ordered).sorted(order);
    }

    public static <T> Optional<T> min(Stream<T> stream, Comparator<? super T> order) {
        return stream.map(Streams::compared).min(order);
    }

    public static <T> Optional<T> max(Stream<T> stream, Comparator<? super T> order) {
        return stream.map(Streams::compared).max(order);
    }

    public static <T> Collector<T, ?, Set<T>> toSet() {
        return toCollection(LinkedHashSet::new);
    }

    public static <T> Collector<T, ?, Set<Object>> toUnmodifiableSet() {
        return Collectors.collectingAndThen(Collectors.toList(), Ordered::setCopyOf);
    }

    public static <T, C extends Collection<T>> Collector<T, ?, C> toCollection(Supplier<C> factory) {
        return Collector.of(
                factory,
                (all, element) -> {
                    Charge.insert(Meter.current(), all, element);
                    all.add(element);
                },
                (_, _) -> {
                    throw new IllegalStateException("no stream of a module is parallel");
                });
    }

    public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(Function<T, K> key, Function<T, V> value) {
        Function<T, V> present = value.andThen(Objects::requireNonNull);
        return toMap(key, present, (_, _) -> {
            throw new IllegalStateException("two elements have the same key");
        });
    }

    public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(
            Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge) {
        return toMap(key, value, merge, LinkedHashMap::new);
    }

    public static <T, K, V, M extends Map<K, V>> Collector<T, ?, M> toMap(
            Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge, Supplier<M> factory) {
        return Collectors.toMap(key.andThen(Streams::key), value, merge, factory);
    }

    public static <T, K, V> Collector<T, ?, Map<Object, Object>> toUnmodifiableMap(
            Function<T, K> key, Function<T, V> value) {
        return Collectors.collectingAndThen(toMap(key, value), Ordered::mapCopyOf);
    }

    public static <T, K, V> Collector<T, ?, Map<Object, Object>> toUnmodifiableMap(
            Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge) {
        return Collectors.collectingAndThen(toMap(key, value, merge), Ordered::mapCopyOf);
    }

    public static <T, K> Collector<T, ?, ?> groupingBy(Function<T, K> key) {
        return groupingBy(key, Collectors.toList());
    }

    public static <T, K, A, D> Collector<T, ?, Map<K, D>> groupingBy(Function<T, K> key, Collector<T, A, D> groups) {
        return groupingBy(key, LinkedHashMap::new, groups);
    }

    public static <T, K, A, D, M extends Map<K, D>> Collector<T, ?, M> groupingBy(
            Function<T, K> key, Supplier<M> factory, Collector<T, A, D> groups) {
        return Collectors.groupingBy(key.andThen(Streams::key), factory, groups);
    }

    public static Collector<CharSequence, ?, String> joining() {
        return joining("");
    }

    public static Collector<CharSequence, ?, String> joining(CharSequence delimiter) {
        return joining(delimiter, "", "");
    }

    public static Collector<CharSequence, ?, String> joining(
            CharSequence delimiter, CharSequence prefix, CharSequence suffix) {
        return Collectors.collectingAndThen(
                Collectors.toList(),
                parts -> ObjectTexts.join("", new CharSequence[] {prefix, ObjectTexts.join(delimiter, parts), suffix}));
    }

    /** Charges for an element that goes into a sorted collection or a hash table. */
    private static <T> T key(T element) {
        Charge.insert(Meter.current(), null, element);
        return element;
    }

    private static <T> T ordered(T element) {
        Meter meter = Meter.current();
        meter.charge(Sizes.weigh(meter, element), Sizes.TREE_HEIGHT);
        return element;
    }

    private static <T> T compared(T element) {
        Sizes.weigh(Meter.current(), element);
        return element;
    }
}
