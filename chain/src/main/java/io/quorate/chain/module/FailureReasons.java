package io.quorate.chain.module;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the reasons that a class declares as constants, in the order of their declaration, so that none can be
 * missing from the module's schema. Add to it only while the class is initialized; it is not thread-safe.
 *
 * <pre>{@code
 * private static final FailureReasons ALL = new FailureReasons();
 * static final FailureReason NO_FUNDS = ALL.add("NO_FUNDS", 0, "the balance is only {}");
 * }</pre>
 */
public final class FailureReasons {
    private final List<FailureReason> reasons = new ArrayList<>();

    /** Adds a reason with the components of {@link FailureReason}, and returns it. */
    public FailureReason add(String code, int variant, String template) {
        FailureReason reason = new FailureReason(code, variant, template);
        reasons.add(reason);
        return reason;
    }

    /** The reasons so far, for {@link ModuleSchema#withFailures(List)}. */
    public List<FailureReason> toList() {
        return List.copyOf(reasons);
    }
}
