package io.quorate.modules.quorum;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.approvals.Request;
import io.quorate.modules.approvals.VoteSignature;
import io.quorate.modules.approvals.VoteStatement;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.Bytes;
import java.util.Optional;

/** The calls of the module "quorum" as records. The constructors check the format, and throw {@link IllegalArgumentException}. */
public sealed interface QuorumOperation extends Operation {
    /** Maximum length of an instance id, with its member and the slash. */
    int MAX_INSTANCE_ID_CHARACTERS = 2 * Identifiers.MAX_LENGTH + 1;

    /** Maximum length of a topic, in Unicode characters. */
    int MAX_TOPIC_CHARACTERS = 128;

    /** Maximum length of a vote's value, in bytes of UTF-8. */
    int MAX_VOTE_BYTES = 4096;

    /**
     * Casts the vote of an instance in an open ballot.
     *
     * @param totalInstances size of the electorate. If absent, the vote accepts the decision's size, or opens a new
     *     decision with the default size. The range is checked at execution
     */
    record CastVote(String instanceId, String decision, String value, Optional<Integer> totalInstances)
            implements QuorumOperation {
        public CastVote {
            Texts.instanceId(instanceId);
            Texts.topic(decision);
            Texts.voteValue(value);
        }
    }

    /**
     * Opens a decision with explicit rules.
     *
     * @param decision the topic, which must not have a decision yet
     * @param request what to approve, which makes the decision a signed one
     */
    record OpenDecision(String decision, DecisionRules rules, Optional<Request> request) implements QuorumOperation {
        public OpenDecision {
            Texts.topic(decision);
            rules.electorate().instances().forEach(Texts::instanceId);
            if (request.isPresent()) {
                VoteStatement.requireTopic(decision);
                rules.requireFitFor(request.get());
            }
        }

        /** Opens a decision that is not signed. */
        public OpenDecision(String decision, DecisionRules rules) {
            this(decision, rules, Optional.empty());
        }
    }

    /**
     * Relays a vote in a signed decision. Any operator or instance key of the voter's member may send it.
     *
     * @param comment the empty string if there is none
     * @param signature of the {@link VoteStatement} with this value and comment, by the instance's active key
     */
    record CastSignedVote(String instanceId, String decision, String value, String comment, VoteSignature signature)
            implements QuorumOperation {
        public CastSignedVote {
            Texts.instanceId(instanceId);
            Texts.topic(decision);
            VoteStatement.requireValue(value);
            VoteStatement.requireComment(comment);
        }
    }

    /**
     * Withdraws a vote in a signed decision, for good.
     *
     * @param comment the empty string if there is none
     * @param signature of the withdrawal's {@link VoteStatement}, by the key that signed the vote or by the
     *     instance's active key; with it, any member may send
     *     the call. Without it, only an operator key of the voter's member may
     */
    record WithdrawVote(String instanceId, String decision, String comment, Optional<VoteSignature> signature)
            implements QuorumOperation {
        public WithdrawVote {
            Texts.instanceId(instanceId);
            Texts.topic(decision);
            VoteStatement.requireComment(comment);
        }
    }

    /** Closes a signed decision that is still open, without a result. Whoever may write its topic may send it. */
    record CancelDecision(String decision) implements QuorumOperation {
        public CancelDecision {
            Texts.topic(decision);
        }
    }

    /** The call that relays a signed statement, which is a vote or a withdrawal. */
    static QuorumOperation relay(VoteStatement statement, VoteSignature signature) {
        return statement.value().isPresent()
                ? new CastSignedVote(
                        statement.voter(),
                        statement.decision(),
                        statement.value().get(),
                        statement.comment(),
                        signature)
                : new WithdrawVote(
                        statement.voter(), statement.decision(), statement.comment(), Optional.of(signature));
    }

    /**
     * Commits an instance to a vote in a secret ballot without revealing it.
     *
     * @param commitment the result of {@link Commitment#of} for the vote and a nonce
     */
    record CommitBallot(String instanceId, String decision, Hash commitment) implements QuorumOperation {
        public CommitBallot {
            Texts.instanceId(instanceId);
            Texts.topic(decision);
        }
    }

    /**
     * Reveals the vote that an instance committed to.
     *
     * @param nonce the nonce of the commitment
     */
    record RevealBallot(String instanceId, String decision, String value, Bytes nonce) implements QuorumOperation {
        public RevealBallot {
            Texts.instanceId(instanceId);
            Texts.topic(decision);
            Texts.voteValue(value);
            Commitment.requireNonce(nonce);
        }
    }

