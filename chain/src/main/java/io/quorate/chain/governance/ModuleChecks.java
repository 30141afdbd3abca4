package io.quorate.chain.governance;

import io.quorate.chain.work.WorkMeter;
import io.quorate.protocol.types.ModuleSpec;

/** What governance asks about modules. The answers never depend on which further versions a node has loaded. */
public interface ModuleChecks {
    /** Whether the module in force of this name accepts the settings. The check is charged to the meter. */
    boolean acceptsSettings(ModuleSpec spec, WorkMeter meter);

    /** Whether a chain may have this module as one of so many. Needs none of its code. */
    boolean isWellFormed(ModuleSpec spec, int modules);
}
