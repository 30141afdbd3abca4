package io.quorate.apps.approvals.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.approvals.client.ApprovalAnswers.Sent;
import io.quorate.apps.approvals.client.ApprovalAnswers.StatementToSign;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.node.runtime.NodeService;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;

/** The methods that change policies and their attempts (approvals.md, Relaying). */
record StatementMethods(NodeService node, StateReads reads, ApprovalRelay relay) {
    private static final String CALL =
            "a quorate.approvals.Call of the kind open, approve, oppose, cancel or lift, without its signature";

    @RpcFunction(value = "approvals.statement", errors = ErrorCode.STALE, scope = Scope.READ)
    @Doc("The statement that is signed for a call. This is the node's word: read it before you sign it.")
    CompletableFuture<RpcAnswer<StatementToSign>> statement(
            @Doc(CALL) JsonNode call, ReadOptions options, Arguments arguments) throws RpcException {
        // The read may wait, and a parsed call can take fifteen times the memory that its caller is charged for.
        byte[] unsigned = Encoding.encode(parse(call));
        return reads.read(
                options,
                arguments.caller(),
                (state, asOf) -> new StatementToSign(
                        Arguments.valid(
                                "call",
                                () -> StatementCalls.statement(
                                                node.genesis().chain(),
                                                new TableReader(state),
                                                Encoding.decode(Call.getDefaultInstance(), unsigned))
                                        .text()),
                        VoteSignature.NAMESPACE,
                        asOf));
    }

    @RpcFunction(
            value = "approvals.relay",
            errors = ErrorCode.STALE,
            signed = true,
            scope = Scope.RELAY,
            idempotent = true)
    @Doc(
            "Relays anybody's signed statement at the cost of this node's member, and returns when it is final. The node sends it only if it would succeed and change something.")
    CompletableFuture<RpcAnswer<Sent>> relay(
            @Doc(CALL) JsonNode call,
            @Doc(
                            "the text that ssh-keygen -Y sign -n quorate-vote wrote for the statement, with its first and last line")
                    @Values(min = 1, max = VoteSignature.MAX_TEXT_LENGTH)
                    String signature,
            Arguments arguments)
            throws RpcException {
        Call unsigned = parse(call);
        VoteSignature signed = Arguments.valid("signature", () -> VoteSignature.parse(signature));
        return relay.send(
                Arguments.valid("call", () -> StatementCalls.signed(unsigned, signed)),
                Optional.of(signed),
                arguments.caller());
    }

    @RpcFunction(value = "approvals.send", errors = ErrorCode.STALE, signed = true, scope = Scope.ADMIN)
    @Doc(
            "Publishes a policy, revokes a key, or cancels or prunes an attempt, by this node's operator key. The node sends the call only if it would succeed.")
    CompletableFuture<RpcAnswer<Sent>> send(
            @Doc("a quorate.approvals.Call of the kind publish, revoke, cancel or prune") JsonNode call,
            Arguments arguments)
            throws RpcException {
        return relay.send(parse(call), Optional.empty(), arguments.caller());
    }

    private static Call parse(JsonNode call) throws RpcException {
        return Arguments.valid("call", () -> (Call) ProtoJson.parse(Call.getDefaultInstance(), call));
    }
}
