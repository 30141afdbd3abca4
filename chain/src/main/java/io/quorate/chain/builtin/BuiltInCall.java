package io.quorate.chain.builtin;

import io.quorate.chain.module.CallContext;

/** The context of a call of a built-in module. */
public interface BuiltInCall extends CallContext, SideStore {
    static BuiltInCall of(CallContext context) {
        return (BuiltInCall) context;
    }

    /** Has the sender's member pay for this transaction, even if its call is among the module's prepaid ones. */
    void chargeAsUsual();

    /** Adds to the storage budget that the transaction spends if it succeeds, for what side tables take beyond the call's own length. */
    void spendBudget(long bytes);
}
