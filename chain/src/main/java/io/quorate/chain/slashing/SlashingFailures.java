package io.quorate.chain.slashing;

import io.quorate.chain.module.FailureReason;
import java.util.ArrayList;
import java.util.List;

/** The failures of the module "slashing". If several apply, the result has the first. */
public final class SlashingFailures {
    private static final List<FailureReason> ALL = new ArrayList<>();

    public static final FailureReason FUTURE_EVIDENCE = reason("FUTURE_EVIDENCE", 0, "epoch {} has not begun");
    public static final FailureReason EVIDENCE_TOO_OLD =
            reason("EVIDENCE_TOO_OLD", 0, "the evidence window has passed epoch {}");
    public static final FailureReason ALREADY_PUNISHED = reason(
            "ALREADY_PUNISHED",
            0,
            "the validator was already punished for this kind of fault in this epoch, or has no stake left");
    public static final FailureReason UNKNOWN_ACCUSED =
            reason("INVALID_EVIDENCE", 0, "there is no validator {} in the set of epoch {}");
    public static final FailureReason INVALID_EVIDENCE = reason("INVALID_EVIDENCE", 1, "the evidence is invalid");

    private SlashingFailures() {}

    private static FailureReason reason(String code, int variant, String template) {
        FailureReason reason = new FailureReason(code, variant, template);
        ALL.add(reason);
        return reason;
    }

    static FailureReason[] all() {
        return ALL.toArray(FailureReason[]::new);
    }
}
