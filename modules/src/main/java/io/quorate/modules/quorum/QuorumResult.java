package io.quorate.modules.quorum;

import io.quorate.chain.module.Result;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.proto.QuorumProto;
import java.util.Optional;

/** The results of the module "quorum" as records. */
public sealed interface QuorumResult extends Result {

    /**
     * The vote was counted, cast or revealed.
     *
     * @param voteCount number of votes on the decision, including this one
     * @param quorum number of votes that decide it; for a supermajority, the weight that one value needs
     * @param status status of the decision after this vote
     * @param finalDecision the result, if this vote made the decision
     */
    record Voted(String decision, int voteCount, long quorum, Decision.Status status, Optional<String> finalDecision)
            implements QuorumResult {
        /** Whether this vote made the decision. */
        public boolean quorumReached() {
            return finalDecision.isPresent();
        }

        /** The decision's status, if this vote closed it and no value has won. */
        public Optional<Decision.Status> closedWithoutResult() {
            return Optional.of(status).filter(now -> now.isClosed() && now != Decision.Status.DECIDED);
        }
    }

    /**
     * The decision is open.
     *
     * @param totalInstances size of the electorate
     * @param quorum number of votes that decide it; for a supermajority, the weight that one value needs
     */
    record Opened(String decision, int totalInstances, long quorum) implements QuorumResult {}

    /**
     * The commitment was accepted.
     *
     * @param commitCount number of commitments on the decision, including this one
     */
    record Committed(String decision, int commitCount) implements QuorumResult {}

    /**
     * The signed vote was withdrawn.
     *
     * @param voteCount number of votes in the decision's tally afterwards
     * @param status status of the decision afterwards
     */
    record Withdrawn(String decision, int voteCount, Decision.Status status) implements QuorumResult {}

    /** The signed decision was cancelled. */
    record Cancelled(String decision) implements QuorumResult {}

    /** The votes of the decision were dropped. */
    record Pruned(String decision) implements QuorumResult {}

    @Override
    default String module() {
        return QuorumModule.NAME;
    }

    @Override
    default QuorumProto.Result message() {
        QuorumProto.Result.Builder result = QuorumProto.Result.newBuilder();
        if (this instanceof Voted voted) {
            result.getVotedBuilder()
                    .setDecision(voted.decision())
                    .setVoteCount(voted.voteCount())
                    .setQuorum(voted.quorum())
                    .setStatus(QuorumProto.Status.valueOf(voted.status().name()));
            voted.finalDecision().ifPresent(result.getVotedBuilder()::setResult);
        } else if (this instanceof Opened opened) {
            result.getOpenedBuilder()
                    .setDecision(opened.decision())
                    .setTotalInstances(opened.totalInstances())
                    .setQuorum(opened.quorum());
        } else if (this instanceof Committed committed) {
            result.getCommittedBuilder().setDecision(committed.decision()).setCommitCount(committed.commitCount());
        } else if (this instanceof Pruned pruned) {
            result.setPruned(pruned.decision());
        } else if (this instanceof Withdrawn withdrawn) {
            result.getWithdrawnBuilder()
                    .setDecision(withdrawn.decision())
                    .setVoteCount(withdrawn.voteCount())
                    .setStatus(QuorumProto.Status.valueOf(withdrawn.status().name()));
        } else if (this instanceof Cancelled cancelled) {
            result.setCancelled(cancelled.decision());
        }
        return result.build();
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static QuorumResult decode(byte[] encoded) {
        QuorumProto.Result result = Result.decode(QuorumProto.Result.getDefaultInstance(), encoded);
        QuorumProto.Result.Voted voted = result.getVoted();
        QuorumProto.Result.Opened opened = result.getOpened();
        QuorumProto.Result.Committed committed = result.getCommitted();
        QuorumProto.Result.Withdrawn withdrawn = result.getWithdrawn();
        return switch (result.getKindCase()) {
            case VOTED ->
                new Voted(
                        voted.getDecision(),
                        voted.getVoteCount(),
                        voted.getQuorum(),
                        Decision.Status.valueOf(voted.getStatus().name()),
                        voted.hasResult() ? Optional.of(voted.getResult()) : Optional.empty());
            case OPENED -> new Opened(opened.getDecision(), opened.getTotalInstances(), opened.getQuorum());
            case COMMITTED -> new Committed(committed.getDecision(), committed.getCommitCount());
            case PRUNED -> new Pruned(result.getPruned());
            case WITHDRAWN ->
                new Withdrawn(
                        withdrawn.getDecision(),
                        withdrawn.getVoteCount(),
                        Decision.Status.valueOf(withdrawn.getStatus().name()));
            case CANCELLED -> new Cancelled(result.getCancelled());
            case KIND_NOT_SET -> throw new IllegalArgumentException("the result is empty");
        };
    }
}
