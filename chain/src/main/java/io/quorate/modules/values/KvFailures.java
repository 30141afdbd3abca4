package io.quorate.modules.values;

import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.FailureReasons;
import java.util.List;

/** The failures of the module "kv". If several apply, the result has the first. */
public final class KvFailures {
    private static final FailureReasons ALL = new FailureReasons();

    public static final FailureReason FOREIGN_KEY = ALL.add(
            "NOT_OWNER",
            0,
            "the sender may not write this key: use MEMBER/NAME in its own namespace and, for an instance key, under its prefixes, which quorate member show lists");
    public static final FailureReason NO_SUCH_KEY = ALL.add("NO_SUCH_KEY", 0, "the key has no value");
    public static final FailureReason OTHER_VALUE =
            ALL.add("VALUE_MISMATCH", 0, "the key has another value than expected");
    public static final FailureReason VALUE_ABSENT = ALL.add("VALUE_MISMATCH", 1, "the key has no value");
    public static final FailureReason TOO_MANY_KEYS = ALL.add("TOO_MANY_KEYS", 0, "a member may hold at most {} keys");
    public static final FailureReason STATE_QUOTA_EXCEEDED =
            ALL.add("STATE_QUOTA_EXCEEDED", 0, "a member may hold at most {} bytes of state");

    private KvFailures() {}

    static List<FailureReason> all() {
        return ALL.toList();
    }
}
