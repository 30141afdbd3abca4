package io.quorate.node.health;

import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.Evidence;
import java.util.Optional;

/** What the operator is told when a node needs a snapshot. */
public final class LeftBehindText {
    private LeftBehindText() {}

    /** Why the node is left behind, and what to do about it. */
    record Explanation(String reason, String remedy) {}

    /**
     * Returns the explanation if the status says that the node at this height is left behind.
     *
     * @param progress see {@link SnapshotProgress#suffix}
     */
    static Optional<Explanation> of(SyncStatus status, String progress, long height) {
        String reason = "this node is left behind at height " + height + ": no peer serves the next block, and ";
        if (status instanceof SyncStatus.Downloading download) {
            return Optional.of(new Explanation(
                    reason + "it is fetching the snapshot of block " + download.snapshot() + progress,
                    "wait: the node restarts from the snapshot when it is verified"));
        }
        if (status instanceof SyncStatus.Restored restored) {
            return Optional.of(new Explanation(
                    reason + "it has verified the snapshot of block " + restored.snapshot(),
                    "wait: the node is restarting"));
        }
        return status instanceof SyncStatus.Blocked blocked
                ? Optional.of(new Explanation(reason + obstacle(blocked), advice(blocked)))
                : Optional.empty();
    }

    /** Why the snapshot is not used. */
    public static String obstacle(SyncStatus.Blocked blocked) {
        return "the snapshot of block " + blocked.snapshot()
                + switch (blocked.obstacle()) {
                    case ARCHIVE -> " would replace the history that --pruning archive keeps";
                    case HALT_HEIGHT -> " is above --halt-height";
                    case TRUST_EXPIRED ->
                        " cannot be trusted, because this node's last block is older than the evidence window ("
                                + Evidence.WINDOW.toHours() + " h) and the validator set has changed";
                    case NO_PROOF_FROM_HEAD -> " is not proven from this node's last block by any peer";
                    case NO_PROOF_FROM_TRUSTED ->
                        " is not proven from the --trusted block by any peer (that block is pruned, or of another chain)";
                };
    }

    /** What to do about it. */
    public static String advice(SyncStatus.Blocked blocked) {
        return switch (blocked.obstacle()) {
            case ARCHIVE ->
                "connect this node to an archive node, or start it once with --discard-history to delete its blocks and use the snapshot";
            case HALT_HEIGHT -> "connect this node to an archive node, or start it without --halt-height";
            case TRUST_EXPIRED, NO_PROOF_FROM_HEAD, NO_PROOF_FROM_TRUSTED ->
                "get the id of a recent block, such as " + blocked.checkpoint()
                        + ", from an operator you trust, and start this node with --trusted HEIGHT:ID";
        };
    }
}
