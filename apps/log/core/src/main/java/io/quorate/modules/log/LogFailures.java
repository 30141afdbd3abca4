package io.quorate.modules.log;

import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.FailureReasons;
import java.util.List;

/** The failures of the module "log". If several apply, the result has the first. */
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
            "the sender's member is not a member of this shared log: propose that with quorate log share");
    public static final FailureReason NO_RETENTION = ALL.add(
            "NO_RETENTION",
            0,
            "this shared log has no retention time, so nobody may trim it: propose one with quorate log share");
    public static final FailureReason NEVER_APPENDED =
            ALL.add("NO_SUCH_LOG", 1, "nothing was ever appended to this log");
    public static final FailureReason TOO_MANY_LOGS = ALL.add(
            "TOO_MANY_LOGS",
            0,
            "a member may create at most {} logs: use an existing one, or propose a higher maxLogs");
    public static final FailureReason STATE_QUOTA_EXCEEDED = ALL.add(
            "STATE_QUOTA_EXCEEDED",
            0,
            "a member may hold at most {} bytes in logs: trim a log, or propose a higher maxBytes");

    private LogFailures() {}

    static List<FailureReason> all() {
        return ALL.toList();
    }
}
