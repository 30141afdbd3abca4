package io.quorate.modules.approvals;

import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.StateReader;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Cast;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Lift;
import io.quorate.modules.proto.ApprovalsProto.Open;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.ChainId;

/**
 * Relates the calls that carry a signed statement to that statement. A client builds such a call without its signature,
 * has the statement signed, and adds the signature. Stateless.
 */
public final class StatementCalls {
    private StatementCalls() {}

    public static Call.Builder open(Opening opening) {
        return Call.newBuilder().setOpen(Open.newBuilder().setOpening(opening));
    }

    /** An approval, a rejection or a withdrawal. */
    public static Call.Builder vote(AttemptId attempt, ApprovalsProto.Vote vote) {
        Cast.Builder cast = Cast.newBuilder().setAttempt(attempt).setVote(vote);
        return vote.getChoice() == Choice.APPROVE
                ? Call.newBuilder().setApprove(cast)
                : Call.newBuilder().setOppose(cast);
    }

    /**
     * The call with a signature.
     *
     * @throws IllegalArgumentException if it is a call without a statement
     */
    public static Call signed(Call call, VoteSignature signature) {
        Call.Builder signed = call.toBuilder();
        switch (call.getKindCase()) {
            case OPEN -> signed.getOpenBuilder().setSignature(signature.toProto());
            case APPROVE -> signed.getApproveBuilder().setSignature(signature.toProto());
            case OPPOSE -> signed.getOpposeBuilder().setSignature(signature.toProto());
            case CANCEL -> signed.getCancelBuilder().setSignature(signature.toProto());
            case LIFT -> signed.getLiftBuilder().setSignature(signature.toProto());
            default -> throw withoutStatement();
        }
        return signed.build();
    }

    /**
     * The statement that is signed for a call.
     *
     * @throws IllegalArgumentException if the call is malformed, has no statement, or names an attempt that the state
     *     lacks
     */
    public static StatementText statement(ChainId chain, StateReader tables, Call call) {
        return switch (call.getKindCase()) {
            case OPEN -> {
                Openings.check(call.getOpen().getOpening());
                yield PolicyStatements.opening(chain, call.getOpen().getOpening());
            }
            case APPROVE -> vote(chain, tables, call.getApprove());
            case OPPOSE -> vote(chain, tables, call.getOppose());
            case CANCEL ->
                PolicyStatements.cancellation(
                        chain, opening(tables, call.getCancel().getAttempt()));
            case LIFT -> lift(chain, tables, call.getLift());
            default -> throw withoutStatement();
        };
    }

    private static StatementText vote(ChainId chain, StateReader tables, Cast cast) {
        Formats.checkVote(cast.getVote());
        return PolicyStatements.vote(chain, opening(tables, cast.getAttempt()), cast.getVote());
    }

    private static StatementText lift(ChainId chain, StateReader tables, Lift lift) {
        Names.requireFull("a policy", lift.getPolicy());
        Identifiers.require("the name of a member", lift.getMember());
        VoterKey key = PolicyKeys.decode(lift.getKey());
        long revocation = new PolicyState(tables, lift.getPolicy())
                .stateOf(lift.getMember(), key)
                .getRevocation();
        Formats.require(revocation != 0, "the key " + key.fingerprint() + " is not revoked");
        return PolicyStatements.lift(chain, lift.getPolicy(), lift.getMember(), key, revocation);
    }

    private static Opening opening(StateReader tables, AttemptId id) {
        return tables.get(ApprovalTables.OPENINGS, ApprovalTables.keyOf(id))
                .orElseThrow(() -> new IllegalArgumentException("the attempt was never opened, or was pruned"))
                .getOpening();
    }

    private static IllegalArgumentException withoutStatement() {
        return new IllegalArgumentException("only the calls open, approve, oppose, cancel and lift have a statement");
    }
}
