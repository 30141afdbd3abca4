package io.quorate.node.health;

import io.quorate.api.governance.ProposalText;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Optional;

/** Tells a chain that has halted from a node that may only be cut off (findings.md, A halted chain). */
final class NoQuorum {
    private NoQuorum() {}

    /** The finding of a node that sees no new block, and too few validators. */
    static Finding of(NodeHealth health, String reason, String remedy) {
        List<String> missing = health.validators().stream()
                .filter(validator -> !validator.isPresent())
                .map(ValidatorHealth::name)
                .toList();
        if (!hasHalted(health)) {
            return FindingCode.NO_QUORUM.found(reason, remedy).about(missing);
        }
        BlockHeader head = health.replica().head();
        // The time of genesis may long predate its chain.
        String since = head.height().number() == 0
                ? "before its first block"
                : "at " + ProposalText.time(head.time().millis());
        String text = "the chain has halted " + since + ", and " + Finding.names(missing)
                + (missing.size() == 1 ? " is" : " are") + " missing; " + reason;
        return FindingCode.NO_QUORUM.found(text, remedy).about(missing).headed("The chain has halted");
    }

    /** Whether every quorum needs a validator of which this node knows at first hand that it has no later block. */
    private static boolean hasHalted(NodeHealth health) {
        ValidatorSet set = health.replica().epoch().set();
        long height = health.replica().head().height().number();
        List<PublicKey> waiting = health.peers().stream()
                // A peer's height is 0 until it has reported one.
                .filter(peer -> !peer.isSilent()
                        && peer.finalizedHeight() <= height
                        && (peer.finalizedHeight() > 0 || height == 0))
                .flatMap(peer -> peer.key().stream())
                .toList();
        // A validator that does not sign yet may have started from an old copy, unless a peer confirms its height.
        boolean isCurrent =
                health.signing() == NodeSigning.SIGNING || (health.signing().isStarting() && !waiting.isEmpty());
        return health.replica().syncTarget().isEmpty()
                && !health.power(validator -> health.replica().self().equals(Optional.of(validator.index()))
                                ? !isCurrent
                                : !waiting.contains(set.get(validator.index()).key()))
                        .isQuorumOf(set.total());
    }
}
