package io.quorate.chain.governance;

import io.quorate.chain.members.MemberFailures;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.MemberStake;
import io.quorate.chain.staking.StakingContext;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.VotingPower;

/** What the actions of a proposal do. Both methods throw a {@link RejectedException} if the action fails. */
final class ProposalActions {
    private ProposalActions() {}

    /** Checks what no later state can change, once, when the proposal is opened. */
    static void verify(StakingContext context, Action action) {
        if (action.hasAdmit()) {
            MemberFile file = action.getAdmit().getFile();
            context.chargeSignatures(2 * file.getKeysCount());
            MemberFiles.unproven(file, context.rules().schemes()).ifPresent(key -> {
                throw MemberFailures.INVALID_PROOF.reject(
                        Members.key(key.getKey()).address());
            });
        } else if (action.hasReplaceOwner()) {
            OwnerRules.possessedOwner(
                    context,
                    action.getReplaceOwner().getMember(),
                    action.getReplaceOwner().getOwner());
        } else if (action.hasSetParameters()) {
            ParameterRules.changed(context, action.getSetParameters().getParameters());
        }
    }

    static void apply(StakingContext context, ModuleChecks modules, Hash proposal, Action action) {
        switch (action.getKindCase()) {
            case ADMIT -> admit(context, action.getAdmit());
            case EXPEL -> {
                Member member = context.members().require(action.getExpel().getMember());
                MemberStake.expel(context, member);
                context.registry().expel(member.getName());
            }
            case SET_STAKE ->
                MemberStake.set(
                        context,
                        context.members().require(action.getSetStake().getMember()),
                        new VotingPower(action.getSetStake().getStake()));
            case REPLACE_OWNER -> {
                GovernanceProto.NewOwner owner = action.getReplaceOwner().getOwner();
                context.registry()
                        .recoverOwner(
                                action.getReplaceOwner().getMember(),
                                Members.key(owner.getKey().getKey()),
                                owner.getRevokeOtherKeys());
            }
            case SET_PARAMETERS -> ParameterRules.set(context, modules, action.getSetParameters());
            case SCHEDULE_UPGRADE -> Upgrades.schedule(context, modules, proposal, action.getScheduleUpgrade());
            case CANCEL_UPGRADE ->
                Upgrades.cancel(context, action.getCancelUpgrade().getName());
            case KIND_NOT_SET -> throw new IllegalStateException("an empty action passed its check");
        }
    }

    private static void admit(StakingContext context, GovernanceProto.Admit admit) {
        context.registry().admit(admit.getFile());
        Member member = context.members().require(admit.getFile().getName());
        MemberFiles.keys(admit.getFile(), Role.CONSENSUS).forEach(key -> MemberStake.reserveKey(context, member, key));
        if (admit.getStake() > 0) {
            MemberStake.set(context, member, new VotingPower(admit.getStake()));
        }
    }
}
