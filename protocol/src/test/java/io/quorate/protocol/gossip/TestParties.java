package io.quorate.protocol.gossip;

import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.WorkClocks;
import io.quorate.protocol.types.PeerId;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Assigns the peers of a test to parties. */
public final class TestParties {
    private TestParties() {}

    /** Returns limits in which a peer belongs to the given member, or else to the public. */
    static PeerLimits limits(Function<PeerId, Optional<String>> member) {
        return new PeerLimits(
                new LimitTree(WorkClocks.of(() -> 0)),
                peer -> member.apply(peer)
                        .map(ResourceScope::validatorOf)
                        .orElseGet(() -> ResourceScope.publicHost(peer.text(), peer.text()))
                        .connection(peer.text()));
    }

    /**
     * Returns limits in which the peer {@code key@name} belongs to the member of that name, and any other to the
     * public.
     */
    public static PeerLimits byName() {
        return limits(peer -> Stream.of(peer.text().split("@")).skip(1).findFirst());
    }
}
