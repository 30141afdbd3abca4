package io.quorate.chain.members;

import io.quorate.chain.module.FailureReason;
import java.util.ArrayList;
import java.util.List;

/** The failures of changes to members and keys. */
public final class MemberFailures {
    private static final List<FailureReason> ALL = new ArrayList<>();

    public static final FailureReason NOT_AN_OPERATOR =
            reason("NOT_AN_OPERATOR", 0, "only a member's operator key may send this");
    public static final FailureReason FOREIGN_NAME =
            reason("FOREIGN_NAME", 0, "{} is not in the namespace of the sender's member, {}");
    public static final FailureReason UNKNOWN_MEMBER = reason("UNKNOWN_MEMBER", 0, "the chain has no member {}");
    public static final FailureReason EXPELLED = reason("EXPELLED", 0, "member {} was expelled");
    public static final FailureReason NAME_TAKEN = reason("NAME_TAKEN", 0, "{} is, or once was, the name of a member");
    public static final FailureReason TOO_MANY_MEMBERS =
            reason("TOO_MANY_MEMBERS", 0, "a chain has at most {} members, including expelled ones");
    public static final FailureReason KEY_TAKEN =
            reason("KEY_TAKEN", 2, "the key {} belongs, or once belonged, to member {}: generate a new one");
    public static final FailureReason UNKNOWN_KEY = reason("UNKNOWN_KEY", 0, "{} is not an active key of member {}");
    public static final FailureReason OWNER_KEY_NOT_REVOCABLE =
            reason("UNKNOWN_KEY", 1, "the owner key cannot be revoked: replace it");
    public static final FailureReason UNKNOWN_INSTANCE = reason("UNKNOWN_INSTANCE", 0, "instance {} has no active key");
    public static final FailureReason TOO_MANY_KEYS =
            reason("TOO_MANY_KEYS", 0, "the member has {} active keys of this kind: revoke one first");
    public static final FailureReason KEYS_EXHAUSTED = reason(
            "TOO_MANY_KEYS",
            1,
            "the member has added {} keys of this kind, the limit until a proposal replaces its owner key");
    public static final FailureReason INVALID_PROOF =
            reason("INVALID_PROOF", 2, "the key {} or its proof of possession is invalid");

    private MemberFailures() {}

    private static FailureReason reason(String code, int variant, String template) {
        FailureReason reason = new FailureReason(code, variant, template);
        ALL.add(reason);
        return reason;
    }

    public static List<FailureReason> all() {
        return List.copyOf(ALL);
    }
}
