package io.quorate.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.rpc.ErrorCode;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Names of failure kinds in the result: codes of the ledger and the RPC, and those defined here. */
final class FailureKinds {
    static final String CONNECTION_REFUSED = "CONNECTION_REFUSED";
    static final String CONNECTION_LOST = "CONNECTION_LOST";

    /** The request timed out. Distinct from a response that the transaction is not final yet. */
    static final String NO_ANSWER = "NO_ANSWER_IN_TIME";

    /** The response violates JSON-RPC or the method's schema. */
    static final String MALFORMED = "MALFORMED_ANSWER";

    private static final Pattern CODE = Pattern.compile("[A-Z][A-Z0-9_]{0,39}");

    private FailureKinds() {}

    static String http(int status) {
        return "HTTP_" + status;
    }

    /** The kind of a JSON-RPC error object: the ledger's code if there is one, otherwise the RPC's. */
    static String of(JsonNode error) {
        String code = error.path("data").path("code").asText();
        if (CODE.matcher(code).matches()) {
            return code;
        }
        JsonNode number = error.path("code");
        if (!number.isInt()) {
            return MALFORMED;
        }
        return Arrays.stream(ErrorCode.values())
                .filter(known -> known.number() == number.intValue())
                .map(ErrorCode::name)
                .findFirst()
                .orElse("RPC_" + number.intValue());
    }

    /** The kind of a final transaction that failed, from its receipt. */
    static String ofReceipt(JsonNode receipt) {
        String code = receipt.path("code").asText();
        return CODE.matcher(code).matches() ? code : MALFORMED;
    }
}
