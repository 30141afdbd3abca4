package io.quorate.chain.governance;

import com.google.protobuf.ByteString;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Failure;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Table;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.Approval;
import io.quorate.chain.proto.GovernanceProto.ApprovedProposals;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.GovernanceProto.ProposalState;
import io.quorate.chain.proto.GovernanceProto.Status;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.MemberStake;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Reads proposals from a state, and checks their form. As thread-safe as the state. */
public final class Proposals {
    public static final Duration DEFAULT_LIFETIME = Duration.ofDays(7);
    public static final int SALT_BYTES = 16;
    public static final int MAX_ACTIONS = 16;

    /** Maximum length of a proposal. With the signatures around it, it fits into a transaction. */
    public static final int MAX_BYTES = 44 * 1024;

    /** Maximum number of keys in the member files of a proposal. Checking them fits into the work of a transaction. */
    public static final int MAX_KEYS = 40;

    /**
     * Maximum number of open proposals that a member has approved. Every open proposal has an approval, so this bounds
     * them.
     */
    public static final int MAX_OPEN_PER_MEMBER = 32;

    public static final Table<ProposalState> STATES =
            Table.sorted(Governance.MODULE, "proposals", ProposalState.getDefaultInstance());
    public static final Table<Proposal> CONTENTS =
            Table.of(Governance.MODULE, "contents", Proposal.getDefaultInstance());
    static final Table<ApprovedProposals> APPROVALS =
            Table.of(Governance.MODULE, "approvals", ApprovedProposals.getDefaultInstance());

    private static final byte[] TAG = "quorate.proposal.v1".getBytes(StandardCharsets.US_ASCII);

    private final ReadableState state;
    private final TableReader tables;

    public Proposals(ReadableState state) {
        this.state = state;
        this.tables = new TableReader(state);
    }

    /** The state of a proposal. After its expiry it may still be found, until the epoch ends. */
    public Optional<ProposalState> find(Hash id) {
        return tables.get(STATES, id.toString());
    }

    public Optional<Proposal> content(Hash id) {
        return tables.get(CONTENTS, id.toString());
    }

    /** The ids of all proposals that {@link #find} finds, in their order. */
    public List<Hash> ids() {
        return tables.scan(STATES, "", Integer.MAX_VALUE).stream()
                .map(entry -> Hash.of(HexFormat.of().parseHex(entry.getKey())))
                .toList();
    }

    /** The number of proposals that count against a member's {@link #MAX_OPEN_PER_MEMBER} at a time. */
    public long openApprovals(Member member, BlockTime now) {
        return tables.getOrDefault(APPROVALS, member.getName()).getProposalsList().stream()
                .flatMap(id -> find(id(id)).stream())
                .filter(proposal -> proposal.getExpiry() >= now.millis() && isApprovedBy(proposal, member))
                .count();
    }

    static boolean isApprovedBy(ProposalState proposal, Member member) {
        return proposal.getStatus() == Status.OPEN
                && proposal.getApprovalsList().stream()
                        .anyMatch(approval -> approval.getMember().equals(member.getName()));
    }

    /** The power that an approval has in a validator set: 0 if its key is no longer the owner key. */
    public long power(Approval approval, ValidatorSet set) {
        return new Members(state)
                .find(approval.getMember())
                .filter(member -> member.getOwner().equals(approval.getOwner()))
                .map(member -> MemberStake.power(state, set, member))
                .orElse(0L);
    }

    /** The power of all approvals of a proposal. */
    public VotingPower power(ProposalState proposal, ValidatorSet set) {
        return new VotingPower(proposal.getApprovalsList().stream()
                .mapToLong(approval -> power(approval, set))
                .sum());
    }

    /** The id of a proposal: the hash of all its content. */
    public static Hash id(Proposal proposal) {
        return Sha256.hash(TAG, Encoding.encode(proposal));
    }

    /**
     * An id from a message's field.
     *
     * @throws IllegalArgumentException if it has a wrong length
     */
    public static Hash id(ByteString bytes) {
        return Hash.of(bytes.toByteArray());
    }

    /** A hash for a message's field. */
    public static ByteString bytes(Hash hash) {
        return ByteString.copyFrom(hash.toBytes());
    }

    /** The sentence for the failure of a proposal. */
    public static String message(GovernanceProto.Failure failed) {
        Failure failure = Failure.decode(failed.getCode(), failed.getDetails());
        return Governance.SCHEMA.failures().stream()
                .filter(reason -> reason.matches(failure))
                .findFirst()
                .map(reason -> reason.message(failure))
                .orElse("this version does not know the failure");
    }

    /**
     * Checks what needs no state and no signature check.
     *
     * @throws IllegalArgumentException with the first problem
     */
    public static void checkForm(Proposal proposal) {
        Governance.require(
                proposal.getSerializedSize() <= MAX_BYTES,
                "a proposal has at most " + MAX_BYTES + " bytes, not " + proposal.getSerializedSize());
        Governance.require(
                proposal.getSalt().size() == SALT_BYTES, "the salt of a proposal has " + SALT_BYTES + " bytes");
        Governance.require(
                proposal.getActionsCount() >= 1 && proposal.getActionsCount() <= MAX_ACTIONS,
                "a proposal has 1 to " + MAX_ACTIONS + " actions");
        int keys = proposal.getActionsList().stream()
                .mapToInt(action -> action.getAdmit().getFile().getKeysCount())
                .sum();
        Governance.require(keys <= MAX_KEYS, "the member files of a proposal have at most " + MAX_KEYS + " keys");
        proposal.getActionsList().forEach(Proposals::checkForm);
    }

    private static void checkForm(Action action) {
        switch (action.getKindCase()) {
            case ADMIT -> {
                GovernanceProto.Admit admit = action.getAdmit();
                MemberFiles.checkForm(admit.getFile());
                checkStake(admit.getStake(), 0);
                Governance.require(
                        admit.getStake() == 0
                                || !MemberFiles.keys(admit.getFile(), Role.OPERATOR)
                                        .isEmpty(),
                        "a member with stake needs an operator key, to join with");
            }
            case EXPEL -> checkMember(action.getExpel().getMember());
            case SET_STAKE -> {
                checkMember(action.getSetStake().getMember());
                checkStake(action.getSetStake().getStake(), 1);
            }
            case REPLACE_OWNER -> {
                checkMember(action.getReplaceOwner().getMember());
                OwnerRequests.checkKey(
                        action.getReplaceOwner().getOwner().getKey().getKey());
            }
            case SET_PARAMETERS ->
                action.getSetParameters()
                        .getSettingsList()
                        .forEach(settings -> Identifiers.require("the name of a module", settings.getModule()));
            case SCHEDULE_UPGRADE -> Upgrades.checkForm(action.getScheduleUpgrade());
            case CANCEL_UPGRADE ->
                Identifiers.require(
                        "the name of an upgrade", action.getCancelUpgrade().getName());
            case KIND_NOT_SET -> throw new IllegalArgumentException("an action is empty");
        }
    }

    private static void checkMember(String name) {
        Identifiers.require("the name of a member", name);
    }

    private static void checkStake(long stake, long min) {
        Governance.require(stake >= min && stake <= VotingPower.LIMIT, "the stake must be from " + min + " to 2^61");
    }
}
