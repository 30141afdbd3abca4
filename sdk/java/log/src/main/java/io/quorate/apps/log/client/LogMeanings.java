package io.quorate.apps.log.client;

import com.google.protobuf.Message;
import io.quorate.api.rpc.CallMeaning;
import io.quorate.chain.module.Encoding;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.proto.LogProto;
import io.quorate.modules.proto.LogV2Proto;
import io.quorate.modules.proto.LogV3Proto;
import java.util.Optional;

/** Says what the results of the module's calls mean. See log.md. */
final class LogMeanings {
    private LogMeanings() {}

    static Optional<CallMeaning> of(Message result, Optional<Message> call) {
        if (!(result instanceof LogProto.Result
                || result instanceof LogV2Proto.Result
                || result instanceof LogV3Proto.Result)) {
            return Optional.empty();
        }
        return Optional.of(meaning(
                upgraded(result, LogV3Proto.Result.getDefaultInstance()),
                call.map(known -> upgraded(known, LogV3Proto.Call.getDefaultInstance()))
                        .flatMap(BatchCalls::appendedLog)));
    }

    /** Each message of a version extends the one of the version before it. */
    private static <M extends Message> M upgraded(Message message, M prototype) {
        return Encoding.decodeStrictly(prototype, Encoding.embed(message));
    }

    private static CallMeaning meaning(LogV3Proto.Result result, Optional<String> log) {
        return switch (result.getKindCase()) {
            case APPENDED -> about(CallMeaning.success(), log, result.getAppended());
            case REPEATED ->
                about(
                        CallMeaning.repetition("Nothing was appended: entry " + result.getRepeated()
                                + " already has this id and data."),
                        log,
                        result.getRepeated());
            case CONFLICT ->
                about(
                        CallMeaning.refusal(
                                "rejected (conflict)",
                                "Nothing was appended: entry " + result.getConflict()
                                        + " has this id with other data."),
                        log,
                        result.getConflict());
            case UNMET -> {
                CallMeaning unmet = CallMeaning.refusal(
                        "rejected (unmet)",
                        "Nothing was appended: the entry would have had the index " + result.getUnmet()
                                + ", and the call demands another.");
                yield log.map(name -> unmet.leadingTo("Log " + name, "log/" + name))
                        .orElse(unmet);
            }
            case ATTESTED ->
                result.getAttested() == LogProto.AttestOutcome.DIVERGED
                        ? CallMeaning.refusal("diverged", "A quorum has attested another state for this entry.")
                        : CallMeaning.success();
            case PLACED -> meaning(result.getPlaced(), log);
            case OVERTAKEN ->
                CallMeaning.repetition(
                        "Nothing was appended: the producer has reached the number " + result.getOvertaken() + ".");
            case TRIMMED, SHARED, OPENED, STORED, KIND_NOT_SET -> CallMeaning.success();
        };
    }

    private static CallMeaning meaning(LogV3Proto.Placed placed, Optional<String> log) {
        if (placed.getConflict() > 0) {
            return about(
                    CallMeaning.refusal(
                            "rejected (conflict)",
                            "The batch has ended after " + placed.getCount() + " of its entries: entry "
                                    + placed.getConflict() + " has the id of the next with other data."),
                    log,
                    placed.getConflict());
        }
        return placed.getFirst() > 0
                ? about(CallMeaning.success(), log, placed.getFirst())
                : CallMeaning.repetition("Nothing was appended: the log has these entries already.");
    }

    private static CallMeaning about(CallMeaning meaning, Optional<String> log, long index) {
        return log.map(name -> meaning.leadingTo("Entry " + index + " of " + name, "log/" + name + "?from=" + index))
                .orElse(meaning);
    }
}
