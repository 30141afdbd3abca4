package io.quorate.chain.members;

import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.FailureReasons;
import java.util.List;

/** The failures of changes to members and keys. */
public final class MemberFailures {
    private static final FailureReasons ALL = new FailureReasons();

    public static final FailureReason NOT_AN_OPERATOR =
            ALL.add("NOT_AN_OPERATOR", 0, "only a member's operator key may send this");
    public static final FailureReason FOREIGN_NAME =
            ALL.add("FOREIGN_NAME", 0, "{} is not in the namespace of the sender's member, {}");
    public static final FailureReason UNKNOWN_MEMBER = ALL.add("UNKNOWN_MEMBER", 0, "the chain has no member {}");
    public static final FailureReason EXPELLED = ALL.add("EXPELLED", 0, "member {} was expelled");
    public static final FailureReason NAME_TAKEN = ALL.add("NAME_TAKEN", 0, "{} is, or once was, the name of a member");
    public static final FailureReason TOO_MANY_MEMBERS =
            ALL.add("TOO_MANY_MEMBERS", 0, "a chain has at most {} members, including expelled ones");
    public static final FailureReason KEY_TAKEN =
            ALL.add("KEY_TAKEN", 2, "the key {} belongs, or once belonged, to member {}: generate a new one");
    public static final FailureReason UNKNOWN_KEY = ALL.add("UNKNOWN_KEY", 0, "{} is not an active key of member {}");
    public static final FailureReason OWNER_KEY_NOT_REVOCABLE =
            ALL.add("UNKNOWN_KEY", 1, "the owner key cannot be revoked: replace it");
    public static final FailureReason UNKNOWN_INSTANCE =
            ALL.add("UNKNOWN_INSTANCE", 0, "instance {} has no active key");
    public static final FailureReason TOO_MANY_KEYS =
            ALL.add("TOO_MANY_KEYS", 0, "the member has {} active keys of this kind: revoke one first");
    public static final FailureReason KEYS_EXHAUSTED = ALL.add(
            "TOO_MANY_KEYS",
            1,
            "the member has added {} keys of this kind, the limit until a proposal replaces its owner key");
    public static final FailureReason INVALID_PROOF =
            ALL.add("INVALID_PROOF", 2, "the key {} or its proof of possession is invalid");

    private MemberFailures() {}

    public static List<FailureReason> all() {
        return ALL.toList();
    }
}
