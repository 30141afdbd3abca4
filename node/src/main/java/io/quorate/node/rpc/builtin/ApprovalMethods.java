package io.quorate.node.rpc.builtin;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.BuiltInAnswers;
import io.quorate.api.rpc.BuiltInAnswers.Changed;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.SignedDecisions;
import io.quorate.modules.quorum.QuorumCalls;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.node.runtime.NodeService;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods that only signed decisions have (approvals.md). The node's operator key signs their transactions. */
record ApprovalMethods(
        NodeService node,
        StateReads reads,
        SignedCalls calls,
        Signer operator,
        StatementRelay relay,
        ChangedDecisions changes,
        CallerNames names) {
    private static final String VALUE = "what the instance votes for: approve or reject if the request has subjects";
    private static final String COMMENT = "one line that becomes part of the statement";
    private static final String SIGNATURE =
            "the text that ssh-keygen -Y sign -n quorate-vote wrote for the statement, with its first and last line";
    private static final int MAX_TEXT = VoteStatement.MAX_TEXT_BYTES;

    @RpcFunction(
            value = "system.quorum.statement",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ)
    @Doc(
            "The statement that an instance signs to vote in a signed decision, or to withdraw its vote. This is the node's"
                    + " word: read it before you sign it.")
    CompletableFuture<RpcAnswer<BuiltInAnswers.Statement>> statement(
            @Doc(CommonFields.INSTANCE) @Values(min = 1, max = CommonFields.MAX_INSTANCE) String instanceId,
            @Doc(CommonFields.DECISION) @Values(min = 1, max = 128) String decision,
            @Doc(VALUE + "; omit it for a withdrawal") @Values(min = 1, max = MAX_TEXT) Optional<String> value,
            @Doc(COMMENT) @Values(max = MAX_TEXT) Optional<String> comment,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        String instance = CommonFields.instance(names, instanceId);
        String topic = topic(decision);
        String remark = comment(comment);
        var unused = Arguments.valid("value", () -> value.map(VoteStatement::requireValue));
        return reads.read(options, call.caller(), (state, asOf) -> {
            StateReader tables = new TableReader(state);
            Request request = Decisions.find(tables, topic)
                    .flatMap(found -> SignedDecisions.request(tables, found))
                    .orElseThrow(() -> RpcException.notFound("no signed decision " + Quoted.of(topic)));
            if (value.isPresent() && !request.allows(value.get())) {
                throw Arguments.invalid("value", "must be approve or reject, because the request has subjects");
            }
            VoteStatement statement =
                    new VoteStatement(node.genesis().chain(), topic, request, instance, value, remark);
            return new BuiltInAnswers.Statement(statement.text(), VoteSignature.NAMESPACE, asOf);
        });
    }

    @RpcFunction(value = "system.quorum.relay_vote", errors = ErrorCode.STALE, signed = true, scope = Scope.SUBMIT)
    @Doc(
            "Relays the signed statement of a vote, for an instance of this node's member. The node sends it only if it would"
                    + " succeed, so a mistake spends no vote.")
    CompletableFuture<RpcAnswer<Changed>> relayVote(
            @Doc(CommonFields.INSTANCE) @Values(min = 1, max = CommonFields.MAX_INSTANCE) String instanceId,
            @Doc(CommonFields.DECISION) @Values(min = 1, max = 128) String decision,
            @Doc(VALUE) @Values(min = 1, max = MAX_TEXT) String value,
            @Doc(SIGNATURE) @Values(min = 1, max = VoteSignature.MAX_TEXT_LENGTH) String signature,
            @Doc(COMMENT) @Values(max = MAX_TEXT) Optional<String> comment,
            Arguments call)
            throws RpcException {
        String instance = CommonFields.instance(names, instanceId);
        String topic = topic(decision);
        String remark = comment(comment);
        VoteSignature signed = signature(signature);
        Operation vote = Arguments.valid("value", () -> QuorumCalls.signedVote(instance, topic, value, remark, signed));
        return relayed(instance, topic, vote, call.caller());
    }

    @RpcFunction(
            value = "system.quorum.relay_withdrawal",
            errors = ErrorCode.STALE,
            signed = true,
            scope = Scope.SUBMIT)
    @Doc(
            "Relays the signed statement that withdraws a vote, for an instance of any member. The node sends it only if it"
                    + " would succeed.")
    CompletableFuture<RpcAnswer<Changed>> relayWithdrawal(
            @Doc(CommonFields.INSTANCE) @Values(min = 1, max = CommonFields.MAX_INSTANCE) String instanceId,
            @Doc(CommonFields.DECISION) @Values(min = 1, max = 128) String decision,
            @Doc(SIGNATURE) @Values(min = 1, max = VoteSignature.MAX_TEXT_LENGTH) String signature,
            @Doc(COMMENT) @Values(max = MAX_TEXT) Optional<String> comment,
            Arguments call)
            throws RpcException {
        String instance = CommonFields.instance(names, instanceId);
        String topic = topic(decision);
        Operation withdrawal =
                QuorumCalls.withdraw(instance, topic, comment(comment), Optional.of(signature(signature)));
        return relayed(instance, topic, withdrawal, call.caller());
    }

    @RpcFunction(value = "system.quorum.withdraw", errors = ErrorCode.STALE, signed = true, scope = Scope.ADMIN)
    @Doc("Withdraws the signed vote of an instance of this node's member without the voter's signature, by this node's"
            + " operator key.")
    CompletableFuture<RpcAnswer<Changed>> withdraw(
            @Doc(CommonFields.INSTANCE) @Values(min = 1, max = CommonFields.MAX_INSTANCE) String instanceId,
            @Doc(CommonFields.DECISION) @Values(min = 1, max = 128) String decision,
            @Doc("the reason, in one line") @Values(max = MAX_TEXT) Optional<String> comment,
            Arguments call)
            throws RpcException {
        String topic = topic(decision);
        Operation withdrawal = QuorumCalls.withdraw(
                CommonFields.instance(names, instanceId), topic, comment(comment), Optional.empty());
        return sent(topic, withdrawal, call.caller());
    }

    @RpcFunction(value = "system.quorum.cancel", errors = ErrorCode.STALE, signed = true, scope = Scope.ADMIN)
    @Doc("Cancels a signed decision that is still open, by this node's operator key.")
    CompletableFuture<RpcAnswer<Changed>> cancel(
            @Doc(CommonFields.DECISION) @Values(min = 1, max = 128) String decision, Arguments call)
            throws RpcException {
        String topic = topic(decision);
        return sent(topic, QuorumCalls.cancel(topic), call.caller());
    }

    private CompletableFuture<RpcAnswer<Changed>> relayed(
            String instance, String topic, Operation operation, Caller caller) throws RpcException {
        return relay.send(instance, topic, operation, caller).thenCompose(sent -> changes.answer(topic, sent, caller));
    }

    private CompletableFuture<RpcAnswer<Changed>> sent(String topic, Operation operation, Caller caller) {
        return calls.send(operator, operation, done -> done).thenCompose(sent -> changes.answer(topic, sent, caller));
    }

    private String topic(String decision) throws RpcException {
        String topic = names.requireTopic(decision);
        var unused = Arguments.valid("decision", () -> QuorumCalls.cancel(topic));
        return topic;
    }

    private static String comment(Optional<String> comment) throws RpcException {
        return Arguments.valid("comment", () -> VoteStatement.requireComment(comment.orElse("")));
    }

    private static VoteSignature signature(String text) throws RpcException {
        return Arguments.valid("signature", () -> VoteSignature.parse(text));
    }
}
