package io.quorate.node.rpc.methods;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.MemberAnswers.Executed;
import io.quorate.chain.governance.GovernanceFailures;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.GovernanceProto.SignedOwnerRequest;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Rejection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The method {@code member.submit}: carries an owner's request in a transaction that the node key signs. That uses the
 * lane of this node's member, so the node carries only authentic requests, and one of each member at a time.
 */
final class OwnerRequestMethods {
    /** Above the longest proposal, and short enough for a transaction with the longest key and signature. */
    private static final int MAX_REQUEST_BYTES = Proposals.MAX_BYTES + 1024;

    /** A request that expires on its way fails at the expense of this node's member, and its owner pays nothing. */
    private static final Duration MIN_LIFETIME = Duration.ofSeconds(10);

    private final NodeService node;
    private final SignedCalls calls;
    private final TransactionSubmitter submitter;
    private final InstantSource clock;

    /** The members with a request that is not answered yet. */
    private final Set<String> pending = ConcurrentHashMap.newKeySet();

    OwnerRequestMethods(NodeService node, SignedCalls calls, TransactionSubmitter submitter, InstantSource clock) {
        this.submitter = submitter;
        this.clock = clock;
        this.node = node;
        this.calls = calls;
    }

    @RpcFunction(value = "member.submit", scope = Scope.SUBMIT, signed = true)
    @Doc(
            "Submits a request that a member's owner has signed, and returns when it is final. The parameters come from quorate member sign.")
    CompletableFuture<RpcAnswer<Executed>> submit(
            @Doc("an encoded quorate.governance.OwnerRequest") @Values(max = MAX_REQUEST_BYTES) Bytes request,
            @Doc("the whole owner key") PublicKey ownerKey,
            @Doc("its signature of the request") Signature signature,
            @Doc("submit an approval in spite of the objections of proposal.check") @Values(fallback = "false")
                    boolean force,
            Arguments call)
            throws RpcException {
        SignedOwnerRequest signed = SignedOwnerRequest.newBuilder()
                .setRequest(ByteString.copyFrom(request.toBytes()))
                .setOwnerKey(Members.bytes(ownerKey))
                .setSignature(ByteString.copyFrom(signature.toBytes()))
                .build();
        OwnerRequest decoded = Arguments.valid("request", () -> OwnerRequests.decode(signed.getRequest()));
        check(signed, decoded);
        if (!force && decoded.getActions(0).hasApprove()) {
            requireNoObjection(decoded.getActions(0).getApprove());
        }
        String member = decoded.getMember();
        if (!pending.add(member)) {
            throw RpcError.of(
                            ErrorCode.OVERLOADED,
                            "a request of member " + member + " is being submitted: retry when it is final")
                    .asException();
        }
        // Composed, so that the member is released also if sending throws.
        return CompletableFuture.completedFuture(signed)
                .thenCompose(carried -> calls.sendUnchecked(
                        call.caller(),
                        TransactionSubmitter.SIGNED_BY_NODE,
                        node.nodeKey(),
                        OwnerRequests.operation(carried),
                        done -> executed(decoded, done)))
                .whenComplete((answer, failure) -> pending.remove(member));
    }

    private void check(SignedOwnerRequest signed, OwnerRequest request) throws RpcException {
        ReadableState state = node.blocks().state();
        Sender carrier = new Members(state).sender(node.nodeKey().publicKey());
        if (carrier.active().isEmpty()) {
            throw RpcError.of(
                            ErrorCode.TRANSACTION_REFUSED,
                            "this node's key is not an active key of a member, so it cannot carry requests: use another node, of any member")
                    .asException();
        }
        // After the check below, the owner can still use the same sequence number at another node. The request then
        // fails, and this node's member pays for it, so requests of other members may spend only half of its budget.
        if (carrier.active()
                .filter(key -> !key.member().getName().equals(request.getMember()))
                .isPresent()) {
            submitter.requireHalfOfBudget("it carries no requests of other members: use another node");
        }
        BlockTime nextBlock = nextBlock();
        Optional<Rejection> rejection = node.chain().checkOwnerRequest(state, nextBlock, signed);
        if (rejection.isPresent()) {
            throw RpcError.of(ErrorCode.TRANSACTION_REFUSED, rejection.get().message())
                    .with("code", rejection.get().code())
                    .asException();
        }
        if (request.getExpiry() < nextBlock.plus(MIN_LIFETIME).millis()) {
            throw RpcError.of(
                            ErrorCode.TRANSACTION_REFUSED,
                            "the request expires within " + MIN_LIFETIME.toSeconds() + " s: sign it again")
                    .with("code", GovernanceFailures.REQUEST_EXPIRED.code())
                    .asException();
        }
    }

    private BlockTime nextBlock() {
        return BlockTime.max(
                new BlockTime(Math.max(0, clock.millis())),
                node.consensus().head().time());
    }

    /** Whatever was checked before the owner signed may have changed since. */
    private void requireNoObjection(Proposal proposal) throws RpcException {
        List<String> objections;
        try (StateSnapshot state = node.blocks().snapshot()) {
            objections = ProposalObjections.of(node.chain(), state, nextBlock(), proposal)
                    .all();
        }
        if (!objections.isEmpty()) {
            throw RpcError.of(ErrorCode.TRANSACTION_REFUSED, String.join("; also, ", objections))
                    .with("code", NodeReason.PROPOSAL_REFUSED.name())
                    .asException();
        }
    }

    private static Executed executed(OwnerRequest request, SignedCalls.Executed done) {
        return new Executed(
                request.getMember(),
                request.getSequence(),
                Optional.of(request.getActions(0))
                        .filter(OwnerAction::hasApprove)
                        .map(action -> Proposals.id(action.getApprove())),
                done.height(),
                done.id());
    }
}
