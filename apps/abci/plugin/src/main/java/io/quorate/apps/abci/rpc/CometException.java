package io.quorate.apps.abci.rpc;

import io.quorate.apps.abci.core.AdapterFinding;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A call's error. As in CometBFT, the kind gives the code and the message, and the explanation is the error's data. */
final class CometException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(CometException.class);

    enum Kind {
        PARSE(-32700, "Parse error", 400),
        REQUEST(-32600, "Invalid Request", 400),
        METHOD(-32601, "Method not found", 404),
        PARAMS(-32602, "Invalid params", 400),
        FAILED(-32603, "Internal error", 500),
        UNAVAILABLE(-32603, "Internal error", 503),
        CANCELED(-32000, "Server error", 500);

        final int code;
        final String title;

        /** The HTTP status of a call whose method is in the path. */
        final int status;

        Kind(int code, String title, int status) {
            this.code = code;
            this.title = title;
            this.status = status;
        }
    }

    final Kind kind;

    CometException(Kind kind, String explanation) {
        super(explanation, null, false, false);
        this.kind = kind;
    }

    static CometException invalid(String explanation) {
        return new CometException(Kind.PARAMS, explanation);
    }

    static CometException failed(String explanation) {
        return new CometException(Kind.FAILED, explanation);
    }

    static CometException unavailable(String explanation) {
        return new CometException(Kind.UNAVAILABLE, explanation);
    }

    static CometException unavailable(AdapterFinding finding) {
        return unavailable(
                finding.code().label() + ": " + finding.text() + "; retry later, or use another member's adapter");
    }

    static CometException busy() {
        return unavailable("the adapter has too many pending calls: retry later");
    }

    /** Unwraps a failure. An unexpected one is logged and not shown, because it may name files. */
    static CometException of(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CometException known) {
                return known;
            }
        }
        LOG.error("An RPC call has failed", failure);
        return failed("the call has failed: see the adapter's log");
    }
}
