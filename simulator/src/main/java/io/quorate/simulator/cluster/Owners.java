package io.quorate.simulator.cluster;

import com.google.protobuf.ByteString;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.GovernanceProto.ProposalState;
import io.quorate.chain.proto.GovernanceProto.SignedOwnerRequest;
import io.quorate.chain.proto.GovernanceProto.Status;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.OwnershipCheck;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.scheme.MemberKeys;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The owners and operators of the honest members. They read a recent state, and send what it still lacks. */
final class Owners {
    private static final Duration LIFETIME = Duration.ofDays(1);

    /** A transaction is sent again unchanged for this long, which is well within its lifetime. */
    private static final Duration REUSE = Duration.ofMinutes(1);

    private final World world;
    private final OwnershipCheck check;
    private final Map<Integer, Sent> sent = new TreeMap<>();
    private final Map<Integer, SignedOwnerRequest> signed = new TreeMap<>();
    private int proposals;

    private record Sent(Transaction transaction, long atMillis) {}

    Owners(World world, OwnershipCheck check) {
        this.world = world;
        this.check = check;
    }

    /** The honest members that a state knows, and that are not expelled. */
    List<Integer> honest(ReadableState state) {
        return IntStream.range(0, world.scenario().nodes())
                .filter(world.scenario()::isHonest)
                .filter(node -> find(state, node)
                        .filter(member -> !member.getExpelled())
                        .isPresent())
                .boxed()
                .toList();
    }

    Optional<Member> find(ReadableState state, int node) {
        return new Members(state).find(world.keys().member(node).name());
    }

    /** A new proposal with these actions. */
    Proposal propose(List<Action> actions) {
        byte[] salt =
                ByteBuffer.allocate(Proposals.SALT_BYTES).putInt(proposals++).array();
        return Proposal.newBuilder()
                .addAllActions(actions)
                .setSalt(ByteString.copyFrom(salt))
                .setExpiry(expiry().millis())
                .build();
    }

    /** Sends the approvals that a proposal lacks; true once it is executed. */
    boolean approve(ReadableState state, Proposal proposal) {
        ProposalState found =
                new Proposals(state).find(Proposals.id(proposal)).orElse(ProposalState.getDefaultInstance());
        if (found.getStatus() == Status.FAILED) {
            throw new Violation(
                    Invariant.GOVERNANCE,
                    "the proposal " + proposal.getActions(0).getKindCase() + " failed: "
                            + Proposals.message(found.getFailure()));
        }
        if (found.getStatus() == Status.EXECUTED) {
            return true;
        }
        List<Integer> honest = honest(state);
        List<Integer> missing = honest.stream()
                .filter(node -> found.getApprovalsList().stream()
                        .noneMatch(approval -> approval.getMember()
                                .equals(world.keys().member(node).name())))
                .toList();
        // If nobody is missing, the approvers were no quorum in an earlier set. A repeated approval executes it.
        for (int node : missing.isEmpty() ? honest.subList(0, 1) : missing) {
            check.approves(node, Proposals.id(proposal));
            request(state, node, OwnerAction.newBuilder().setApprove(proposal).build());
        }
        return false;
    }

    /** Sends the next request of a member's owner. */
    void request(ReadableState state, int node, OwnerAction action) {
        Member member = find(state, node).orElseThrow();
        MemberKeys keys = world.keys().member(node);
        boolean replaced = !member.getOwner().equals(member.getAccount());
        SignedOwnerRequest request = sign(member, action, replaced ? keys.laterOwner() : keys.owner());
        check.signs(node, member.getSequence() + 1);
        signed.put(node, request);
        operate(node, OwnerRequests.operation(request));
    }

    /** The next request of a member, signed by any key. */
    SignedOwnerRequest sign(Member member, OwnerAction action, Signer key) {
        return OwnerRequests.sign(
                OwnerRequests.of(
                        world.genesis().chain(), member.getName(), member.getSequence() + 1, expiry(), List.of(action)),
                key);
    }

    /** The last request that a member's owner has published. */
    Optional<SignedOwnerRequest> lastRequest(int node) {
        return Optional.ofNullable(signed.get(node));
    }

    /** Sends an operation of a member's operator key to some node. A retry is the same transaction. */
    void operate(int node, Operation operation) {
        long now = world.clients().nowMillis();
        Sent last = sent.get(node);
        if (last == null
                || !Arrays.equals(last.transaction().operations().getFirst(), operation.encode())
                || now - last.atMillis() > REUSE.toMillis()
                || world.checker().isFinal(last.transaction().id())) {
            last = new Sent(
                    world.clients().transaction(world.keys().member(node).operator(), operation), now);
            sent.put(node, last);
        }
        world.clients().submitSoon(last.transaction(), world.clients().randomNode());
    }

    private BlockTime expiry() {
        return world.genesis().time().plus(LIFETIME);
    }
}
