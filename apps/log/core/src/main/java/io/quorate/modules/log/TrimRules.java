package io.quorate.modules.log;

import io.quorate.chain.module.CallContext;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.Result;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogProto.Trim;
import io.quorate.modules.proto.LogProto.Trimmed;
import java.util.Optional;

/** log.md, Trim. */
final class TrimRules {
    private TrimRules() {}

    /** The rules for a log without terms, and so all those of version 1. The caller has checked the sender's key. */
    static Result execute(CallContext context, Trim trim, Trimmer trimmer) {
        String log = trim.getLog();
        Optional<SharedLog> shared = LogAccess.requireMemberIfShared(context, log);
        if (shared.isPresent() && shared.get().getRetentionMillis() == 0) {
            throw LogFailures.NO_RETENTION.reject();
        }
        if (shared.isEmpty() && !context.isOperator()) {
            throw LogFailures.NOT_AN_OPERATOR.reject();
        }
        Log head = context.get(LogTables.LOGS, log).orElseThrow(LogFailures.NEVER_APPENDED::reject);
        Trimmed trimmed = shared.isPresent()
                ? trimmer.trimShared(shared.get(), head, trim.getBefore())
                : trimmer.trim(log, head, trim.getBefore(), entry -> true);
        return Result.newBuilder().setTrimmed(trimmed).build();
    }
}
