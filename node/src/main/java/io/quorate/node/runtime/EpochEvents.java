package io.quorate.node.runtime;

import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.node.config.ConsensusKeyring;
import io.quorate.node.metrics.Instrumentation;
import io.quorate.node.runtime.core.Published;
import io.quorate.node.runtime.core.VerifierPool;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.types.ValidatorSet;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes each new validator set to the parts of the node.
 *
 * @param background runs a key rotation, which renames files, off the replica's thread
 */
record EpochEvents(
        Published published,
        PeerNetwork network,
        VerifierPool verifierPool,
        Instrumentation instruments,
        ConsensusKeyring keyring,
        Executor background) {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    /** Call once, before the network starts. */
    void onStart() {
        publishSet();
        var _ = switchKey();
    }

    void onNextEpoch() {
        publishSet();
        background.execute(() -> {
            if (switchKey()) {
                LOG.info(
                        "key rotated: signing with the new consensus key {} from this epoch on",
                        keyring.active().orElseThrow());
                network.reintroduce();
            }
        });
    }

    /**
     * Called when the keys that the node can prove through its signer have changed. Only after the network has started.
     */
    void onSignerKeys() {
        background.execute(() -> {
            var _ = switchKey();
            network.reintroduce();
        });
    }

    private void publishSet() {
        new ValidatorSlots(published::sets, network::validators).onEpoch();
        instruments.validatorsChanged(currentSet());
        verifierPool.queues().onEpoch(); // last, as it depends on the scopes of the peers
    }

    /** Returns whether the active key has changed. */
    private boolean switchKey() {
        try {
            return keyring.begin(currentSet());
        } catch (KeystoreException e) {
            LOG.warn("the new consensus key is active, but its file could not be renamed: {}", e.getMessage());
            return true;
        }
    }

    private ValidatorSet currentSet() {
        EpochSets sets = published.sets();
        return sets.get(sets.latest()).orElseThrow();
    }
}
