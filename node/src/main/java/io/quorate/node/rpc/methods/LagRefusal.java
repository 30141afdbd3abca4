package io.quorate.node.rpc.methods;

import io.quorate.node.health.Progress;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Refuses the calls that need recent blocks at a node that lags, so that their clients go to another node at
 * once. See consistency.md, A node that lags.
 */
final class LagRefusal {
    // With this code, the clients of every release know that nothing was sent, and try their next node.
    private static final Rejection STARTING = new Rejection(
            RejectionCode.OVERLOADED,
            "this node has just started, and has not caught up with its peers yet: use another node, or retry shortly");
    private static final Rejection BEHIND = new Rejection(
            RejectionCode.OVERLOADED,
            "this node is catching up with blocks that are already final: use another node, or retry shortly");

    private static final Rejection OUTDATED = new Rejection(
            RejectionCode.OVERLOADED,
            "this node has no recent block, so others may have final ones that it lacks: use another node, or retry shortly");

    private static final String BEFORE_GENESIS = "the chain has no blocks until it begins at ";

    /** In these states a retry would not help, and the node has a refusal that says what does. */
    private static final Set<Progress> LASTING = EnumSet.of(Progress.STOPPED, Progress.LEFT_BEHIND);

    private LagRefusal() {}

    /** Returns the refusal of a call that needs recent blocks; empty if it may proceed. */
    static Optional<Rejection> of(NodeService node) {
        if (LASTING.contains(node.progress())) {
            return Optional.empty();
        }
        if (node.progress() == Progress.BEFORE_GENESIS) {
            Instant time = Instant.ofEpochMilli(node.genesis().time().millis());
            return Optional.of(new Rejection(RejectionCode.OVERLOADED, BEFORE_GENESIS + time + ": retry then"));
        }
        return switch (node.consensus().lag()) {
            case NONE -> Optional.empty();
            case STARTING -> Optional.of(STARTING);
            case BEHIND -> Optional.of(BEHIND);
        };
    }

    /** Returns the refusal of a call that must not act on an old state, even if no peer is known to be ahead. */
    static Optional<Rejection> ofOldState(NodeService node) {
        return node.progress() == Progress.LEFT_BEHIND
                        || node.isOutdated(
                                node.blocks().head().orElseThrow().block().header())
                ? Optional.of(OUTDATED)
                : Optional.empty();
    }

    /** Returns whether a rejection came from this class. */
    static boolean is(Rejection rejection) {
        return rejection.equals(STARTING)
                || rejection.equals(BEHIND)
                || rejection.equals(OUTDATED)
                || rejection.message().startsWith(BEFORE_GENESIS);
    }
}
