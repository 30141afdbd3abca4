package io.quorate.simulator.planted;

import java.util.List;
import java.util.Optional;

/** Methods that planted bugs call instead of methods of the protocol. Public, since the changed classes call them. */
public final class Replacements {
    private Replacements() {}

    /** Yes, whatever is asked. */
    public static boolean yes(Object receiver, Object argument) {
        return true;
    }

    /** Yes, whatever is asked. */
    public static boolean yesToAll(Object receiver, Object first, Object second, Object third) {
        return true;
    }

    /** Returns true. */
    public static boolean yesOfItself(Object receiver) {
        return true;
    }

    /** Finds nothing. */
    public static Optional<?> nothing(Object receiver) {
        return Optional.empty();
    }

    private static Optional<Object> unequal = Optional.empty();

    /** Returns whether two objects are equal. If the receiver was unequal in the previous call, returns true. */
    public static synchronized boolean yesTheSecondTime(Object receiver, Object argument) {
        boolean second = unequal.filter(before -> before == receiver).isPresent();
        unequal = second || receiver.equals(argument) ? Optional.empty() : Optional.of(receiver);
        return unequal.isEmpty();
    }

    /** Returns a limit that is never reached. */
    public static int boundless(Object receiver) {
        return Integer.MAX_VALUE;
    }

    /** Returns 1 for the size of any list that isn't empty. */
    public static int one(List<?> list) {
        return list.isEmpty() ? 0 : 1;
    }

    /** Returns the last element for any index. */
    public static Object last(List<?> list, int index) {
        return list.get(list.size() - 1);
    }
}
