package io.quorate.modules.log;

import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.FailureReasons;
import java.util.List;
import java.util.stream.Stream;

/** The failures that version 2 of the module "log" adds to {@link LogFailures}. */
public final class LogFailuresV2 {
    private static final FailureReasons ADDED = new FailureReasons();

    public static final FailureReason OUTSIDE_PREFIXES = ADDED.add(
            "NOT_OWNER",
            4,
            "the instance key may not write this log: it needs the prefix NAME for a log of its own member, @NAME for a shared log, or @MEMBER/NAME for another member's log");
    public static final FailureReason NOT_A_WRITER = ADDED.add(
            "NOT_OWNER",
            5,
            "the sender's member is not a writer of this log: ask its owner to run quorate log share --writers, and to name its present writers too");
    public static final FailureReason NOT_THE_OWNER =
            ADDED.add("NOT_OWNER", 6, "only an operator key of the log's own member may change its terms");
    public static final FailureReason TERMS_CHANGED = ADDED.add(
            "TERMS_CHANGED", 0, "the terms of the log have the revision {}: read them again with quorate log show");
    public static final FailureReason UNKNOWN_WRITER =
            ADDED.add("UNKNOWN_MEMBER", 0, "there is no member {}: see quorate member list");
    public static final FailureReason TOO_MANY_WRITERS = ADDED.add(
            "TOO_MANY_WRITERS",
            0,
            "a log has at most {} writers, including removed ones until the entries of their time are deleted: name fewer, or use another log");
    public static final FailureReason TOO_MANY_PERIODS = ADDED.add(
            "TOO_MANY_PERIODS",
            0,
            "the entries of a log have at most {} retention times: keep the current one until the oldest entries are deleted");

    private LogFailuresV2() {}

    static List<FailureReason> all() {
        return Stream.concat(LogFailures.all().stream(), ADDED.toList().stream())
                .toList();
    }
}
