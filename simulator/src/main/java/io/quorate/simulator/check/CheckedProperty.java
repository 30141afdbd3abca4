package io.quorate.simulator.check;

import java.io.Serializable;

/** What a {@link Violation} violates: an {@link Invariant} of the platform, or an enum constant of an application. */
public interface CheckedProperty extends Serializable {
    /** The name in machine-readable reports, such as {@code AGREEMENT}. */
    String name();

    /** Description of a violation, for reports. */
    String text();

    /** Whether this is a safety property and not a liveness property. */
    default boolean isSafety() {
        return true;
    }
}
