package io.quorate.modules.log;

import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.FailureReasons;
import java.util.List;

/** The failures of the module "log". If several apply, log.md says which the result has. */
public final class LogFailures {
    private static final FailureReasons ALL = new FailureReasons();

    public static final FailureReason FOREIGN_LOG = ALL.add(
            "NOT_OWNER",
            0,
            "the sender may not write this log: use a log of its own member or a shared log and, for an instance key, one under its prefixes, which quorate member show lists");
    public static final FailureReason NOT_AN_OPERATOR =
            ALL.add("NOT_OWNER", 1, "only an operator key may trim its member's own logs");
    public static final FailureReason NOT_SHARED = ALL.add(
            "NO_SUCH_LOG",
            0,
            "the settings list no shared log of this name: see quorate log list, or propose it with quorate log share");
    public static final FailureReason NOT_LISTED = ALL.add(
            "NOT_OWNER",
            2,
            "the sender's member is not a member of this shared log: propose that with quorate log share --members, and name its present members too");
    public static final FailureReason NO_RETENTION = ALL.add(
            "NO_RETENTION",
            0,
            "this shared log has no retention time, so nobody may trim it: propose one with quorate log share --retention");
    public static final FailureReason NEVER_APPENDED =
            ALL.add("NO_SUCH_LOG", 1, "nothing was ever appended to this log: check its name with quorate log list");
    public static final FailureReason TOO_MANY_LOGS = ALL.add(
            "TOO_MANY_LOGS",
            0,
            "a member may create at most {} logs: use an existing one, or propose a higher maxLogs");
    public static final FailureReason STATE_QUOTA_EXCEEDED = ALL.add(
            "STATE_QUOTA_EXCEEDED",
            0,
            "a member may hold at most {} bytes in logs: trim a log, or propose a higher maxBytes");
    public static final FailureReason WINDOW_FULL = ALL.add(
            "WINDOW_FULL",
            0,
            "a member may have at most {} entries beyond the agreed state: retry when the programs have attested, which log.agreement shows");
    public static final FailureReason NOT_AN_ATTESTER = ALL.add("NOT_OWNER", 3, "only an operator key may attest");
    public static final FailureReason NOT_ATTESTED =
            ALL.add("NOT_ATTESTED", 0, "this log is not attested: propose that with quorate log share --attested");
    public static final FailureReason INDEX_NOT_DUE = ALL.add(
            "INDEX_NOT_DUE",
            0,
            "attest the index that is due or an agreed one, and none below the member's last attestation: see log.agreement");
    public static final FailureReason SKIPS_CHANGED = ALL.add(
            "SKIPS_CHANGED", 0, "the log has {} skips: read them with log.agreement, and attest with that number");
    public static final FailureReason NOT_PREPAID = ALL.add(
            "NOT_PREPAID",
            0,
            "the member has no free attestation of this index left: repeat log.attest, or send the call attest_again");

    private LogFailures() {}

    static List<FailureReason> all() {
        return ALL.toList();
    }
}
