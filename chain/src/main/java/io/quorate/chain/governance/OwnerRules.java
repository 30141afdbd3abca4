package io.quorate.chain.governance;

import io.quorate.chain.members.MemberRegistry;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.NewKey;
import io.quorate.chain.proto.GovernanceProto.NewOwner;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.chain.proto.GovernanceProto.SignedOwnerRequest;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.MemberStake;
import io.quorate.chain.staking.StakingContext;
import io.quorate.chain.state.Overlay;
import io.quorate.crypto.signature.PublicKey;

/** Authenticates and executes one owner request. Who carried it does not matter. */
record OwnerRules(StakingContext context, ModuleChecks modules, OwnerRequest request) {
    GovernanceProto.Result execute(SignedOwnerRequest signed, Overlay onFailure) {
        authenticate(signed);
        // Otherwise anybody could submit a failed request again, at a moment when it succeeds.
        new MemberRegistry(onFailure, event -> {}).advanceSequence(request.getMember());
        context.registry().advanceSequence(request.getMember());

        GovernanceProto.Result.Builder result = GovernanceProto.Result.newBuilder();
        for (OwnerAction action : request.getActionsList()) {
            apply(context.members().require(request.getMember()), action, result);
        }
        return result.build();
    }

    private void authenticate(SignedOwnerRequest signed) {
        Member member = OwnerAuthentication.requireNext(
                context.rules().chain(), context.members(), context.block().time(), request);
        context.chargeSignatures(2); // the key and its signature
        OwnerAuthentication.requireSigned(member, signed, context.rules().schemes());
    }

    private void apply(Member member, OwnerAction action, GovernanceProto.Result.Builder result) {
        String name = member.getName();
        MemberRegistry registry = context.registry();
        switch (action.getKindCase()) {
            case ADD_KEY -> {
                Role role = action.getAddKey().getRole();
                registry.addKey(name, role, possessed(member, action.getAddKey().getKey(), role));
            }
            case REVOKE_KEY ->
                registry.revokeKey(
                        name, Members.key(action.getRevokeKey().getAddress()).address());
            case REPLACE_OWNER -> {
                NewOwner owner = action.getReplaceOwner();
                registry.countReplacement(name);
                registry.replaceOwner(name, possessedOwner(context, name, owner), owner.getRevokeOtherKeys());
            }
            case REPLACE_CONSENSUS_KEY -> {
                registry.countReplacement(name);
                MemberStake.replaceKey(
                        context, member, possessed(member, action.getReplaceConsensusKey(), Role.CONSENSUS));
            }
            case LEAVE -> MemberStake.leave(context, member);
            case APPROVE -> result.setTally(new ProposalRules(context, modules).approve(member, action.getApprove()));
            case WITHDRAW ->
                new ProposalRules(context, modules)
                        .withdraw(member, Proposals.id(action.getWithdraw().getProposal()));
            case SET_ADDRESSES ->
                registry.setAddresses(name, action.getSetAddresses().getAddressesList());
            case KIND_NOT_SET -> throw new IllegalStateException("an empty action passed its check");
        }
    }

    private PublicKey possessed(Member member, NewKey key, Role role) {
        return Governance.requirePossession(
                context, key.getKey(), key.getProof(), member.getName(), Members.key(member.getOwner()), role);
    }

    /** Requires that a new owner key has proved its possession, and returns it. */
    static PublicKey possessedOwner(StakingContext context, String member, NewOwner owner) {
        NewKey key = owner.getKey();
        return Governance.requirePossession(
                context, key.getKey(), key.getProof(), member, Members.key(key.getKey()), Role.OWNER);
    }
}
