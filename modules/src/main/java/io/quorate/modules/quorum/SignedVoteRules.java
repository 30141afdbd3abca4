package io.quorate.modules.quorum;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.InstanceKey;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.approvals.Request;
import io.quorate.modules.approvals.VoteSignature;
import io.quorate.modules.approvals.VoteStatement;
import io.quorate.modules.approvals.VoterKey;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.DecisionWriter;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.SignedBallot;
import io.quorate.modules.decisions.SignedDecisionWriter;
import io.quorate.modules.decisions.SignedDecisions;
import io.quorate.modules.proto.QuorumProto;
import java.util.Optional;

/**
 * Executes the votes and withdrawals of signed decisions. See approvals.md, Votes and Withdrawals. Checks are in the order
 * of ledger.md, Precedence, so a signature is verified only if nothing else is wrong.
 */
final class SignedVoteRules {
    private SignedVoteRules() {}

    static QuorumResult cast(CallContext context, QuorumOperation.CastSignedVote vote) {
        String voter = vote.instanceId();
        PublicKey key = requireActiveKey(context, voter, vote.signature());
        // The voter's member pays for the ballot, so no other member may decide that it is stored.
        if (!context.member().equals(InstanceRules.member(voter))) {
            throw QuorumFailures.FOREIGN_VOTER.reject(voter, InstanceRules.member(voter));
        }
        Decision decision = signedDecision(context, vote.decision());
        Request request = request(context, decision);
        if (!request.allows(vote.value())) {
            throw QuorumFailures.APPROVE_OR_REJECT.reject();
        }
        if (!decision.takesSignedVotes(context.time())) {
            throw QuorumFailures.DECISION_CLOSED.reject();
        }
        Elector elector = VoteRules.elector(context, decision, voter);
        if (VoteRules.hasVoted(context, decision, voter)) {
            throw QuorumFailures.ALREADY_VOTED.reject(voter);
        }
        VoteStatement statement =
                VoteStatement.vote(context.chain(), decision.topic(), request, voter, vote.value(), vote.comment());
        requireSigned(context, statement, vote.signature());
        Quotas.charge(
                context,
                0,
                Charges.of(voter, vote.value())
                        + Charges.ofSigned(vote.signature().toProto(), vote.comment()));

        Decision voted = new SignedDecisionWriter(context).cast(decision, elector, key, statement, vote.signature());
        boolean late = decision.closing().isPresent();
        Decision after = settle(
                context, voted, QuorumEvents.VOTE_CAST, "instanceId", voter, "value", vote.value(), "late", "" + late);
        return new QuorumResult.Voted(
                after.topic(),
                after.voteCount(),
                after.rules().required(),
                after.status(context.time()),
                late ? Optional.empty() : after.result(context.time()));
    }

    /** Charges no quota, since the vote has paid for its withdrawal. Nothing may keep a voter from withdrawing. */
    static QuorumResult withdraw(CallContext context, QuorumOperation.WithdrawVote withdrawal) {
        String voter = withdrawal.instanceId();
        Optional<VoteSignature> signature = withdrawal.signature();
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
        Decision decision = signedDecision(context, withdrawal.decision());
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
                            context.chain(), decision.topic(), request(context, decision), voter, withdrawal.comment()),
                    signature.get());
        }

        SignedBallot.Cause cause = signature.isPresent() ? SignedBallot.Cause.VOTER : SignedBallot.Cause.OPERATOR;
        boolean open = !decision.status(context.time()).isClosed();
        new SignedDecisionWriter(context)
                .withdraw(
                        decision,
                        voter,
                        new SignedBallot.Withdrawal(cause, context.time(), withdrawal.comment(), open));
        Decision after =
                settle(context, decision, QuorumEvents.VOTE_WITHDRAWN, "instanceId", voter, "cause", cause.name());
        return new QuorumResult.Withdrawn(after.topic(), after.voteCount(), after.status(context.time()));
    }

    private static boolean isByKeyOfVote(
            CallContext context, QuorumOperation.WithdrawVote withdrawal, VoteSignature signature) {
        return Decisions.find(context, withdrawal.decision())
                .flatMap(decision -> Decisions.ballot(context, decision, withdrawal.instanceId()))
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
