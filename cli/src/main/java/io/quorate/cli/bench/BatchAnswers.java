package io.quorate.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.protocol.types.RejectionCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Reads the responses to a batch of {@link Calls}. Never throws, whatever the node sends. */
final class BatchAnswers {
    private static final JsonMapper MAPPER = new JsonMapper();

    private BatchAnswers() {}

    /**
     * One response for each call, in the calls' order: a result or an error object. A call without a response gets a
     * missing node.
     */
    static List<JsonNode> read(byte[] body, int calls) {
        List<JsonNode> answers = new ArrayList<>(Collections.nCopies(calls, MissingNode.getInstance()));
        JsonNode all;
        try {
            all = MAPPER.readTree(body);
        } catch (IOException e) {
            return answers;
        }
        if (all.path("error").isObject()) {
            // The node refused the whole batch.
            Collections.fill(answers, all);
            return answers;
        }
        for (JsonNode each : all) {
            JsonNode id = each.path("id");
            if (each.isObject() && id.isInt() && id.intValue() >= 0 && id.intValue() < calls) {
                answers.set(id.intValue(), each);
            }
        }
        return answers;
    }

    /** The answer's result object, or a missing node. */
    static JsonNode result(JsonNode answer) {
        return answer.path("result") instanceof ObjectNode result ? result : MissingNode.getInstance();
    }

    static String kind(JsonNode answer) {
        return answer.path("error").isObject() ? FailureKinds.of(answer.path("error")) : FailureKinds.MALFORMED;
    }

    /**
     * The outcome of a {@code tx.submit} call that waits for finality. An accepted transaction that is not final yet
     * has no receipt.
     */
    static TransactionOutcome outcome(JsonNode answer) {
        JsonNode result = result(answer);
        if (result.isMissingNode()) {
            return new TransactionOutcome.Failed(kind(answer));
        }
        JsonNode receipt = result.path("receipt");
        if (receipt.isMissingNode() && result.path("id").isTextual()) {
            return new TransactionOutcome.Failed(
                    switch (result.path("status").asText()) {
                        case "EXECUTED" -> RejectionCode.ALREADY_EXECUTED.name();
                        case "EXPIRED", "UNKNOWN" -> RejectionCode.EXPIRED.name();
                        default -> ErrorCode.NOT_FINAL_IN_TIME.name();
                    });
        }
        if (!receipt.path("ok").isBoolean()) {
            return new TransactionOutcome.Failed(FailureKinds.MALFORMED);
        }
        return receipt.path("ok").booleanValue()
                ? new TransactionOutcome.Final()
                : new TransactionOutcome.Failed(FailureKinds.ofReceipt(receipt));
    }
}
