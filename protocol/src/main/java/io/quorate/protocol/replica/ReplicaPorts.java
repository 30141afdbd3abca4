package io.quorate.protocol.replica;

import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.consensus.GuardedApplication;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockVerifier;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.Timers;
import io.quorate.protocol.port.VotingKeys;
import java.util.Optional;

/**
 * The implementations of network, timers, storage and application that a replica uses.
 *
 * @param limits what the replica may spend on each peer
 * @param keys the keys of its votes; none for a full node
 * @param account the key that signs its own transactions; empty if it submits no evidence
 */
public record ReplicaPorts(
        Network network,
        PeerLimits limits,
        BlockVerifier blockVerifier,
        Timers timers,
        BlockStore store,
        SigningJournal journal,
        Application application,
        VotingKeys keys,
        Optional<Signer> account,
        Observer observer) {
    /** Wraps the application, so that a bug triggered by a peer's transaction does not stop the replica. */
    public ReplicaPorts {
        application = new GuardedApplication(application);
    }
}
