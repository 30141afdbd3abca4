package io.quorate.chain;

import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.FailureReasons;
import java.util.List;

/** The failures that a call of any module may have. No module may declare these codes. */
public final class ChainFailures {
    private static final FailureReasons ALL = new FailureReasons();

    public static final FailureReason MALFORMED_OPERATION =
            ALL.add("MALFORMED_OPERATION", 0, "the operation cannot be decoded, or a field is outside its limits");
    public static final FailureReason EVIDENCE_NOT_ALONE =
            ALL.add("MALFORMED_OPERATION", 1, "evidence must be the only operation of its transaction");
    public static final FailureReason GOVERNANCE_NOT_ALONE =
            ALL.add("MALFORMED_OPERATION", 2, "a call of governance must be the only operation of its transaction");
    public static final FailureReason UNKNOWN_SENDER = ALL.add(
            "UNKNOWN_SENDER",
            0,
            "the key {} belongs to no member: a member's operator must register it as an instance first");
    public static final FailureReason KEY_REVOKED = ALL.add("KEY_REVOKED", 0, "the key {} of member {} was revoked");
    public static final FailureReason MEMBER_EXPELLED =
            ALL.add("KEY_REVOKED", 1, "the key {} belongs to member {}, which was expelled");
    public static final FailureReason NOT_PERMITTED =
            ALL.add("NOT_PERMITTED", 0, "a member's {} key cannot call modules: sign with an operator or instance key");
    public static final FailureReason WORK_LIMIT_EXCEEDED = ALL.add(
            "WORK_LIMIT_EXCEEDED",
            0,
            "the transaction needs more than {} units of work: split it into smaller transactions");
    public static final FailureReason RESULTS_TOO_LONG = ALL.add(
            "WORK_LIMIT_EXCEEDED", 1, "the transaction's results exceed {} bytes: split it into smaller transactions");
    public static final FailureReason UNKNOWN_MODULE =
            ALL.add("UNKNOWN_MODULE", 0, "the chain has no module of this name");
    public static final FailureReason MODULE_ERROR =
            ALL.add("MODULE_ERROR", 0, "the module threw an unexpected exception: see the log of a node");

    private ChainFailures() {}

    public static List<FailureReason> all() {
        return ALL.toList();
    }
}
