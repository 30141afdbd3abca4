package io.quorate.modules.approvals;

import com.google.protobuf.Message;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Store;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Cast;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Query;
import io.quorate.modules.proto.ApprovalsProto.Result;
import io.quorate.modules.proto.ApprovalsProto.Settings;
import io.quorate.modules.statements.VoteSignature;
import java.time.Duration;
import java.util.List;

/** Keeps policies, and the requests and amendments that their people vote on. See approvals.md. Thread-safe. */
public final class ApprovalsModule implements ChainModule<Settings, Call, Result, Query> {
    public static final String NAME = "approvals";

    public static final ModuleSchema<Settings, Call, Result, Query> SCHEMA = ModuleSchema.of(
                    NAME,
                    1,
                    Settings.newBuilder()
                            .setMaxBytes(1L << 30)
                            .setMaxWaiting(32)
                            .setRetentionSeconds(Duration.ofDays(30).toSeconds())
                            .build(),
                    Call.getDefaultInstance(),
                    Result.getDefaultInstance(),
                    Query.getDefaultInstance())
            .withTables(
                    ApprovalTables.POLICIES,
                    ApprovalTables.VERSIONS,
                    ApprovalTables.KEYS,
                    ApprovalTables.NAMES,
                    ApprovalTables.OPENINGS,
                    ApprovalTables.ATTEMPTS,
                    ApprovalTables.VOTES,
                    ApprovalTables.DEADLINES,
                    ApprovalTables.RECENT,
                    ApprovalTables.USAGE)
            .withFailures(ApprovalFailures.all());

    /** The ids of this many attempts fit into one entry. */
    private static final int MAX_WAITING = 256;

    @Override
    public ModuleSchema<Settings, Call, Result, Query> schema() {
        return SCHEMA;
    }

    @Override
    public List<Integer> prepaidCalls() {
        return List.of(Call.OPPOSE_FIELD_NUMBER, Call.CANCEL_FIELD_NUMBER, Call.REVOKE_FIELD_NUMBER);
    }

    @Override
    public void initialize(Store store, Settings settings) {
        Formats.require(
                settings.getMaxBytes() >= 0 && settings.getRetentionSeconds() >= 0,
                "maxBytes and retentionSeconds must not be negative");
        Formats.require(
                settings.getMaxWaiting() >= 1 && settings.getMaxWaiting() <= MAX_WAITING,
                "maxWaiting must be from 1 to " + MAX_WAITING);
    }

    @Override
    public void check(Call call) {
        switch (call.getKindCase()) {
            case PUBLISH -> {
                var _ = new PolicyVersion(call.getPublish());
            }
            case OPEN -> {
                Openings.check(call.getOpen().getOpening());
                VoteSignature.of(call.getOpen().getSignature());
            }
            case APPROVE -> checkVote(call.getApprove(), List.of(Choice.APPROVE));
            case OPPOSE -> checkVote(call.getOppose(), List.of(Choice.REJECT, Choice.WITHDRAW));
            case CANCEL -> {
                Openings.checkId(call.getCancel().getAttempt());
                if (call.getCancel().hasSignature()) {
                    VoteSignature.of(call.getCancel().getSignature());
                }
            }
            case REVOKE -> {
                Names.requireFull("a policy", call.getRevoke().getPolicy());
                PolicyKeys.decode(call.getRevoke().getKey());
            }
            case LIFT -> {
                Names.requireFull("a policy", call.getLift().getPolicy());
                Identifiers.require("the name of a member", call.getLift().getMember());
                PolicyKeys.decode(call.getLift().getKey());
                VoteSignature.of(call.getLift().getSignature());
            }
            case PRUNE -> Openings.checkId(call.getPrune());
            case KIND_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        }
    }

    private static void checkVote(Cast call, List<Choice> allowed) {
        Openings.checkId(call.getAttempt());
        ApprovalsProto.Vote vote = call.getVote();
        Formats.require(allowed.contains(vote.getChoice()), "the choice of this call must be one of " + allowed);
        Formats.checkVote(vote);
        VoteSignature.of(call.getSignature());
    }

    @Override
    public Result execute(CallContext context, Call call) {
        Result.Builder result = Result.newBuilder();
        switch (call.getKindCase()) {
            case PUBLISH -> result.setPin(VersionRules.publish(context, call.getPublish()));
            case OPEN -> result.setVerdict(AttemptRules.open(context, call.getOpen()));
            case APPROVE -> result.setVerdict(VotingRules.cast(context, call.getApprove()));
            case OPPOSE -> result.setVerdict(VotingRules.cast(context, call.getOppose()));
            case CANCEL -> result.setVerdict(AttemptRules.cancel(context, call.getCancel()));
            case REVOKE -> result.setKey(RevocationRules.revoke(context, call.getRevoke()));
            case LIFT -> result.setKey(RevocationRules.lift(context, call.getLift()));
            case PRUNE -> result.setPruned(AttemptRules.prune(context, call.getPrune()));
            case KIND_NOT_SET -> throw new IllegalStateException("an empty call was not refused");
        }
        return result.build();
    }

    @Override
    public Message query(ReadContext context, Query query) {
        if (query.hasAttempt()) {
            Openings.checkId(query.getAttempt());
            return Verdicts.of(Attempt.require(context, query.getAttempt()), context.time());
        }
        Name name = query.getStanding();
        Openings.checkName(name);
        Attempt standing = Verdicts.standing(context, name, context.time())
                .orElseThrow(() -> ApprovalFailures.NO_SUCH_NAME.reject(name.getName()));
        return Verdicts.of(standing, context.time());
    }

    /**
     * The operation of a call.
     *
     * @throws IllegalArgumentException with a sentence for its author, if the call is malformed
     */
    public static Operation operation(Call call) {
        new ApprovalsModule().check(call);
        return Operation.of(NAME, call);
    }
}
