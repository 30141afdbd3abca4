package io.quorate.api.module.runtime;

/** A module has broken a rule that only its run can show. No handler of the module catches it, and the call fails on every node. */
public final class BrokenRuleError extends Error {
    public BrokenRuleError(String message) {
        super(message);
    }
}
