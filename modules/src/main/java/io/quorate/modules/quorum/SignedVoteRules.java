package io.quorate.modules.quorum;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.InstanceKey;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.DecisionWriter;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.SignedBallot;
import io.quorate.modules.decisions.SignedDecisionWriter;
import io.quorate.modules.decisions.SignedDecisions;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.modules.statements.VoterKey;
import java.util.Optional;

/**
 * Executes the votes and withdrawals of signed decisions. See approvals.md, Votes and Withdrawals. Checks are in the order
 * of ledger.md, Precedence, so a signature is verified only if nothing else is wrong.
 */
final class SignedVoteRules {
    private SignedVoteRules() {}

    static QuorumProto.Result.Voted cast(CallContext context, QuorumProto.SignedVote vote) {
        String voter = vote.getInstanceId();
        VoteSignature signature = VoteSignature.of(vote.getSignature());
        PublicKey key = requireActiveKey(context, voter, signature);
        // The voter's member pays for the ballot, so no other member may decide that it is stored.
        if (!context.member().equals(InstanceRules.member(voter))) {
            throw QuorumFailures.FOREIGN_VOTER.reject(voter, InstanceRules.member(voter));
        }
        Decision decision = signedDecision(context, vote.getDecision());
        Request request = request(context, decision);
        if (!request.allows(vote.getValue())) {
            throw QuorumFailures.APPROVE_OR_REJECT.reject();
        }
        if (!decision.takesSignedVotes(context.time())) {
            throw QuorumFailures.DECISION_CLOSED.reject();
        }
        Elector elector = VoteRules.elector(context, decision, voter);
        if (VoteRules.hasVoted(context, decision, voter)) {
            throw QuorumFailures.ALREADY_VOTED.reject(voter);
        }
        VoteStatement statement = VoteStatement.vote(
                context.chain(), decision.topic(), request, voter, vote.getValue(), vote.getComment());
        requireSigned(context, statement, signature);
        Quotas.charge(
                context,
                0,
                Charges.of(voter, vote.getValue()) + Charges.ofSigned(signature.toProto(), vote.getComment()));

        Decision voted = new SignedDecisionWriter(context).cast(decision, elector, key, statement, signature);
        boolean late = decision.closing().isPresent();
        Decision after = settle(
                context,
                voted,
                QuorumEvents.VOTE_CAST,
                "instanceId",
                voter,
                "value",
                vote.getValue(),
                "late",
                "" + late);
        QuorumProto.Result.Voted result = VoteRules.voted(context, after);
        return late ? result.toBuilder().clearResult().build() : result;
    }

    /** Charges no quota, since the vote has paid for its withdrawal. Nothing may keep a voter from withdrawing. */
    static QuorumProto.Result.Withdrawn withdraw(CallContext context, QuorumProto.Withdraw withdrawal) {
        String voter = withdrawal.getInstanceId();
        Optional<VoteSignature> signature =
                withdrawal.hasSignature() ? Optional.of(VoteSignature.of(withdrawal.getSignature())) : Optional.empty();
        if (signature.isPresent()) {
            // Neither the voter's member, by revoking the key, nor a quorum, by expelling that member, can lock a vote
            // in.
            if (!isByKeyOfVote(context, withdrawal, signature.get())) {
                var unused = requireActiveKey(context, voter, signature.get());
            }
        } else {
            String member = InstanceRules.registered(context, voter).member();
            if (!context.isOperator() || !context.member().equals(member)) {
                throw QuorumFailures.NOT_VOTERS_OPERATOR.reject(member);
            }
        }
        Decision decision = signedDecision(context, withdrawal.getDecision());
        if (decision.pruned()) {
            throw QuorumFailures.ALREADY_PRUNED.reject();
        }
        SignedBallot ballot = SignedDecisions.ballot(context, decision, voter, context.time())
                .orElseThrow(() -> QuorumFailures.NO_VOTE.reject(voter));
        if (ballot.withdrawal().isPresent()) {
            throw QuorumFailures.ALREADY_WITHDRAWN.reject(voter);
        }
        if (signature.isPresent()) {
            requireSigned(
                    context,
                    VoteStatement.withdrawal(
                            context.chain(),
                            decision.topic(),
                            request(context, decision),
                            voter,
                            withdrawal.getComment()),
                    signature.get());
        }

        SignedBallot.Cause cause = signature.isPresent() ? SignedBallot.Cause.VOTER : SignedBallot.Cause.OPERATOR;
        boolean open = !decision.status(context.time()).isClosed();
        new SignedDecisionWriter(context)
                .withdraw(
                        decision,
                        voter,
                        new SignedBallot.Withdrawal(cause, context.time(), withdrawal.getComment(), open));
        Decision after =
                settle(context, decision, QuorumEvents.VOTE_WITHDRAWN, "instanceId", voter, "cause", cause.name());
        return QuorumProto.Result.Withdrawn.newBuilder()
                .setDecision(after.topic())
                .setVoteCount(after.voteCount())
                .setStatus(
                        QuorumProto.Status.valueOf(after.status(context.time()).name()))
                .build();
    }

    private static boolean isByKeyOfVote(
            CallContext context, QuorumProto.Withdraw withdrawal, VoteSignature signature) {
        return Decisions.find(context, withdrawal.getDecision())
                .flatMap(decision -> Decisions.ballot(context, decision, withdrawal.getInstanceId()))
                .filter(QuorumProto.Ballot::hasSigned)
                .filter(ballot -> VoteSignature.of(ballot.getSigned().getSignature())
                        .key()
                        .equals(signature.key()))
                .isPresent();
    }

    /** Emits the event of a change, and stores the decision. An open one is counted again, which may close it. */
    private static Decision settle(CallContext context, Decision changed, String event, String... fields) {
        if (changed.status(context.time()).isClosed()) {
            QuorumEvents.emit(context, event, changed, fields);
            new DecisionWriter(context).save(changed);
            return changed;
        }
        SignedDecisionWriter.Recount recount = new SignedDecisionWriter(context).recount(changed);
        QuorumEvents.emit(context, event, recount.decision(), fields);
        return new DecisionEnd(context).store(recount.decision(), recount.settled(), false);
    }

    /** Requires that the signature claims the instance's active key, and returns that key's address. */
    private static PublicKey requireActiveKey(CallContext context, String voter, VoteSignature signature) {
        PublicKey address = InstanceRules.registered(context, voter)
                .key()
                .orElseThrow(() -> QuorumFailures.INSTANCE_REVOKED.reject(voter));
        VoterKey registered = VoterKey.of(InstanceKey.find(context, address).orElseThrow());
        if (!registered.equals(signature.key())) {
            throw QuorumFailures.OTHER_SIGNER.reject(signature.key().fingerprint(), voter, registered.fingerprint());
        }
        return address;
    }

    private static Decision signedDecision(CallContext context, String topic) {
        Decision decision = OpeningRules.decision(context, topic);
        if (!decision.isSigned()) {
            throw QuorumFailures.NOT_SIGNED.reject();
        }
        return decision;
    }

    private static Request request(CallContext context, Decision decision) {
        return SignedDecisions.request(context, decision).orElseThrow(() -> QuorumFailures.ALREADY_PRUNED.reject());
    }

    private static void requireSigned(CallContext context, VoteStatement statement, VoteSignature signature) {
        if (!signature.verifies(statement, context)) {
            throw QuorumFailures.INVALID_SIGNATURE.reject();
        }
    }
}
