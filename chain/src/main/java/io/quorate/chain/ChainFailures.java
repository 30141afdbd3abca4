package io.quorate.chain;

import io.quorate.chain.module.FailureReason;
import java.util.ArrayList;
import java.util.List;

/** The failures that a call of any module may have. No module may declare these codes. */
public final class ChainFailures {
    private static final List<FailureReason> ALL = new ArrayList<>();

    public static final FailureReason MALFORMED_OPERATION =
            reason("MALFORMED_OPERATION", 0, "the operation cannot be decoded, or a field is outside its limits");
    public static final FailureReason EVIDENCE_NOT_ALONE =
            reason("MALFORMED_OPERATION", 1, "evidence must be the only operation of its transaction");
    public static final FailureReason GOVERNANCE_NOT_ALONE =
            reason("MALFORMED_OPERATION", 2, "a call of governance must be the only operation of its transaction");
    public static final FailureReason UNKNOWN_SENDER = reason(
            "UNKNOWN_SENDER",
            0,
            "the key {} belongs to no member: a member's operator must register it as an instance first");
    public static final FailureReason KEY_REVOKED = reason("KEY_REVOKED", 0, "the key {} of member {} was revoked");
    public static final FailureReason MEMBER_EXPELLED =
            reason("KEY_REVOKED", 1, "the key {} belongs to member {}, which was expelled");
    public static final FailureReason NOT_PERMITTED =
            reason("NOT_PERMITTED", 0, "a member's {} key cannot call modules: sign with an operator or instance key");
    public static final FailureReason WORK_LIMIT_EXCEEDED = reason(
            "WORK_LIMIT_EXCEEDED",
            0,
            "the transaction needs more than {} units of work: split it into smaller transactions");
    public static final FailureReason RESULTS_TOO_LONG = reason(
            "WORK_LIMIT_EXCEEDED", 1, "the transaction's results exceed {} bytes: split it into smaller transactions");
    public static final FailureReason UNKNOWN_MODULE =
            reason("UNKNOWN_MODULE", 0, "the chain has no module of this name");
    public static final FailureReason MODULE_ERROR =
            reason("MODULE_ERROR", 0, "the module threw an unexpected exception: see the log of a node");

    private ChainFailures() {}

    private static FailureReason reason(String code, int variant, String template) {
        FailureReason reason = new FailureReason(code, variant, template);
        ALL.add(reason);
        return reason;
    }

    public static FailureReason[] all() {
        return ALL.toArray(FailureReason[]::new);
    }
}
