package io.quorate.client;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The node answered a call with an error. */
public final class RpcErrorException extends Exception {
    /** The code of a node whose state is not as recent as a read requires. */
    public static final int STALE = -32012;

    /** The code of a node that is on another chain than the call names. The call had no effect. */
    public static final int CHAIN_MISMATCH = -32013;

    static final int NOT_FOUND = -32003;
    private static final int INTERNAL_ERROR = -32603;
    private static final int TRANSACTION_REFUSED = -32001;
    private static final int NOT_FINAL_IN_TIME = -32002;
    private static final int OVERLOADED = -32005;
    private static final int NO_INSTANCE_KEY = -32006;
    private static final int STORAGE_FAILED = -32011;

    /** Rejection codes that are specific to the node, not to the transaction. */
    private static final Set<String> NODE_REFUSALS = Set.of(
            "DISK_FULL",
            "LEFT_BEHIND",
            "MEMPOOL_FULL",
            "OVERLOADED",
            "STOPPED",
            "VERIFICATION_ERROR",
            "UPGRADE_REQUIRED");

    private final int code;
    private final transient JsonNode data;

    RpcErrorException(int code, String message, JsonNode data) {
        super(message);
        this.code = code;
        this.data = data;
    }

    /** The error code. docs/spec/ledger.md lists them. */
    public int code() {
        return code;
    }

    /** A field of the error's data, such as {@code code} or {@code txId}, as text. */
    public Optional<String> data(String member) {
        return data.path(member).asStringOpt();
    }

    /**
     * Whether a write with this error may have executed, or still may. If so, check its status before signing it again.
     */
    public boolean mayHaveTakenEffect() {
        return code == NOT_FINAL_IN_TIME || (isNodeSpecific() && !hadNoEffect());
    }

    /**
     * How long to wait before a retry, if the node says so. It does for {@code BUDGET_EXHAUSTED}, and for the
     * {@code MEMPOOL_FULL} of an overloaded chain. The client then tries no other node, which would answer the same.
     */
    public Optional<Duration> retryAfter() {
        JsonNode millis = data.path("retryAfterMillis");
        return millis.isIntegralNumber() && millis.canConvertToLong()
                ? Optional.of(Duration.ofMillis(millis.longValue()))
                : Optional.empty();
    }

    /**
     * Whether the node lacks a block that a receipt needs, such as the trusted one. Waiting does not help, but another
     * node may.
     */
    public boolean isUnprovable() {
        return code == NOT_FOUND && data("code").filter("UNPROVABLE"::equals).isPresent();
    }

    JsonNode details() {
        return data;
    }

    /** Whether the call may succeed on another node. A connection with several nodes has then tried the others already. */
    public boolean isNodeSpecific() {
        return switch (code) {
            case STALE, CHAIN_MISMATCH, OVERLOADED, NO_INSTANCE_KEY, STORAGE_FAILED, INTERNAL_ERROR -> true;
            case TRANSACTION_REFUSED ->
                data("code").filter(NODE_REFUSALS::contains).isPresent()
                        && retryAfter().isEmpty();
            case NOT_FOUND -> data.has("txId") || isUnprovable(); // a block may be pruned here
            default -> false;
        };
    }

    /** Whether the backlog is full although blocks become final. See consensus.md, Overload. */
    boolean isOverloadOfChain() {
        return data("code").filter("MEMPOOL_FULL"::equals).isPresent()
                && retryAfter().isPresent();
    }

    /** Whether the node has refused only because it is catching up. See consistency.md, A node that lags. */
    boolean isLagging() {
        return data.path("lagging").booleanValue(false);
    }

    /** Whether the node says that it has sent no transaction. */
    boolean hadNoEffect() {
        return code == TRANSACTION_REFUSED
                || code == NO_INSTANCE_KEY
                || code == CHAIN_MISMATCH
                || ((code == OVERLOADED || isLagging()) && !data.has("txId") && !data.has("txIds"));
    }
}
