package io.quorate.node.rpc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Lets the calls of one request body share an object, for example to submit their transactions together. Used only
 * while a call starts, and so by one thread at a time.
 */
public final class CallBatch {
    private final Map<Class<?>, Object> shared = new HashMap<>();
    private final List<Runnable> whenStarted = new ArrayList<>();

    CallBatch() {}

    /**
     * Returns the object that the calls of the body share.
     *
     * @param factory creates the object for the first call that asks
     * @param started gets the object when all calls of the body have been started; must not throw
     */
    public <T> T shared(Class<T> type, Supplier<T> factory, Consumer<T> started) {
        return type.cast(shared.computeIfAbsent(type, missing -> {
            T made = factory.get();
            whenStarted.add(() -> started.accept(made));
            return made;
        }));
    }

    void started() {
        whenStarted.forEach(Runnable::run);
    }
}
