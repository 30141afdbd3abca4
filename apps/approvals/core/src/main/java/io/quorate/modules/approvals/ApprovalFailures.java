package io.quorate.modules.approvals;

import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.FailureReasons;
import java.util.List;

/** The failures of the module "approvals". */
public final class ApprovalFailures {
    private static final FailureReasons ALL = new FailureReasons();

    public static final FailureReason FOREIGN_POLICY = ALL.add(
            "NOT_OWNER",
            0,
            "only an operator key of the member in its name may publish the policy {}: use a node of that member");
    public static final FailureReason NOT_OPERATOR =
            ALL.add("NOT_OWNER", 1, "only an operator key of member {} may send this call");
    public static final FailureReason NOT_OWNER_KEY =
            ALL.add("NOT_OWNER", 2, "only the owner key of member {} may sign the lifting of a revocation");
    public static final FailureReason POLICY_EXISTS =
            ALL.add("POLICY_EXISTS", 0, "the policy {} exists already: amend it, or choose another name");
    public static final FailureReason NO_SUCH_POLICY =
            ALL.add("NO_SUCH_POLICY", 0, "nobody has published the policy {}");
    public static final FailureReason NO_SUCH_MEMBER =
            ALL.add("NO_SUCH_MEMBER", 0, "the version names {}, which is no member of this chain");
    public static final FailureReason WRONG_CHAIN =
            ALL.add("WRONG_CHAIN", 0, "the version names another chain: create it again for this one");
    public static final FailureReason SHARED_HOST = ALL.add(
            "SHARED_HOST",
            0,
            "only on a development chain may the passkeys of several groups rely on localhost: create them on each node's own host");
    public static final FailureReason NOT_CURRENT = ALL.add(
            "WRONG_VERSION", 0, "the current version of the policy is {}: sign the statement again for that version");
    public static final FailureReason WRONG_VERSION_NUMBER =
            ALL.add("WRONG_VERSION", 1, "the next version of the policy has the number {}");
    public static final FailureReason NO_SUCH_ATTEMPT =
            ALL.add("NO_SUCH_ATTEMPT", 0, "{} has no attempt {}: it was never opened, or was pruned");
    public static final FailureReason NO_SUCH_NAME =
            ALL.add("NO_SUCH_ATTEMPT", 1, "{} has no attempt: none was opened, or the last one was pruned");
    public static final FailureReason NOT_OPENER =
            ALL.add("KEY_NOT_LISTED", 0, "the policy does not let the key {} open or cancel this attempt as {}");
    public static final FailureReason NOT_VOTER =
            ALL.add("KEY_NOT_LISTED", 1, "the policy does not list the key {} for a person named {}");
    public static final FailureReason NOT_OF_MEMBER =
            ALL.add("KEY_NOT_LISTED", 2, "no version of the policy assigns the key {} to member {}");
    public static final FailureReason OWN_REQUEST = ALL.add(
            "OWN_REQUEST",
            0,
            "{} has opened this request, and the policy gives requesters no vote on their own requests");
    public static final FailureReason SIGNER_REVOKED = ALL.add(
            "SIGNER_REVOKED",
            0,
            "the key {} is revoked, and can only withdraw its own standing vote: sign with another key");
    public static final FailureReason INVALID_SIGNATURE = ALL.add(
            "INVALID_SIGNATURE",
            0,
            "the signature is not valid for this statement: build the statement again, and sign it unchanged");
    public static final FailureReason OTHER_ARTIFACT = ALL.add(
            "OTHER_ARTIFACT",
            0,
            "{} was approved with other content, and a name stands for one artifact: choose another name");
    public static final FailureReason OTHER_WAITING = ALL.add(
            "OTHER_ARTIFACT", 1, "an attempt of {} with other content is waiting: cancel it, or choose another name");
    public static final FailureReason WRONG_ATTEMPT =
            ALL.add("WRONG_NUMBER", 0, "the next attempt has the number {}: sign the statement again with that number");
    public static final FailureReason WRONG_NUMBER =
            ALL.add("WRONG_NUMBER", 1, "the next statement of {} has the number {}: sign it again with that number");
    public static final FailureReason INVALID_DEADLINE =
            ALL.add("INVALID_DEADLINE", 0, "the deadline must be in the future, and at most 366 days ahead");
    public static final FailureReason TOO_MANY_WAITING = ALL.add(
            "TOO_MANY_WAITING",
            0,
            "{} may have at most {} such attempts waiting with one key: cancel one, or wait until one is decided");
    public static final FailureReason NO_MORE_APPROVALS =
            ALL.add("ATTEMPT_CLOSED", 0, "the attempt takes no more approvals, for the reason {}");
    public static final FailureReason ATTEMPT_CLOSED =
            ALL.add("ATTEMPT_CLOSED", 1, "the attempt is {}, and this call cannot change that");
    public static final FailureReason TOO_MANY_STATEMENTS = ALL.add(
            "TOO_MANY_STATEMENTS",
            0,
            "the key {} has changed its vote on this attempt too often: sign with another key");
    public static final FailureReason ALREADY_REVOKED =
            ALL.add("ALREADY_REVOKED", 0, "the key {} is already revoked in this way");
    public static final FailureReason NOT_REVOKED = ALL.add("NOT_REVOKED", 0, "the key {} is not revoked");
    public static final FailureReason KEPT_FOR_AUDITS =
            ALL.add("NOT_PRUNABLE", 0, "an attempt that was approved is kept for audits");
    public static final FailureReason RETAINED =
            ALL.add("NOT_PRUNABLE", 1, "the attempt is kept until {} seconds after its deadline");
    public static final FailureReason STATE_QUOTA_EXCEEDED = ALL.add(
            "STATE_QUOTA_EXCEEDED",
            0,
            "a member may hold at most {} bytes of policies and attempts: prune attempts, or use the node of another member");

    private ApprovalFailures() {}

    static List<FailureReason> all() {
        return ALL.toList();
    }
}
