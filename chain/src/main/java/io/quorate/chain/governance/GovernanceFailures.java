package io.quorate.chain.governance;

import io.quorate.chain.members.MemberFailures;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.FailureReasons;
import io.quorate.chain.staking.StakingFailures;
import java.util.List;
import java.util.stream.Stream;

/** The failures of the module "governance", beside those of members and staking. */
public final class GovernanceFailures {
    private static final FailureReasons ALL = new FailureReasons();

    public static final FailureReason WRONG_CHAIN = ALL.add("WRONG_CHAIN", 0, "the owner request is for another chain");
    public static final FailureReason WRONG_OWNER_KEY =
            ALL.add("WRONG_OWNER_KEY", 0, "the request is not signed by the owner key of member {}");
    public static final FailureReason WRONG_SEQUENCE = ALL.add(
            "WRONG_SEQUENCE",
            0,
            "the request has sequence number {}, and the owner's next is {}: write and sign a new request");
    public static final FailureReason REQUEST_EXPIRED =
            ALL.add("REQUEST_EXPIRED", 0, "the owner request has expired: write and sign a new one");
    public static final FailureReason PROPOSAL_EXPIRED =
            ALL.add("PROPOSAL_EXPIRED", 0, "the proposal has expired: make a new one");
    public static final FailureReason EXPIRY_TOO_FAR =
            ALL.add("EXPIRY_TOO_FAR", 0, "an owner request or proposal must expire within {} days");
    public static final FailureReason PROPOSAL_CLOSED =
            ALL.add("PROPOSAL_CLOSED", 0, "the proposal is closed: its status is {}");
    public static final FailureReason ALREADY_APPROVED =
            ALL.add("ALREADY_APPROVED", 0, "member {} has approved the proposal already");
    public static final FailureReason NOT_APPROVED =
            ALL.add("NOT_APPROVED", 0, "member {} has no approval of an open proposal with this id");
    public static final FailureReason TOO_MANY_PROPOSALS =
            ALL.add("TOO_MANY_PROPOSALS", 0, "the member has approved {} open proposals: withdraw from one first");
    public static final FailureReason OUT_OF_RANGE =
            ALL.add("OUT_OF_RANGE", 0, "the parameter {} must be from {} to {} (durations in milliseconds)");
    public static final FailureReason INVALID_SETTINGS =
            ALL.add("INVALID_SETTINGS", 0, "the chain has no module {}, or it rejects these settings");
    public static final FailureReason TOO_LARGE =
            ALL.add("INVALID_SETTINGS", 1, "the changes of modules for the next epoch exceed {} bytes");
    public static final FailureReason UPGRADE_PENDING =
            ALL.add("UPGRADE_PENDING", 0, "the upgrade {} is scheduled: cancel it first");
    public static final FailureReason NO_SUCH_UPGRADE = ALL.add("NO_SUCH_UPGRADE", 0, "this upgrade is not scheduled");
    public static final FailureReason ALREADY_READY =
            ALL.add("ALREADY_READY", 0, "member {} has declared already that it is ready");
    public static final FailureReason PROTOCOL_DOWNGRADE =
            ALL.add("INVALID_UPGRADE", 0, "the protocol version must be at least {}");
    public static final FailureReason MODULE_DOWNGRADE =
            ALL.add("INVALID_UPGRADE", 1, "the version of module {} must be above {}");
    public static final FailureReason INVALID_MODULE = ALL.add(
            "INVALID_UPGRADE",
            2,
            "module {} has a reserved name or an invalid schema, replaces a built-in module by a jar, or is one too many");
    public static final FailureReason TABLE_KIND_CHANGED = ALL.add(
            "TABLE_KIND_CHANGED",
            0,
            "an upgrade cannot change whether the table {} is sorted; declare a new table instead");

    private GovernanceFailures() {}

    /** All that an owner request or a proposal can fail with. */
    static List<FailureReason> all() {
        return Stream.of(ALL.toList(), MemberFailures.all(), StakingFailures.all())
                .flatMap(List::stream)
                .toList();
    }
}
