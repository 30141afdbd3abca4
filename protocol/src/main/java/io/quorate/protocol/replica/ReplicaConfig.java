package io.quorate.protocol.replica;

import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import java.util.Optional;

/**
 * The configuration of a replica.
 *
 * @param doppelgangerCheck whether it listens for another node with its key before it signs; see {@link StartupGuard}
 * @param resumed whether it signs at once, without asking for its earlier votes. Only simulations set this
 * @param haltHeight the replica halts once the block of this height is final; see {@link Halt}
 */
public record ReplicaConfig(
        Genesis genesis,
        MempoolConfig mempool,
        boolean doppelgangerCheck,
        boolean resumed,
        Optional<Height> haltHeight) {
    /** A configuration without doppelganger check and halt height. */
    public ReplicaConfig(Genesis genesis, MempoolConfig mempool) {
        this(genesis, mempool, false, false, Optional.empty());
    }

    public ReplicaConfig withDoppelgangerCheck(boolean check) {
        return new ReplicaConfig(genesis, mempool, check, resumed, haltHeight);
    }

    /** This configuration for a replica that signs at once. */
    public ReplicaConfig resuming() {
        return new ReplicaConfig(genesis, mempool, doppelgangerCheck, true, haltHeight);
    }

    /** This configuration with another halt height. */
    public ReplicaConfig haltingAt(Optional<Height> height) {
        return new ReplicaConfig(genesis, mempool, doppelgangerCheck, resumed, height);
    }
}
