package io.quorate.simulator.scenario;

import java.util.stream.Stream;

/** The kinds of {@link Fault}. */
public final class FaultKinds {
    private FaultKinds() {}

    /** Those that are declared within some classes. The platform's are within {@link Fault}. */
    public static Stream<Class<?>> declaredIn(Class<?>... owners) {
        return Stream.of(owners)
                .flatMap(owner -> Stream.of(owner.getDeclaredClasses()))
                .filter(kind -> kind.isRecord() && Fault.class.isAssignableFrom(kind));
    }
}
