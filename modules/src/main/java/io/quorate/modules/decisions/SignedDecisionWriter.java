package io.quorate.modules.decisions;

import static io.quorate.modules.decisions.QuorumTables.BALLOTS;
import static io.quorate.modules.decisions.QuorumTables.WAITING;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.CallContext;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.ballots.Origins;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import java.util.Optional;

/**
 * Writes the votes of signed decisions (approvals.md, Votes). Callers check beforehand who may vote and when.
 *
 * <p>Votes can leave the tally of a signed decision, even without a call of this module, so it keeps no running tallies.
 * Each change to an open decision is followed by a {@linkplain #recount recount} of its at most 100 ballots.
 */
public record SignedDecisionWriter(CallContext context) {
    /**
     * A decision after a recount. It still has to be saved or closed.
     *
     * @param settled its final status, if the remaining votes cannot change that
     */
    public record Recount(Decision decision, Optional<Decision.Status> settled) {}

    /** Stores the first vote of an elector, whose signature is verified, and returns the decision that refers to it. */
    public Decision cast(
            Decision decision, Elector elector, PublicKey key, VoteStatement statement, VoteSignature signature) {
        QuorumProto.Ballot.Builder ballot = QuorumProto.Ballot.newBuilder()
                .setValue(statement.value().orElseThrow())
                .setCounted(Origins.of(context));
        ballot.getSignedBuilder()
                .setSignature(signature.toProto())
                .setComment(statement.comment())
                .setTime(context.time().millis())
                .setChain(ByteString.copyFrom(statement.chain().hash().toBytes()))
                .setLate(decision.closing().isPresent());
        context.delete(WAITING, SignedDecisions.waitingKey(decision, elector.instance()));
        return new DecisionWriter(context).append(decision, elector, key, ballot);
    }

    /** Marks the vote of an instance as withdrawn. */
    public void withdraw(Decision decision, String instance, SignedBallot.Withdrawal withdrawal) {
        QuorumProto.Ballot.Builder ballot = Decisions.ballot(context, decision, instance).orElseThrow().toBuilder();
        ballot.getSignedBuilder().setWithdrawal(withdrawal.toProto());
        context.put(BALLOTS, Decisions.key(decision, instance), ballot.build());
    }

    /** Counts the ballots of an open decision again. */
    public Recount recount(Decision open) {
        SignedCount count = new SignedCount(open.rules(), Decisions.electors(context, open));
        for (QuorumProto.Ballot stored : Decisions.ballots(context, open)) {
            SignedBallot ballot = SignedBallot.of(context, open, stored, context.time());
            if (ballot.isInTally()) {
                count.add(ballot.voter(), ballot.value(), stored.getNumber());
                continue;
            }
            count.exclude(ballot.voter());
            if (!stored.getSigned().hasWithdrawal()) {
                // Its key was stolen. If this block closes the decision, times alone would not tell what came first.
                withdraw(open, ballot.voter(), ballot.withdrawal().orElseThrow());
            }
        }
        return new Recount(open.with(count.toCount(open.count().ballots())), count.settled());
    }
}