    /** Drops the votes of a decision after the retention time and keeps its result. Only the opener's member may send it. */
    record PruneDecision(String decision) implements QuorumOperation {
        public PruneDecision {
            Texts.topic(decision);
        }
    }

    @Override
    default String module() {
        return QuorumModule.NAME;
    }

    @Override
    default QuorumProto.Call call() {
        QuorumProto.Call.Builder call = QuorumProto.Call.newBuilder();
        if (this instanceof CastVote vote) {
            call.getVoteBuilder()
                    .setInstanceId(vote.instanceId())
                    .setDecision(vote.decision())
                    .setValue(vote.value());
            vote.totalInstances().ifPresent(call.getVoteBuilder()::setTotalInstances);
        } else if (this instanceof OpenDecision open) {
            call.setOpen(open.rules().toProto(open.decision()));
            open.request().map(Request::toProto).ifPresent(call.getOpenBuilder()::setRequest);
        } else if (this instanceof CastSignedVote vote) {
            call.getSignedVoteBuilder()
                    .setInstanceId(vote.instanceId())
                    .setDecision(vote.decision())
                    .setValue(vote.value())
                    .setComment(vote.comment())
                    .setSignature(vote.signature().toProto());
        } else if (this instanceof WithdrawVote withdrawal) {
            call.getWithdrawBuilder()
                    .setInstanceId(withdrawal.instanceId())
                    .setDecision(withdrawal.decision())
                    .setComment(withdrawal.comment());
            withdrawal.signature().map(VoteSignature::toProto).ifPresent(call.getWithdrawBuilder()::setSignature);
        } else if (this instanceof CancelDecision cancel) {
            call.getCancelBuilder().setDecision(cancel.decision());
        } else if (this instanceof CommitBallot commit) {
            call.getCommitBuilder()
                    .setInstanceId(commit.instanceId())
                    .setDecision(commit.decision())
                    .setCommitment(ByteString.copyFrom(commit.commitment().toBytes()));
        } else if (this instanceof RevealBallot reveal) {
            call.getRevealBuilder()
                    .setInstanceId(reveal.instanceId())
                    .setDecision(reveal.decision())
                    .setValue(reveal.value())
                    .setNonce(ByteString.copyFrom(reveal.nonce().toBytes()));
        } else if (this instanceof PruneDecision prune) {
            call.getPruneBuilder().setDecision(prune.decision());
        }
        return call.build();
    }

    /**
     * The record of a call.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static QuorumOperation of(QuorumProto.Call call) {
        QuorumProto.Vote vote = call.getVote();
        QuorumProto.Commit commit = call.getCommit();
        QuorumProto.Reveal reveal = call.getReveal();
        QuorumProto.Open open = call.getOpen();
        QuorumProto.SignedVote signed = call.getSignedVote();
        QuorumProto.Withdraw withdrawal = call.getWithdraw();
        return switch (call.getKindCase()) {
            case VOTE ->
                new CastVote(
                        vote.getInstanceId(),
                        vote.getDecision(),
                        vote.getValue(),
                        vote.hasTotalInstances() ? Optional.of(vote.getTotalInstances()) : Optional.empty());
            case OPEN ->
                new OpenDecision(
                        open.getDecision(),
                        DecisionRules.of(open),
                        open.hasRequest() ? Optional.of(Request.of(open.getRequest())) : Optional.empty());
            case SIGNED_VOTE ->
                new CastSignedVote(
                        signed.getInstanceId(),
                        signed.getDecision(),
                        signed.getValue(),
                        signed.getComment(),
                        VoteSignature.of(signed.getSignature()));
            case WITHDRAW ->
                new WithdrawVote(
                        withdrawal.getInstanceId(),
                        withdrawal.getDecision(),
                        withdrawal.getComment(),
                        withdrawal.hasSignature()
                                ? Optional.of(VoteSignature.of(withdrawal.getSignature()))
                                : Optional.empty());
            case CANCEL -> new CancelDecision(call.getCancel().getDecision());
            case COMMIT ->
                new CommitBallot(
                        commit.getInstanceId(),
                        commit.getDecision(),
                        Hash.of(commit.getCommitment().toByteArray()));
            case REVEAL ->
                new RevealBallot(
                        reveal.getInstanceId(),
                        reveal.getDecision(),
                        reveal.getValue(),
                        Bytes.of(reveal.getNonce().toByteArray()));
            case PRUNE -> new PruneDecision(call.getPrune().getDecision());
            case KIND_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        };
    }
}
