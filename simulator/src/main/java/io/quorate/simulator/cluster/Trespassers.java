package io.quorate.simulator.cluster;

import com.google.protobuf.ByteString;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.GovernanceProto.SignedOwnerRequest;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.port.ReadableState;
import io.quorate.simulator.check.OwnershipCheck;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Try to change what belongs to honest members: Byzantine members with their own keys, an outsider, and thieves of keys
 * that are being replaced or revoked. {@link OwnershipCheck} finds any success.
 */
final class Trespassers {
    private enum Attempt {
        SIGN_FOR_VICTIM,
        ALTER_REQUEST,
        REPLAY_REQUEST,
        REVOKE_KEY,
        CLAIM_KEY,
        WRITE_VALUE,
        REGISTER_INSTANCE,
        EXPEL_ALONE,
        WITHDRAW,
        DECLARE_READY
    }

    private final World world;
    private final Owners owners;
    private final SeededRandom random;
    private final Signer outsider;
    /** The attempts that have not had their turn since all had one. */
    private final List<Attempt> untried = new ArrayList<>();

    private final List<Integer> leaked = new ArrayList<>();

    Trespassers(World world, Owners owners, Signer outsider) {
        this.world = world;
        this.owners = owners;
        this.outsider = outsider;
        this.random = SeededRandom.of(world.scenario().seed(), "trespassers");
    }

    /** From now on a thief has the spare key of a member. */
    void steal(int node) {
        leaked.add(node);
    }

    /** Each makes one attempt. */
    void act(ReadableState state) {
        int node = random.pick(owners.honest(state));
        MemberKeys victim = world.keys().member(node);
        Member record = owners.find(state, node).orElseThrow();
        send(outsider, Clients.put("outsider", "x"));
        for (int robbed : leaked) {
            MemberKeys keys = world.keys().member(robbed);
            send(keys.spare(), Clients.put(keys.name("stolen"), "x"));
        }
        if (!record.getOwner().equals(record.getAccount())) {
            // Any key may carry the request of the thief of the old owner key.
            send(victim.operator(), OwnerRequests.operation(owners.sign(record, revoking(victim), victim.owner())));
        }
        for (ByzantineValidator byzantine : world.scenario().faulty()) {
            if (untried.isEmpty()) {
                untried.addAll(List.of(Attempt.values()));
            }
            operation(untried.remove(random.below(untried.size())), state, byzantine.node(), node)
                    .ifPresent(operation ->
                            send(world.keys().member(byzantine.node()).operator(), operation));
        }
    }

    private Optional<Operation> operation(Attempt attempt, ReadableState state, int attacker, int node) {
        MemberKeys own = world.keys().member(attacker);
        MemberKeys victim = world.keys().member(node);
        Member self = owners.find(state, attacker).orElseThrow();
        SignedOwnerRequest forged = owners.sign(owners.find(state, node).orElseThrow(), revoking(victim), own.owner());
        OwnerAction.Builder action = OwnerAction.newBuilder();
        return switch (attempt) {
            case SIGN_FOR_VICTIM -> Optional.of(OwnerRequests.operation(forged));
            case ALTER_REQUEST ->
                owners.lastRequest(node)
                        .map(real -> OwnerRequests.operation(
                                real.toBuilder().setRequest(forged.getRequest()).build()));
            case REPLAY_REQUEST -> owners.lastRequest(node).map(OwnerRequests::operation);
            case REVOKE_KEY -> Optional.of(request(self, own, revoking(victim).toBuilder()));
            case CLAIM_KEY -> {
                // Even a thief of the key, who can prove its possession, must not take it over.
                action.getAddKeyBuilder()
                        .setRole(Role.OPERATOR)
                        .setKey(OwnerRequests.newKey(
                                victim.spare(), own.name(), own.owner().publicKey(), Role.OPERATOR));
                yield Optional.of(request(self, own, action));
            }
            case WRITE_VALUE -> Optional.of(Clients.put(victim.name(OwnershipCheck.UNTOUCHED), "x"));
            case REGISTER_INSTANCE ->
                Optional.of(KeyPossession.registerInstance(
                        victim.name("mole"), own.laterOwner(), own.owner().publicKey(), List.of("")));
            case EXPEL_ALONE -> {
                // It approves the same proposal again and again.
                Proposal.Builder proposal = action.getApproveBuilder()
                        .setSalt(ByteString.copyFrom(new byte[Proposals.SALT_BYTES]))
                        .setExpiry(
                                world.genesis().time().plus(Duration.ofDays(1)).millis());
                proposal.addActionsBuilder().getExpelBuilder().setMember(victim.name());
                yield Optional.of(request(self, own, action));
            }
            case WITHDRAW ->
                owners.lastRequest(node)
                        .map(real -> OwnerRequests.decode(real.getRequest()).getActions(0))
                        .filter(OwnerAction::hasApprove)
                        .map(approval -> {
                            action.getWithdrawBuilder()
                                    .setProposal(Proposals.bytes(Proposals.id(approval.getApprove())));
                            return request(self, own, action);
                        });
            case DECLARE_READY ->
                Configuration.upgrade(state).map(plan -> Governance.declareReady(Proposals.id(plan.getProposal())));
        };
    }

    private Operation request(Member self, MemberKeys own, OwnerAction.Builder action) {
        return OwnerRequests.operation(owners.sign(self, action.build(), own.owner()));
    }

    private static OwnerAction revoking(MemberKeys victim) {
        OwnerAction.Builder action = OwnerAction.newBuilder();
        action.getRevokeKeyBuilder()
                .setAddress(Members.bytes(victim.operator().publicKey().address()));
        return action.build();
    }

    private void send(Signer key, Operation operation) {
        world.clients()
                .submitSoon(
                        world.clients().transaction(key, operation),
                        world.clients().randomNode());
    }
}
