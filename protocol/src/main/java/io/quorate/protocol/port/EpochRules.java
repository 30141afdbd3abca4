package io.quorate.protocol.port;

import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Rejection;
import java.util.Optional;

/**
 * The rules of an epoch, as the application's state names them. See consensus.md, Parameters and upgrades.
 *
 * @param unsupported why this node cannot execute the epoch's blocks: an upgrade that it lacks, and what to install
 */
public record EpochRules(Parameters parameters, Optional<Rejection> unsupported) {
    /** The rules of the first epoch. */
    public static EpochRules of(Genesis genesis) {
        return new EpochRules(genesis.parameters(), Optional.empty());
    }

    /** The rules for the block that follows a final state. */
    public static EpochRules after(ReadableState state, Application application, Genesis genesis) {
        return new EpochRules(
                application.parameters(state).orElseGet(genesis::parameters), application.unsupported(state));
    }

    /** Whether this node can execute the epoch's blocks. */
    public boolean isSupported() {
        return unsupported.isEmpty();
    }
}
