package io.quorate.api.module.runtime;

import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Appends a stage to a stream that charges for each element, and counts as a frame while the later stages handle it. The stream then no
 * longer knows its size, for which it would allocate all its result before the first charge. Stateless.
 */
final class Stages {
    private static final int ELEMENT = 50;

    private Stages() {}

    static @Nullable Object metered(Meter meter, @Nullable Object stream) {
        return switch (stream) {
            case Stream<?> objects ->
                objects.mapMulti((element, next) -> {
                    int before = enter(meter);
                    next.accept(element);
                    meter.leave(before);
                });
            case IntStream ints ->
                ints.mapMulti((element, next) -> {
                    int before = enter(meter);
                    next.accept(element);
                    meter.leave(before);
                });
            case LongStream longs ->
                longs.mapMulti((element, next) -> {
                    int before = enter(meter);
                    next.accept(element);
                    meter.leave(before);
                });
            case null, default -> stream;
        };
    }

    private static int enter(Meter meter) {
        meter.charge(ELEMENT);
        return meter.enter(1);
    }
}
