package io.quorate.modules.values;

import io.quorate.chain.module.FailureReason;
import java.util.ArrayList;
import java.util.List;

/** The failures of the module "kv". If several apply, the result has the first. */
public final class KvFailures {
    private static final List<FailureReason> ALL = new ArrayList<>();

    public static final FailureReason NOT_KEY_OWNER =
            reason("NOT_OWNER", 0, "the key belongs to the sender that first wrote it");
    public static final FailureReason FOREIGN_KEY = reason(
            "NOT_OWNER",
            1,
            "the sender may not write this key: use MEMBER/NAME in its own namespace and, for an instance key, under its prefixes");
    public static final FailureReason NO_SUCH_KEY = reason("NO_SUCH_KEY", 0, "the key has no value");
    public static final FailureReason OTHER_VALUE =
            reason("VALUE_MISMATCH", 0, "the key has another value than expected");
    public static final FailureReason VALUE_ABSENT = reason("VALUE_MISMATCH", 1, "the key has no value");
    public static final FailureReason TOO_MANY_KEYS =
            reason("TOO_MANY_KEYS", 0, "a member or guest may hold at most {} keys");
    public static final FailureReason STATE_QUOTA_EXCEEDED =
            reason("STATE_QUOTA_EXCEEDED", 0, "a member or guest may hold at most {} bytes of state");

    private KvFailures() {}

    private static FailureReason reason(String code, int variant, String template) {
        FailureReason reason = new FailureReason(code, variant, template);
        ALL.add(reason);
        return reason;
    }

    static FailureReason[] all() {
        return ALL.toArray(FailureReason[]::new);
    }
}
