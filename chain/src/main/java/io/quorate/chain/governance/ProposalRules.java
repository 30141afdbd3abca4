package io.quorate.chain.governance;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Approval;
import io.quorate.chain.proto.GovernanceProto.ApprovedProposals;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.GovernanceProto.ProposalState;
import io.quorate.chain.proto.GovernanceProto.Status;
import io.quorate.chain.proto.GovernanceProto.Tally;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.staking.StakingContext;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.store.TableStore;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.Optional;

/** Opens, approves, withdraws and executes proposals, for an owner that is authenticated. */
final class ProposalRules {
    private final StakingContext context;
    private final ModuleChecks modules;
    private final TableStore tables;
    private final Proposals proposals;

    ProposalRules(StakingContext context, ModuleChecks modules) {
        this.context = context;
        this.modules = modules;
        this.tables = Governance.tables(context.state());
        this.proposals = new Proposals(context.state());
    }

    Tally approve(Member member, Proposal proposal) {
        Governance.requireAlive(context.block().time(), proposal.getExpiry(), GovernanceFailures.PROPOSAL_EXPIRED);
        Hash id = Proposals.id(proposal);
        ProposalState before = proposals.find(id).orElseGet(() -> open(id, proposal, member));
        if (before.getStatus() != Status.OPEN) {
            throw GovernanceFailures.PROPOSAL_CLOSED.reject(before.getStatus().name());
        }
        Approval approval = Approval.newBuilder()
                .setMember(member.getName())
                .setOwner(member.getOwner())
                .build();
        ProposalState.Builder after = without(before, member).addApprovals(approval);
        ValidatorSet set = context.block().validators();
        VotingPower power = proposals.power(after.build(), set);
        boolean quorum = power.isQuorumOf(set.total());
        // A repeated approval executes a proposal whose approvers have become a quorum in a later set.
        if (!quorum && before.getApprovalsList().contains(approval)) {
            throw GovernanceFailures.ALREADY_APPROVED.reject(member.getName());
        }
        report("approved", id, "member", member.getName());
        if (quorum) {
            execute(id, proposal, after);
        } else {
            reserveSlot(member, id);
        }
        tables.put(Proposals.STATES, id.toString(), after.build());
        return Tally.newBuilder()
                .setProposal(Proposals.bytes(id))
                .setStatus(after.getStatus())
                .setApprovedPower(power.units())
                .setQuorum(set.total().leastQuorum().units())
                .build();
    }

    private ProposalState open(Hash id, Proposal proposal, Member member) {
        proposal.getActionsList().forEach(action -> ProposalActions.verify(context, action));
        tables.put(Proposals.CONTENTS, id.toString(), proposal);
        report("opened", id, "member", member.getName());
        return ProposalState.newBuilder()
                .setStatus(Status.OPEN)
                .setExpiry(proposal.getExpiry())
                .build();
    }

    private void execute(Hash id, Proposal proposal, ProposalState.Builder state) {
        GovernanceProto.Failure.Builder failure = GovernanceProto.Failure.newBuilder();
        try {
            context.atomically(inner -> {
                for (int at = 0; at < proposal.getActionsCount(); at++) {
                    failure.setAction(at);
                    ProposalActions.apply(inner, modules, id, proposal.getActions(at));
                }
            });
        } catch (RejectedException e) {
            state.setStatus(Status.FAILED)
                    .setFailure(failure.setCode(e.failure().code())
                            .setDetails(ByteString.copyFrom(e.failure().encodeDetails())));
            report("failed", id, "code", e.failure().code());
            return;
        }
        state.setStatus(Status.EXECUTED);
        report("executed", id, "actions", Integer.toString(proposal.getActionsCount()));
    }

    void withdraw(Member member, Hash id) {
        ProposalState before = proposals
                .find(id)
                .filter(found -> Proposals.isApprovedBy(found, member))
                .orElseThrow(() -> GovernanceFailures.NOT_APPROVED.reject(member.getName()));
        ProposalState after = without(before, member).build();
        if (after.getApprovalsCount() == 0) {
            delete(tables, id.toString());
        } else {
            tables.put(Proposals.STATES, id.toString(), after);
        }
        report("withdrawn", id, "member", member.getName());
    }

    /** Counts an approval against the member's limit. Only its own owner can use up a member's slots. */
    private void reserveSlot(Member member, Hash id) {
        ApprovedProposals.Builder open = ApprovedProposals.newBuilder().addProposals(Proposals.bytes(id));
        for (ByteString earlier :
                tables.getOrDefault(Proposals.APPROVALS, member.getName()).getProposalsList()) {
            Hash other = Proposals.id(earlier);
            Optional<ProposalState> found = other.equals(id) ? Optional.empty() : proposals.find(other);
            if (found.isPresent()
                    && found.get().getExpiry() < context.block().time().millis()) {
                // Otherwise short-lived proposals could fill the state until the epoch ends.
                delete(tables, other.toString());
            } else if (found.isPresent() && Proposals.isApprovedBy(found.get(), member)) {
                open.addProposals(earlier);
            }
        }
        if (open.getProposalsCount() > Proposals.MAX_OPEN_PER_MEMBER) {
            throw GovernanceFailures.TOO_MANY_PROPOSALS.reject(Proposals.MAX_OPEN_PER_MEMBER);
        }
        tables.put(Proposals.APPROVALS, member.getName(), open.build());
    }

    private static ProposalState.Builder without(ProposalState proposal, Member member) {
        return proposal.toBuilder()
                .clearApprovals()
                .addAllApprovals(proposal.getApprovalsList().stream()
                        .filter(approval -> !approval.getMember().equals(member.getName()))
                        .toList());
    }

    /** An expired proposal cannot be opened again, because its id covers its expiry. */
    static void deleteExpired(Overlay state, BlockTime now) {
        TableStore tables = Governance.tables(state);
        tables.scan(Proposals.STATES, "", Integer.MAX_VALUE).stream()
                .filter(entry -> entry.getValue().getExpiry() < now.millis())
                .forEach(entry -> delete(tables, entry.getKey()));
    }

    private static void delete(TableStore tables, String id) {
        tables.delete(Proposals.STATES, id);
        tables.delete(Proposals.CONTENTS, id);
    }

    private void report(String what, Hash id, String field, String value) {
        context.emit(Governance.event("proposal." + what, "proposal", id.toString(), field, value));
    }
}
