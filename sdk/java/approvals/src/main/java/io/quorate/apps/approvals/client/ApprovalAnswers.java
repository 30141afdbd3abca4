package io.quorate.apps.approvals.client;

import io.quorate.api.json.Doc;
import io.quorate.api.rpc.AsOf;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The results of the methods {@code approvals.*}. */
public final class ApprovalAnswers {
    private ApprovalAnswers() {}

    /** The result of {@code approvals.policy}. */
    public record FoundPolicy(
            @Doc("the policy") PolicyJson policy,
            @Doc(AsOf.DOC) AsOf asOf) {}

    /** The result of {@code approvals.waiting}. */
    public record Waiting(
            @Doc("the names of the policies that were read") List<String> policies,

            @Doc("the node's pins that match no policy on this chain")
            List<String> unknownPins,

            @Doc("the attempts that wait, by policy and signer, with the nearest deadline first")
            List<AttemptSummary> attempts,

            @Doc("false if a signer has so many attempts before their deadlines that only some were examined")
            boolean complete,

            @Doc(AsOf.DOC) AsOf asOf) {}

    /** The result of {@code approvals.list} and {@code approvals.ended}. */
    public record Listed(
            @Doc("the attempts") List<AttemptSummary> attempts,

            @Doc("pass this as after to continue; absent at the end")
            Optional<String> next,

            @Doc(AsOf.DOC) AsOf asOf) {}

    /** The result of {@code approvals.get}. */
    public record FoundAttempt(
            @Doc("the attempt") AttemptJson attempt,

            @Doc(
                    "the attempts before it that are not pruned, newest first: up to ten, and the last one that was ever approved")
            List<Earlier> earlier,

            @Doc("the last rejection under this name, if it is of an earlier attempt that is not among these")
            Optional<LastRejection> lastRejection,

            @Doc(AsOf.DOC) AsOf asOf) {}

    /** A rejection that the chain remembers after its attempt is pruned. */
    public record LastRejection(
            @Doc("the attempt's number") int attempt,
            @Doc("who rejected it") String signer,
            @Doc("that person's comment") String comment) {}

    /** What happened to an earlier attempt. */
    public record Earlier(
            @Doc("its verdict") AttemptSummary summary,

            @Doc("the rejections and withdrawals that stand")
            List<AttemptJson.VoteJson> objections) {
        public static Earlier of(Attempt attempt, Verdict verdict) {
            return new Earlier(
                    AttemptSummary.of(attempt, verdict),
                    AttemptJson.votes(attempt).stream()
                            .filter(vote -> vote.standing() == AttemptJson.Standing.STANDS
                                    && !vote.choice().equals(Choice.APPROVE.name()))
                            .toList());
        }
    }

    /** The result of {@code approvals.statement}. */
    public record StatementToSign(
            @Doc("the text to sign, which ends with a line feed")
            String statement,

            @Doc("the namespace for ssh-keygen -Y sign -n") String namespace,
            @Doc(AsOf.DOC) AsOf asOf) {}

    /** The result of {@code approvals.relay} and {@code approvals.send}. */
    public record Sent(
            @Doc("the module's result, a quorate.approvals.Result")
            JsonNode result,

            @Doc("a block whose state has the effect") Height height,

            @Doc("the transaction; absent if the same request was already waiting or approved, so that none was sent")
            Optional<TransactionId> txId) {}

    /** What approvals add to the result of {@code consensus.health}. */
    public record WebhookHealth(
            @Doc("the webhooks that are disabled, have failed the last attempt, or reject a queued notification")
            List<FailingWebhook> failingWebhooks) {}

    public record FailingWebhook(
            @Doc("the receiver's name in the webhooks file") String receiver,
            @Doc("why the last attempt has failed") String reason,

            @Doc("the time since the first of the failed attempts")
            long failingMillis,

            @Doc("the number of notifications that wait to be delivered")
            int queued) {}
}
