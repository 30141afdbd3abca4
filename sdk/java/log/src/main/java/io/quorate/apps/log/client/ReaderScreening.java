package io.quorate.apps.log.client;

import io.quorate.api.application.Screening;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.modules.log.LogFailuresV3;
import io.quorate.modules.log.LogNames;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Keeps the plain text of a private log from a node whose member is no reader (private-logs.md, Clients). */
final class ReaderScreening {

    private ReaderScreening() {}

    static Optional<Screening> of(String method, JsonNode parameters) {
        String log = parameters.path("log").asString("");
        boolean hasText = method.equals("log.append")
                || method.equals("log.appendBatch")
                || parameters.has("entryKey")
                || parameters.has("entryKeyHex");
        return hasText && LogNames.isPrivate(log)
                ? Optional.of(new Screening("log.get", Json.object().put("log", log), ReaderScreening::judge))
                : Optional.empty();
    }

    private static Optional<Screening.Refusal> judge(JsonNode details) {
        JsonNode readers = details.at("/log/readers");
        if (!readers.isArray()) {
            return Optional.of(new Screening.Refusal(
                    ErrorCode.NOT_FOUND, LogFailuresV3.NO_PRIVATE_LOG.code(), LogFailuresV3.NO_PRIVATE_LOG.template()));
        }
        return readers.valueStream().anyMatch(details.path("member")::equals)
                ? Optional.empty()
                : Optional.of(new Screening.Refusal(
                        ErrorCode.NO_INSTANCE_KEY, LogFailuresV3.NOT_A_READER.code(), LogAnswers.NOT_A_READER));
    }
}
