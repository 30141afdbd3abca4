package io.quorate.apps.approvals.node.notify;

import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.Set;

/**
 * What one final state shows of the pinned policies and of governance.
 *
 * @param attempts each at most once: those that wait, those that were asked for, and any others
 * @param proposals all that wait for this node's member
 */
public record StateReading(BlockTime time, List<SeenAttempt> attempts, List<SeenProposal> proposals) {
    /** Reads the newest final state. */
    @FunctionalInterface
    public interface Source {
        /** Returns a reading that has these attempts, unless they are pruned or their policy is not pinned. */
        StateReading read(Set<AttemptKey> wanted);
    }

    /**
     * An attempt of any status.
     *
     * @param awaited the people of this node's member whom it waits for
     */
    public record SeenAttempt(AttemptSummary summary, List<String> awaited) {
        AttemptKey key() {
            return AttemptKey.of(summary);
        }

        /** Whose share of the limits its messages use. */
        String origin() {
            return summary.signer() + " under policy " + summary.policy();
        }
    }

    /**
     * An open proposal that this node's member can approve and has not.
     *
     * @param proposer the member whose approval is the oldest
     * @param missing all members that can approve it and have not
     */
    public record SeenProposal(
            String id, String proposer, List<String> actions, List<String> missing, BlockTime expiry) {
        /** Whose share of the limits its messages use. */
        String origin() {
            return "member " + proposer;
        }
    }
}
