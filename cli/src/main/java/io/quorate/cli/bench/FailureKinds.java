package io.quorate.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.ssl.NotSslRecordException;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.client.AccessException.Reason;
import java.security.cert.CertificateException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;

/** Names of failure kinds in the result: codes of the ledger and the RPC, and those defined here. */
final class FailureKinds {
    static final String CONNECTION_REFUSED = "CONNECTION_REFUSED";
    static final String CONNECTION_LOST = "CONNECTION_LOST";

    /** The request timed out. Distinct from a response that the transaction is not final yet. */
    static final String NO_ANSWER = "NO_ANSWER_IN_TIME";

    /** The response violates JSON-RPC or the method's schema. */
    static final String MALFORMED = "MALFORMED_ANSWER";

    static final String CERTIFICATE = "CERTIFICATE_NOT_VERIFIED";
    static final String TLS = "TLS_HANDSHAKE_FAILED";

    private static final Pattern CODE = Pattern.compile("[A-Z][A-Z0-9_]{0,39}");

    private FailureKinds() {}

    /** The kind of a failure of a connection. */
    static String of(Throwable failure) {
        String kind = CONNECTION_LOST;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return CERTIFICATE;
            }
            if (cause instanceof SSLHandshakeException || cause instanceof NotSslRecordException) {
                kind = TLS;
            }
        }
        return kind;
    }

    /** Why a node cannot be used, if the reason is not that it is absent. */
    static Optional<Reason> accessReason(String kind) {
        return Optional.ofNullable(
                switch (kind) {
                    case CERTIFICATE -> Reason.CERTIFICATE;
                    case TLS, "HTTP_400" -> Reason.TLS;
                    case "HTTP_401" -> Reason.AUTHENTICATION;
                    case "HTTP_403" -> Reason.FORBIDDEN;
                    case "HTTP_502", "HTTP_504" -> Reason.PROXY_UNAVAILABLE;
                    default -> kind.matches("HTTP_(3..|407)") ? Reason.PROXY_REFUSED : null;
                });
    }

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
