package io.quorate.modules.decisions.execution;

import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.FailureReasons;
import java.util.List;

/** The failures of the module "quorum". If several apply, the result has the first. */
public final class QuorumFailures {
    private static final FailureReasons ALL = new FailureReasons();

    public static final FailureReason NOT_REGISTERED = ALL.add("NOT_REGISTERED", 0, "instance {} is not registered");
    public static final FailureReason NOT_INSTANCE_OWNER =
            ALL.add("NOT_OWNER", 0, "instance {} is registered by another key");
    public static final FailureReason NOT_OPENER = ALL.add(
            "NOT_OWNER", 1, "only the key that opened this decision, or an operator key of its member, may prune it");
    public static final FailureReason FOREIGN_TOPIC = ALL.add(
            "NOT_OWNER",
            2,
            "the sender may not write this topic: use MEMBER/NAME in its own namespace and, for an instance key, under its prefixes, which quorate member show lists");
    public static final FailureReason INSTANCE_REVOKED = ALL.add("NOT_OWNER", 3, "the key of instance {} is revoked");
    public static final FailureReason INVALID_TOTAL =
            ALL.add("INVALID_TOTAL", 0, "totalInstances is from 1 to 1000, not {}");
    public static final FailureReason NO_SUCH_DECISION =
            ALL.add("NO_SUCH_DECISION", 0, "there is no decision on this topic");
    public static final FailureReason NOT_OPENED_YET = ALL.add(
            "NO_SUCH_DECISION",
            1,
            "there is no decision on this topic, and the sender may not open it: it is outside its namespace or prefixes");
    public static final FailureReason OTHER_RULES =
            ALL.add("RULES_MISMATCH", 0, "there is a decision on this topic already, and it has a different {}");
    public static final FailureReason OTHER_TOTAL = ALL.add("RULES_MISMATCH", 1, "totalInstances was fixed at {}");
    public static final FailureReason BALLOT_IS_SECRET =
            ALL.add("RULES_MISMATCH", 2, "the ballot is secret: commit first, and reveal later");
    public static final FailureReason BALLOT_IS_OPEN =
            ALL.add("RULES_MISMATCH", 3, "the ballot is open: cast the vote");
    public static final FailureReason TOPIC_CLOSED =
            ALL.add("DECISION_CLOSED", 0, "there was a decision on this topic, and it is closed");
    public static final FailureReason DECISION_CLOSED =
            ALL.add("DECISION_CLOSED", 1, "the decision is closed and takes no more votes");
    public static final FailureReason ALREADY_OPENED =
            ALL.add("ALREADY_OPENED", 0, "a decision with the same rules is already open on this topic");
    public static final FailureReason ALREADY_PRUNED = ALL.add("ALREADY_PRUNED", 0, "the decision was already pruned");
    public static final FailureReason DEADLINE_PASSED = ALL.add(
            "DEADLINE_PASSED", 0, "the deadline has already passed by the time of the block: choose a later one");
    public static final FailureReason DECISION_STILL_OPEN = ALL.add("TOO_EARLY", 0, "the decision is not closed yet");
    public static final FailureReason VOTES_RETAINED =
            ALL.add("TOO_EARLY", 1, "the votes are kept until block time {}");
    public static final FailureReason REVEAL_TOO_EARLY =
            ALL.add("TOO_EARLY", 2, "a vote cannot be revealed before the commit deadline");
    public static final FailureReason TOO_LATE = ALL.add("TOO_LATE", 0, "the commit deadline has passed");
    public static final FailureReason NO_WEIGHT =
            ALL.add("NO_WEIGHT", 0, "no elector has any weight: list one that has, or weigh the votes equally");
    public static final FailureReason SHARED_WEIGHT =
            ALL.add("SHARED_WEIGHT", 0, "instances {} and {} would count the same stake twice: list only one of them");
    public static final FailureReason NOT_IN_ELECTORATE =
            ALL.add("NOT_IN_ELECTORATE", 0, "instance {} is not on the decision's list of electors");
    public static final FailureReason NOT_OPENERS_INSTANCE = ALL.add(
            "NOT_IN_ELECTORATE",
            1,
            "instance {} is not an elector: without a list, only the opener's own instances vote");
    public static final FailureReason NO_COMMITMENT = ALL.add("NO_COMMITMENT", 0, "instance {} has made no commitment");
    public static final FailureReason ALREADY_VOTED =
            ALL.add("ALREADY_VOTED", 0, "instance {} has voted on this decision");
    public static final FailureReason ALREADY_COMMITTED =
            ALL.add("ALREADY_VOTED", 1, "instance {} has already made a commitment");
    public static final FailureReason ALREADY_REVEALED =
            ALL.add("ALREADY_VOTED", 2, "instance {} has revealed its vote already");
    public static final FailureReason ELECTORATE_FULL =
            ALL.add("ELECTORATE_FULL", 0, "all {} commitments have been made");
    public static final FailureReason INVALID_REVEAL =
            ALL.add("INVALID_REVEAL", 0, "the value and the nonce do not match the commitment of instance {}");
    public static final FailureReason TOO_MANY_OPEN_DECISIONS =
            ALL.add("TOO_MANY_OPEN_DECISIONS", 0, "a member may hold at most {} open decisions");
    public static final FailureReason STATE_QUOTA_EXCEEDED =
            ALL.add("STATE_QUOTA_EXCEEDED", 0, "a member may hold at most {} bytes of state");

    /** At admission only; it is not a validity rule for blocks. */
    public static final FailureReason TOO_MANY_REVEALS = ALL.add(
            "TOO_MANY_REVEALS", 0, "the transaction reveals votes on {} decisions, but the limit is {}: split it");

    private QuorumFailures() {}

    static List<FailureReason> all() {
        return ALL.toList();
    }
}
