package io.quorate.simulator.planted;

import java.lang.reflect.Constructor;

/**
 * Gives advices access to classes of the protocol that are not visible here. Public, since the changed classes call
 * it.
 */
public final class ReflectiveAccess {
    private static final String VOTER = "io.quorate.protocol.consensus.Voter";

    private ReflectiveAccess() {}

    /** The voter's result for a valid proposal. */
    public static Object valid() {
        try {
            Constructor<?> valid = Class.forName(VOTER + "$Validation$Valid").getDeclaredConstructor();
            valid.setAccessible(true);
            return valid.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Voter.Validation.Valid no longer exists", e);
        }
    }
}
