package io.quorate.modules.decisions.execution;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.WriteContext;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.proto.QuorumProto.Call;
import io.quorate.modules.proto.QuorumProto.Query;
import io.quorate.modules.proto.QuorumProto.Result;
import io.quorate.modules.proto.QuorumProto.Settings;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.List;

/** Decisions: instances vote on topics, by open or secret ballot. See ledger.md, Decisions. */
public final class QuorumModule implements ChainModule<Settings, Call, Result, Query> {
    public static final String NAME = QuorumTables.MODULE;

    private static final Duration MAX_RETENTION = Duration.ofDays(36_500);

    private static final Settings DEFAULTS = Settings.newBuilder()
            .setMaxOpenDecisions(100_000)
            .setMaxBytes(1L << 30)
            .setRetentionMillis(Duration.ofDays(7).toMillis())
            .build();

    public static final ModuleSchema<Settings, Call, Result, Query> SCHEMA = ModuleSchema.of(
                    NAME,
                    1,
                    DEFAULTS,
                    Call.getDefaultInstance(),
                    Result.getDefaultInstance(),
                    Query.getDefaultInstance())
            .withTables(QuorumTables.all())
            .withFailures(QuorumFailures.all());

    @Override
    public ModuleSchema<Settings, Call, Result, Query> schema() {
        return SCHEMA;
    }

    @Override
    public void initialize(Store store, Settings settings) {
        if (settings.getMaxOpenDecisions() < 0 || settings.getMaxBytes() < 0) {
            throw new IllegalArgumentException("a quota must not be negative");
        }
        if (settings.getRetentionMillis() < 0 || settings.getRetentionMillis() > MAX_RETENTION.toMillis()) {
            throw new IllegalArgumentException("the retention is from 0 to " + MAX_RETENTION.toDays() + " days");
        }
        VotingWeights.initialize(store, settings.getWeightsList());
    }

    @Override
    public void check(Call call) {
        QuorumCalls.check(call);
    }

    @Override
    public void admit(StateReader state, BlockTime time, List<Call> calls) {
        SecretBallotRules.admitReveals(
                state,
                time,
                calls.stream()
                        .filter(Call::hasReveal)
                        .map(call -> call.getReveal().getDecision())
                        .distinct()
                        .toList());
    }

    @Override
    public Result execute(CallContext context, Call call) {
        Result.Builder result = Result.newBuilder();
        switch (call.getKindCase()) {
            case VOTE -> result.setVoted(VoteRules.cast(context, call.getVote()));
            case OPEN -> result.setOpened(OpeningRules.open(context, call.getOpen()));
            case COMMIT -> result.setCommitted(SecretBallotRules.commit(context, call.getCommit()));
            case REVEAL -> result.setVoted(SecretBallotRules.reveal(context, call.getReveal()));
            case PRUNE -> result.setPruned(OpeningRules.prune(context, call.getPrune()));
            case KIND_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        }
        return result.build();
    }

    @Override
    public void beginBlock(WriteContext context) {
        new DecisionUpkeep(context).run();
    }

    @Override
    public Message query(ReadContext context, Query request) {
        return switch (request.getKindCase()) {
            case DECISION -> describe(OpeningRules.decision(context, request.getDecision()), context.time());
            case INSTANCE -> instance(context, request.getInstance());
            case KIND_NOT_SET -> throw new IllegalArgumentException("name a decision or an instance");
        };
    }

    private static Message instance(ReadContext context, String id) {
        QuorumProto.Instance.Builder instance =
                QuorumProto.Instance.newBuilder().setId(id);
        InstanceRules.registered(context, id)
                .key()
                .ifPresent(key -> instance.setAccount(ByteString.copyFrom(key.toBytes())));
        return instance.build();
    }

    private static Message describe(Decision decision, BlockTime now) {
        QuorumProto.DecisionState.Builder state = QuorumProto.DecisionState.newBuilder()
                .setStatus(QuorumProto.Status.valueOf(decision.status(now).name()))
                .setDecision(decision.toProto());
        decision.result(now).ifPresent(state::setResult);
        return state.build();
    }
}
