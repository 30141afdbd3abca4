package io.quorate.protocol.limits;

import io.quorate.protocol.types.PeerId;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The limits of a node, with the place of each peer in their tree. Thread-safe if {@code scopes} is.
 *
 * @param scopes returns the scope of a peer's connection
 */
public record PeerLimits(LimitTree tree, Function<PeerId, ResourceScope> scopes) {
    /** Returns limits of the default size, in which each peer is the validator of a member of its own. */
    public static PeerLimits ofValidators(LongSupplier nanos) {
        return new PeerLimits(
                new LimitTree(WorkClocks.of(nanos)),
                peer -> ResourceScope.validatorOf(peer.text()).connection(""));
    }

    /** Returns the scope of a peer's connection. */
    public ResourceScope connection(PeerId peer) {
        return scopes.apply(peer);
    }

    /**
     * Returns the scope that a peer shares with its owner's other connections, and so cannot leave by changing its key.
     */
    public ResourceScope sender(PeerId peer) {
        return connection(peer).parent();
    }

    /** Returns the party to which a peer is a route. */
    public Party party(PeerId peer) {
        return new Party(connection(peer));
    }
}
