package io.quorate.apps.decisions.client;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.InstanceAnswers;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The results of {@code system.quorum.*}, {@code system.batch.process} and {@code system.get_state}. */
public final class DecisionAnswers {
    private DecisionAnswers() {}

    /** The result of a call that changes a decision: its new state. */
    public record Changed(
            @Doc("the decision's state") DecisionJson decision,
            @Doc("height of the block with the transaction") Height height,
            @Doc("id of the transaction") TransactionId txId,
            @Doc(AsOf.DOC) AsOf asOf) {}

    public record State(
            @Doc("the same as asOf.height") Height height,
            @Doc(AsOf.DOC) AsOf asOf,

            @Doc("the requested decision") Optional<DecisionJson> decision,
            @Doc("the requested instance") Optional<InstanceWithVote> instance,

            @Doc("summary of the ledger, if neither was requested")
            Optional<Totals> summary) {}

    public record InstanceWithVote(
            InstanceAnswers.Instance instance,
            @Doc("its vote on the requested decision") Optional<DecisionJson.VoteJson> vote) {}

    public record DecisionList(
            @Doc("this page of decisions") @Values(max = DecisionJson.PAGE)
            List<ListedDecision> decisions,

            @Doc("pass it as after to get the next page; omitted on the last")
            Optional<String> next,

            @Doc(AsOf.DOC) AsOf asOf) {}

    public record ListedDecision(
            DecisionJson.Line line,

            @Doc("how many instances have voted or committed")
            int ballotCount,

            @Doc("the member that opened it") String openerMember,
            @Doc("the time of the block that opened it") BlockTime openedTimeMillis,

            @Doc("block time of the end of voting, or of reveals")
            Optional<BlockTime> deadlineMillis) {}

    public record Totals(
            @Doc("the chain's name") String chain,
            @Doc("the hash of its genesis") ChainId chainId,
            @Doc("number of decisions") long decisions,
            @Doc("decisions with a result") long decided,

            @Doc("registered instances, without revoked ones")
            long instances,

            @Doc("number of keys in the key-value store") long keys,

            @Doc("this page of decisions, the latest first") @Values(max = DecisionJson.PAGE)
            List<DecisionJson.Line> latestDecisions) {}

    public record Voted(
            @Doc("whether the vote counts; false while the circuit breaker is open")
            boolean voted,

            @Doc("whether the decision has its quorum") boolean quorumReached,

            @Doc("the decided value, if there is one; omitted if the values of a batch are too long together")
            Optional<String> finalDecision,

            @Doc("the decision's status, if this vote closed it without a result")
            Optional<String> closed,

            @Doc("number of votes on the decision, including this one")
            int voteCount,

            @Doc("votes that it needs; for a supermajority, the weight behind one value")
            Optional<Long> quorum,

            @Doc("height of the block with the vote") Optional<Height> height,
            @Doc("the transaction") Optional<TransactionId> txId,
            @Doc("why the vote was not cast") Optional<String> reason) {
        /**
         * The answer for a vote that was counted.
         *
         * @throws IllegalArgumentException if its status is not known
         */
        public static Voted of(QuorumProto.Result.Voted vote, Height height, TransactionId transaction) {
            Decision.Status status = Decision.Status.valueOf(vote.getStatus().name());
            boolean closedWithoutResult = status.isClosed() && status != Decision.Status.DECIDED;
            return new Voted(
                    true,
                    vote.hasResult(),
                    vote.hasResult() ? Optional.of(vote.getResult()) : Optional.empty(),
                    closedWithoutResult ? Optional.of(status.name()) : Optional.empty(),
                    vote.getVoteCount(),
                    Optional.of(vote.getQuorum()),
                    Optional.of(height),
                    Optional.of(transaction),
                    Optional.empty());
        }

        public Voted withoutDecision() {
            return new Voted(voted, quorumReached, Optional.empty(), closed, voteCount, quorum, height, txId, reason);
        }
    }

    public record BatchResult(
            @Doc("one result per vote, in the same order") List<VoteOfBatch> results) {}

    public record VoteOfBatch(
            Voted vote,

            @Doc("why the vote was not cast or is not final")
            Optional<VoteError> error) {}

    public record VoteError(
            @Doc("the same code as for a single vote") int code,
            @Doc("the error message") String message,
            @Doc("details, as for a single vote") Optional<ObjectNode> data) {}
}
