package io.quorate.node.health;

import java.util.List;

/** Explains in the log and in {@code quorate diagnose} why a validator delays a member's transactions. */
public final class IsolationText {
    private IsolationText() {}

    /** What the validator observed. */
    public static String problem(String member, List<String> modules) {
        return "this validator delays the transactions of member " + member
                + ": the other validators repeatedly rejected blocks with its " + calls(modules)
                + ", but accepted blocks without them";
    }

    /** What the operator can do. */
    public static String remedy(String member, List<String> modules) {
        return "ask member " + member + " to stop its " + calls(modules)
                + ", and check that they give the same result on every node and take less than Delta (see"
                + " docs/build/modules.md)";
    }

    private static String calls(List<String> modules) {
        if (modules.isEmpty()) {
            return "transactions";
        }
        return (modules.size() == 1 ? "calls of module " : "calls of the modules ") + String.join(", ", modules);
    }
}
