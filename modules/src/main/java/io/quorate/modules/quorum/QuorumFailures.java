package io.quorate.modules.quorum;

import io.quorate.chain.module.FailureReason;
import java.util.ArrayList;
import java.util.List;

/** The failures of the module "quorum". If several apply, the result has the first. */
public final class QuorumFailures {
    private static final List<FailureReason> ALL = new ArrayList<>();

    public static final FailureReason NOT_REGISTERED = reason("NOT_REGISTERED", 0, "instance {} is not registered");
    public static final FailureReason NOT_INSTANCE_OWNER =
            reason("NOT_OWNER", 0, "instance {} is registered by another key");
    public static final FailureReason NOT_OPENER = reason("NOT_OWNER", 1, "the decision was opened by another sender");
    public static final FailureReason FOREIGN_TOPIC = reason(
            "NOT_OWNER",
            2,
            "the sender may not write this topic: use MEMBER/NAME in its own namespace and, for an instance key, under its prefixes");
    public static final FailureReason INSTANCE_REVOKED = reason("NOT_OWNER", 3, "the key of instance {} is revoked");
    public static final FailureReason NOT_A_GUEST = reason(
            "NOT_OWNER",
            4,
            "the sender cannot register instance {} for itself: an operator key registers its member's instances, in the module \"members\"");
    public static final FailureReason INSTANCE_TAKEN =
            reason("INSTANCE_TAKEN", 0, "instance {} is registered by another key");
    public static final FailureReason INVALID_TOTAL =
            reason("INVALID_TOTAL", 0, "totalInstances is from 1 to 1000, not {}");
    public static final FailureReason NO_SUCH_DECISION =
            reason("NO_SUCH_DECISION", 0, "there is no decision on this topic");
    public static final FailureReason NOT_OPENED_YET = reason(
            "NO_SUCH_DECISION",
            1,
            "there is no decision on this topic, and the sender may not open it: it is outside its namespace or prefixes");
    public static final FailureReason OTHER_RULES =
            reason("RULES_MISMATCH", 0, "there is a decision on this topic already, with other rules");
    public static final FailureReason OTHER_TOTAL = reason("RULES_MISMATCH", 1, "totalInstances was fixed at {}");
    public static final FailureReason BALLOT_IS_SECRET =
            reason("RULES_MISMATCH", 2, "the ballot is secret: commit first, and reveal later");
    public static final FailureReason BALLOT_IS_OPEN = reason("RULES_MISMATCH", 3, "the ballot is open: cast the vote");
    public static final FailureReason TOPIC_CLOSED =
            reason("DECISION_CLOSED", 0, "there was a decision on this topic, and it is closed");
    public static final FailureReason DECISION_CLOSED =
            reason("DECISION_CLOSED", 1, "the decision is closed and takes no more votes");
    public static final FailureReason ALREADY_OPENED =
            reason("ALREADY_OPENED", 0, "there is such a decision on this topic already");
    public static final FailureReason ALREADY_PRUNED = reason("ALREADY_PRUNED", 0, "the decision was already pruned");
    public static final FailureReason DEADLINE_PASSED =
            reason("DEADLINE_PASSED", 0, "the first deadline is not after the time of the block");
    public static final FailureReason DECISION_STILL_OPEN = reason("TOO_EARLY", 0, "the decision is not closed yet");
    public static final FailureReason VOTES_RETAINED = reason("TOO_EARLY", 1, "the votes are kept until block time {}");
    public static final FailureReason REVEAL_TOO_EARLY =
            reason("TOO_EARLY", 2, "votes are revealed from the deadline of commits on");
    public static final FailureReason TOO_LATE = reason("TOO_LATE", 0, "the deadline of commits has passed");
    public static final FailureReason NO_WEIGHT =
            reason("NO_WEIGHT", 0, "no elector has any weight: list one that has, or weigh the votes equally");
    public static final FailureReason SHARED_WEIGHT =
            reason("SHARED_WEIGHT", 0, "instances {} and {} would count the same stake twice: list only one of them");
    public static final FailureReason NOT_IN_ELECTORATE =
            reason("NOT_IN_ELECTORATE", 0, "instance {} is not on the decision's list of electors");
    public static final FailureReason NOT_OPENERS_INSTANCE = reason(
            "NOT_IN_ELECTORATE",
            1,
            "instance {} is not an elector: without a list, only the opener's own instances vote (for a guest, those of guests)");
    public static final FailureReason NO_COMMITMENT = reason("NO_COMMITMENT", 0, "instance {} has made no commitment");
    public static final FailureReason ALREADY_VOTED =
            reason("ALREADY_VOTED", 0, "instance {} has voted on this decision");
    public static final FailureReason ALREADY_COMMITTED =
            reason("ALREADY_VOTED", 1, "instance {} has already made a commitment");
    public static final FailureReason ALREADY_REVEALED =
            reason("ALREADY_VOTED", 2, "instance {} has revealed its vote already");
    public static final FailureReason ELECTORATE_FULL =
            reason("ELECTORATE_FULL", 0, "all {} commitments have been made");
    public static final FailureReason INVALID_REVEAL =
            reason("INVALID_REVEAL", 0, "the value and the nonce do not match the commitment of instance {}");
    public static final FailureReason TOO_MANY_INSTANCES =
            reason("TOO_MANY_INSTANCES", 0, "a member or guest may hold at most {} instances");
    public static final FailureReason TOO_MANY_OPEN_DECISIONS =
            reason("TOO_MANY_OPEN_DECISIONS", 0, "a member or guest may hold at most {} open decisions");
    public static final FailureReason STATE_QUOTA_EXCEEDED =
            reason("STATE_QUOTA_EXCEEDED", 0, "a member or guest may hold at most {} bytes of state");

    /** At admission only; it is not a validity rule for blocks. */
    public static final FailureReason TOO_MANY_REVEALS =
            reason("TOO_MANY_REVEALS", 0, "it reveals votes on {} decisions, at most {} go into one transaction");

    private QuorumFailures() {}

    private static FailureReason reason(String code, int variant, String template) {
        FailureReason reason = new FailureReason(code, variant, template);
        ALL.add(reason);
        return reason;
    }

    static FailureReason[] all() {
        return ALL.toArray(FailureReason[]::new);
    }
}
