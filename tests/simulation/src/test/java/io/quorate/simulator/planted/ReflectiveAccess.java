package io.quorate.simulator.planted;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;

/**
 * Gives advices access to classes of the protocol that are not visible here. Public, since the changed classes call
 * it.
 */
public final class ReflectiveAccess {
    private static final String VALIDATOR = "io.quorate.protocol.consensus.ProposalValidator";

    private ReflectiveAccess() {}

    /** The validator's result for a valid proposal. */
    public static Object valid() {
        try {
            Constructor<?> valid =
                    Class.forName(VALIDATOR + "$Validation$Valid").getDeclaredConstructor();
            valid.setAccessible(true);
            return valid.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("ProposalValidator.Validation.Valid no longer exists", e);
        }
    }

    /** Calls a method without parameters. */
    static Object call(Object receiver, String name) {
        try {
            Method method = receiver.getClass().getDeclaredMethod(name);
            method.setAccessible(true);
            return method.invoke(receiver);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(receiver.getClass().getName() + "." + name + " no longer exists", e);
        }
    }
}
