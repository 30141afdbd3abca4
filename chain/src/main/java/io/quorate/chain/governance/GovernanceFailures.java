package io.quorate.chain.governance;

import io.quorate.chain.members.MemberFailures;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.staking.StakingFailures;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The failures of the module "governance", beside those of members and staking. */
public final class GovernanceFailures {
    private static final List<FailureReason> ALL = new ArrayList<>();

    public static final FailureReason WRONG_CHAIN = reason("WRONG_CHAIN", 0, "the owner request is for another chain");
    public static final FailureReason WRONG_OWNER_KEY =
            reason("WRONG_OWNER_KEY", 0, "the request is not signed by the owner key of member {}");
    public static final FailureReason WRONG_SEQUENCE = reason(
            "WRONG_SEQUENCE",
            0,
            "the request has sequence number {}, and the owner's next is {}: write and sign a new request");
    public static final FailureReason REQUEST_EXPIRED =
            reason("REQUEST_EXPIRED", 0, "the owner request has expired: write and sign a new one");
    public static final FailureReason PROPOSAL_EXPIRED =
            reason("PROPOSAL_EXPIRED", 0, "the proposal has expired: make a new one");
    public static final FailureReason EXPIRY_TOO_FAR =
            reason("EXPIRY_TOO_FAR", 0, "an owner request or proposal must expire within {} days");
    public static final FailureReason PROPOSAL_CLOSED =
            reason("PROPOSAL_CLOSED", 0, "the proposal is closed: its status is {}");
    public static final FailureReason ALREADY_APPROVED =
            reason("ALREADY_APPROVED", 0, "member {} has approved the proposal already");
    public static final FailureReason NOT_APPROVED =
            reason("NOT_APPROVED", 0, "member {} has no approval of an open proposal with this id");
    public static final FailureReason TOO_MANY_PROPOSALS =
            reason("TOO_MANY_PROPOSALS", 0, "the member has approved {} open proposals: withdraw from one first");
    public static final FailureReason OUT_OF_RANGE =
            reason("OUT_OF_RANGE", 0, "the parameter {} must be from {} to {} (durations in milliseconds)");
    public static final FailureReason INVALID_SETTINGS =
            reason("INVALID_SETTINGS", 0, "the chain has no module {}, or it rejects these settings");
    public static final FailureReason TOO_LARGE =
            reason("INVALID_SETTINGS", 1, "the changes of modules for the next epoch exceed {} bytes");
    public static final FailureReason UPGRADE_PENDING =
            reason("UPGRADE_PENDING", 0, "the upgrade {} is scheduled: cancel it first");
    public static final FailureReason NO_SUCH_UPGRADE = reason("NO_SUCH_UPGRADE", 0, "this upgrade is not scheduled");
    public static final FailureReason ALREADY_READY =
            reason("ALREADY_READY", 0, "member {} has declared already that it is ready");
    public static final FailureReason PROTOCOL_DOWNGRADE =
            reason("INVALID_UPGRADE", 0, "the protocol version must be at least {}");
    public static final FailureReason MODULE_DOWNGRADE =
            reason("INVALID_UPGRADE", 1, "the version of module {} must be above {}");
    public static final FailureReason INVALID_MODULE = reason(
            "INVALID_UPGRADE",
            2,
            "module {} has a reserved name or an invalid schema, replaces a built-in module by a jar, or is one too many");

    private GovernanceFailures() {}

    private static FailureReason reason(String code, int variant, String template) {
        FailureReason reason = new FailureReason(code, variant, template);
        ALL.add(reason);
        return reason;
    }

    /** All that an owner request or a proposal can fail with. */
    static FailureReason[] all() {
        return Stream.of(ALL, MemberFailures.all(), StakingFailures.all())
                .flatMap(List::stream)
                .toArray(FailureReason[]::new);
    }
}
