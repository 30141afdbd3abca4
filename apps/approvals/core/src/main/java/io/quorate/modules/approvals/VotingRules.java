package io.quorate.modules.approvals;

import io.quorate.chain.module.CallContext;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Cast;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Lapse;
import io.quorate.modules.proto.ApprovalsProto.NameState;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.StoredVote;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import java.util.Optional;

/** Executes approvals, rejections and withdrawals. See approvals.md, Votes. */
final class VotingRules {
    private VotingRules() {}

    static Verdict cast(CallContext context, Cast call) {
        Attempt attempt = Attempt.require(context, call.getAttempt());
        ApprovalsProto.Vote vote = call.getVote();
        VoteSignature signature = VoteSignature.of(call.getSignature());
        VoterKey key = signature.key();
        requireVoter(attempt, vote, key);
        requireNextNumber(attempt, vote, key);
        StoredVote.Builder stored = attempt.voteOf(key).toBuilder().setVote(vote);
        if (vote.getChoice() == Choice.APPROVE) {
            requireMayApprove(context, attempt, key);
            stored.setApprovals(stored.getApprovals() + 1);
        } else {
            requireMayOppose(context, attempt, key);
            stored.setOppositions(stored.getOppositions() + 1);
        }
        stored.setSigned(Calls.verify(
                context,
                attempt.id().getName().getPolicy(),
                PolicyStatements.vote(context.chain(), attempt.opening(), vote),
                signature));

        int index = attempt.indexOf(key);
        context.put(ApprovalTables.VOTES, ApprovalTables.keyOf(attempt.id(), index), stored.build());
        if (index == attempt.state().getVotes()) {
            AttemptRules.save(context, attempt, attempt.state().toBuilder().setVotes(index + 1));
        }
        if (vote.getChoice() == Choice.REJECT && !attempt.isNewKey(key)) {
            recordRejection(context, attempt.id(), vote);
        }
        Attempt after = Attempt.require(context, attempt.id());
        Verdict verdict = Calls.report(context, "voted", after);
        boolean approved = verdict.getStatus() == Status.APPROVED || verdict.getStatus() == Status.IN_EFFECT;
        if (approved && !after.state().getWasApproved()) {
            recordApproval(context, after);
        }
        return verdict;
    }

    private static void requireVoter(Attempt attempt, ApprovalsProto.Vote vote, VoterKey key) {
        KeyHolder voter = attempt.voter(key)
                .filter(person -> person.name().equals(vote.getSigner()))
                .orElseThrow(() -> ApprovalFailures.NOT_VOTER.reject(key.fingerprint(), vote.getSigner()));
        if (!attempt.hasVote(voter)) {
            throw ApprovalFailures.OWN_REQUEST.reject(vote.getSigner());
        }
        if (attempt.isRevoked(key) && !(vote.getChoice() == Choice.WITHDRAW && hasStandingVote(attempt, key))) {
            throw ApprovalFailures.SIGNER_REVOKED.reject(key.fingerprint());
        }
    }

    /** Otherwise a revoked key could undo what its holder has since signed with another key. */
    private static boolean hasStandingVote(Attempt attempt, VoterKey key) {
        return attempt.voteOf(key).getVote().getChoice() != Choice.WITHDRAW && attempt.stands(key);
    }

    private static void requireNextNumber(Attempt attempt, ApprovalsProto.Vote vote, VoterKey key) {
        ApprovalsProto.Vote last = attempt.lastStatementOfHolders(key);
        boolean replacesApproval = vote.getNumber() == last.getNumber()
                && last.getChoice() == Choice.APPROVE
                && vote.getChoice() != Choice.APPROVE;
        if (!replacesApproval && vote.getNumber() != attempt.nextNumber(key)) {
            throw ApprovalFailures.WRONG_NUMBER.reject(vote.getSigner(), attempt.nextNumber(key));
        }
    }

    private static void requireMayApprove(CallContext context, Attempt attempt, VoterKey key) {
        if (attempt.state().hasCancellation()) {
            throw ApprovalFailures.ATTEMPT_CLOSED.reject(Status.CANCELLED.name());
        }
        Optional<Lapse> end = Verdicts.endOfApprovals(attempt, context.time());
        if (end.isPresent()) {
            throw ApprovalFailures.NO_MORE_APPROVALS.reject(end.get().name());
        }
        if (!attempt.hasApprovalLeft(key)) {
            throw ApprovalFailures.TOO_MANY_STATEMENTS.reject(key.fingerprint());
        }
    }

    private static void requireMayOppose(CallContext context, Attempt attempt, VoterKey key) {
        // The votes of an amendment in effect are the proof of its version, so they must stay as they are.
        if (attempt.isAmendment() && !attempt.isUnderCurrentVersion()) {
            throw ApprovalFailures.ATTEMPT_CLOSED.reject(
                    Verdicts.status(attempt, context.time()).name());
        }
        if (attempt.voteOf(key).getOppositions() >= Attempt.MAX_OPPOSITIONS) {
            throw ApprovalFailures.TOO_MANY_STATEMENTS.reject(key.fingerprint());
        }
    }

    private static void recordRejection(CallContext context, AttemptId attempt, ApprovalsProto.Vote vote) {
        String key = ApprovalTables.keyOf(attempt.getName());
        NameState.Builder name = context.getOrDefault(ApprovalTables.NAMES, key).toBuilder();
        name.getLastRejectionBuilder()
                .setAttempt(attempt.getNumber())
                .setSigner(vote.getSigner())
                .setComment(vote.getComment());
        context.put(ApprovalTables.NAMES, key, name.build());
    }

    private static void recordApproval(CallContext context, Attempt attempt) {
        AttemptRules.save(context, attempt, attempt.state().toBuilder().setWasApproved(true));
        String key = ApprovalTables.keyOf(attempt.id().getName());
        NameState.Builder name = context.getOrDefault(ApprovalTables.NAMES, key).toBuilder()
                .setLastApproved(attempt.id().getNumber());
        if (attempt.isAmendment()) {
            VersionRules.install(context, attempt.versions().get(1), Optional.of(attempt.id()));
        } else {
            name.setArtifact(Openings.artifact(attempt.opening()));
        }
        context.put(ApprovalTables.NAMES, key, name.build());
    }
}
