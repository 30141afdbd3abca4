package io.quorate.modules.quorum;

import io.quorate.crypto.signature.PublicKey;
import java.util.Optional;

/**
 * A registered instance, of a member or of a guest.
 *
 * @param key the key that votes for it now; empty if that was revoked
 * @param member empty for a guest's instance
 */
record VotingInstance(String id, Optional<PublicKey> key, Optional<String> member) {}
