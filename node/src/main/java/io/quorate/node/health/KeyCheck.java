package io.quorate.node.health;

import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices a validator that runs without its key, for example from a backup that is older than a rotation. The replica
 * takes such a node for a follower. One thread checks, any thread reads.
 */
public final class KeyCheck {
    /** What the operator of such a validator has to do. */
    public static final String ADVICE =
            "copy the keystore to a safe place, then restore it from a backup made after the last key rotation; without one, leave and join again:"
                    + " see docs/lost-key.md";

    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    private final VotingKeys held;
    private final Supplier<Optional<ValidatorAccount.Keys>> registered;
    private volatile boolean wrong;
    private NodeSigning last = NodeSigning.NO_VALIDATOR;

    /**
     * Creates a check that has found nothing yet.
     *
     * @param registered returns the keys that the chain names for this node's account
     */
    public KeyCheck(VotingKeys held, Supplier<Optional<ValidatorAccount.Keys>> registered) {
        this.held = held;
        this.registered = registered;
    }

    /** Compares the keys. An old state may name an old key, so only a node that has caught up is found at fault. */
    public void check(ReplicaSnapshot snapshot, List<PeerSummary> peers, boolean finalizing) {
        logStart(NodeSigning.of(snapshot.signing()));
        ValidatorSet set = snapshot.epoch().set();
        boolean lacks = !held.held().isEmpty()
                && held.in(set).isEmpty()
                && registered
                        .get()
                        .filter(keys -> set.indexOf(keys.current()).isPresent() && !held.holds(keys.forNextSet()))
                        .isPresent();
        long highest = peers.stream()
                .filter(peer -> peer.validator().isPresent())
                .mapToLong(PeerSummary::finalizedHeight)
                .max()
                .orElse(0);
        boolean caughtUp = snapshot.syncTarget().isEmpty()
                && (finalizing
                        || (highest > 0 && highest == snapshot.head().height().number()));
        if (!lacks || snapshot.syncTarget().isPresent()) {
            wrong = false;
        } else if (caughtUp && !wrong) {
            wrong = true;
            LOG.warn("this validator {}; {}", NodeSigning.WRONG_KEY.text(), ADVICE);
        }
    }

    /** Says why a validator does not vote yet, and when it does. */
    private void logStart(NodeSigning now) {
        if (now != last && (now.isStarting() || (last.isStarting() && now == NodeSigning.SIGNING))) {
            LOG.info("this validator {}", now.text());
        }
        last = now;
    }

    /** The key that the chain names for this node's account, if the node was found to lack it. */
    public Optional<PublicKey> lacked() {
        return wrong ? registered.get().map(ValidatorAccount.Keys::current) : Optional.empty();
    }

    /** Whether the node signs, given what its replica says. */
    public NodeSigning signing(SigningState replica) {
        return wrong && replica == SigningState.NO_VALIDATOR ? NodeSigning.WRONG_KEY : NodeSigning.of(replica);
    }
}
