package io.quorate.simulator.byzantine;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;

/** Reads and replaces the components of public records by their names. */
final class RecordParts {
    private RecordParts() {}

    /** The constructor of a record has refused its new components. */
    static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Refused(Throwable cause) {
            super(cause);
        }
    }

    static Object get(Object record, String name) {
        try {
            return record.getClass().getMethod(name).invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + name + " of " + record.getClass(), e);
        }
    }

    /** @throws Refused if the record permits no such value */
    @SuppressWarnings("unchecked") // the constructor is that of the record's own class
    static <T> T with(T record, String name, Object value) {
        RecordComponent[] parts = record.getClass().getRecordComponents();
        Object[] values = Stream.of(parts)
                .map(part -> part.getName().equals(name) ? value : get(record, part.getName()))
                .toArray();
        try {
            return (T) record.getClass()
                    .getConstructor(
                            Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            if (e instanceof InvocationTargetException && e.getCause() instanceof IllegalArgumentException) {
                throw new Refused(e);
            }
            throw new IllegalStateException("cannot change " + name + " of " + record.getClass(), e);
        }
    }
}
