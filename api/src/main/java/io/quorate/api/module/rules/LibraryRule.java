package io.quorate.api.module.rules;

import io.quorate.api.module.runtime.Charge;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;

/** What the list of the library says about one member. */
sealed interface LibraryRule {
    /**
     * The member is allowed.
     *
     * @param standIn a static method to call in its place, with the receiver as the first argument
     */
    record Priced(int units, List<Charge> charges, Optional<Method> standIn) implements LibraryRule {}

    record Refused(String reason, boolean dependsOnVersion) implements LibraryRule {}
}
