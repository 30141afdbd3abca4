package io.quorate.chain.slashing;

import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.FailureReasons;
import java.util.List;

/** The failures of the module "slashing". If several apply, the result has the first. */
public final class SlashingFailures {
    private static final FailureReasons ALL = new FailureReasons();

    public static final FailureReason FUTURE_EVIDENCE = ALL.add("FUTURE_EVIDENCE", 0, "epoch {} has not begun");
    public static final FailureReason EVIDENCE_TOO_OLD =
            ALL.add("EVIDENCE_TOO_OLD", 0, "the evidence window has passed epoch {}");
    public static final FailureReason ALREADY_PUNISHED = ALL.add(
            "ALREADY_PUNISHED",
            0,
            "the validator was already punished for this kind of fault in this epoch, or has no stake left");
    public static final FailureReason UNKNOWN_ACCUSED =
            ALL.add("INVALID_EVIDENCE", 0, "there is no validator {} in the set of epoch {}");
    public static final FailureReason INVALID_EVIDENCE = ALL.add("INVALID_EVIDENCE", 1, "the evidence is invalid");

    private SlashingFailures() {}

    static List<FailureReason> all() {
        return ALL.toList();
    }
}
