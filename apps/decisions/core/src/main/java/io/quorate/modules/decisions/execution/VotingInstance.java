package io.quorate.modules.decisions.execution;

import io.quorate.crypto.signature.PublicKey;
import java.util.Optional;

/**
 * A registered instance.
 *
 * @param key the key that votes for it now; empty if that was revoked
 */
record VotingInstance(String id, Optional<PublicKey> key) {
    String member() {
        return InstanceRules.member(id);
    }
}
