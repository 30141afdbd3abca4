package io.quorate.apps.decisions.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.decisions.client.DecisionAnswers.BatchResult;
import io.quorate.apps.decisions.client.DecisionAnswers.VoteError;
import io.quorate.apps.decisions.client.DecisionAnswers.VoteOfBatch;
import io.quorate.apps.decisions.client.DecisionAnswers.Voted;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.modules.decisions.Rules;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.JsonRpc;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.rpc.methods.CommonFields;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.node.rpc.methods.SignedCalls.CircuitOpen;
import io.quorate.node.rpc.methods.SignedCalls.Executed;
import io.quorate.node.rpc.methods.SignedCalls.Failed;
import io.quorate.node.rpc.methods.SignedCalls.Outcome;
import io.quorate.node.rpc.methods.SignedCalls.Prepared;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.node.StringNode;

/**
 * The methods {@code system.quorum.vote} and {@code system.batch.process}: votes that the node signs for its instances.
 */
final class VoteMethods {
    private static final int MAX_VOTES = 100;

    /** Maximum total length of the decided values in the response to a batch, so that the response always fits. */
    private static final int MAX_DECIDED_BYTES = 1 << 20;

    /** Maximum length of a character in JSON, as an escape sequence. */
    private static final int MAX_CHARACTER_BYTES = 6;

    private final InstanceCalls instances;
    private final SignedCalls calls;
    private final CallerNames names;

    VoteMethods(InstanceCalls instances, SignedCalls calls, CallerNames names) {
        this.instances = instances;
        this.calls = calls;
        this.names = names;
    }

    private record Ballot(
            @Doc(CommonFields.INSTANCE) @Values(min = 1, max = CommonFields.MAX_INSTANCE)
            String instanceId,

            @Doc(DecisionFields.DECISION) @Values(min = 1, max = 128)
            String decision,

            @Doc(DecisionFields.VALUE) @Values(min = 1, max = 4_096)
            String value,

            @Doc("size of an open electorate")
            @Values(
                    min = 1,
                    max = Rules.MAX_TOTAL,
                    fallback = "that of the existing decision, otherwise " + Rules.DEFAULT_TOTAL)
            Optional<Integer> totalInstances) {}

    @RpcFunction(
            value = "system.quorum.vote",
            errors = {ErrorCode.RATE_LIMITED, ErrorCode.NO_INSTANCE_KEY},
            signed = true,
            scope = Scope.VOTE)
    @Doc("Casts an instance's vote on a decision, signed by this node.")
    CompletableFuture<RpcAnswer<Voted>> vote(Ballot ballot, Arguments call) throws RpcException {
        return calls.send(call.caller(), List.of(prepare(ballot)))
                .thenApply(outcomes -> outcomes.getFirst() instanceof CircuitOpen
                        ? new RpcAnswer.Result<>(votedOf(outcomes.getFirst()))
                        : SignedCalls.answer(outcomes.getFirst(), VoteMethods::votedOf));
    }

    @RpcFunction(value = "system.batch.process", scope = Scope.VOTE)
    @Doc("Casts several votes, in one block if they fit; each succeeds or fails" + " independently.")
    CompletableFuture<RpcAnswer<BatchResult>> batch(
            @Doc("1 to " + MAX_VOTES + " votes, each as the parameters of system.quorum.vote")
                    @Values(min = 1, max = MAX_VOTES)
                    List<Ballot> votes,
            Arguments call) {
        // All keys are loaded first, which may be slow. The timeouts of the votes start only when they are sent.
        return calls.send(call.caller(), votes.stream().map(this::prepareOrFail).toList())
                .thenApply(VoteMethods::batchResult);
    }

    private Prepared prepare(Ballot ballot) throws RpcException {
        // Checks one parameter at a time, so that the error names the right one.
        String instance = CommonFields.instance(names, ballot.instanceId());
        String topic = DecisionFields.requireTopic(names, ballot.decision());
        var _ = Arguments.valid("decision", () -> QuorumCalls.prune(topic));
        Operation operation = Arguments.valid(
                "value", () -> QuorumCalls.vote(instance, topic, ballot.value(), ballot.totalInstances()));
        return instances.prepare(instance, operation);
    }

    private Prepared prepareOrFail(Ballot ballot) {
        try {
            return prepare(ballot);
        } catch (RpcException e) {
            return new Failed(e.error());
        } catch (RuntimeException e) {
            return new Failed(JsonRpc.internal(e));
        }
    }

    private static RpcAnswer<BatchResult> batchResult(List<Outcome> outcomes) {
        List<VoteOfBatch> results = new ArrayList<>();
        int remaining = MAX_DECIDED_BYTES;
        for (Outcome outcome : outcomes) {
            VoteOfBatch result = voteOfBatchOf(outcome);
            remaining -= result.vote().finalDecision().orElse("").length() * MAX_CHARACTER_BYTES;
            results.add(remaining < 0 ? new VoteOfBatch(result.vote().withoutDecision(), result.error()) : result);
        }
        List<String> ids = results.stream()
                .flatMap(result -> result.vote().txId().stream())
                .map(TransactionId::toString)
                .toList();
        return new RpcAnswer.Result<>(
                new BatchResult(results),
                Map.of(
                        "txIds",
                        Json.array()
                                .addAll(ids.stream().map(StringNode::valueOf).toList())));
    }

    private static Voted votedOf(Outcome outcome) {
        if (outcome instanceof Executed done) {
            QuorumProto.Result result = Result.decode(
                    QuorumProto.Result.getDefaultInstance(), done.result().toBytes());
            return Voted.of(result.getVoted(), done.height(), done.id());
        }
        String reason = outcome instanceof Failed failed ? failed.error().message() : SignedCalls.OPEN_CIRCUIT;
        return new Voted(
                false,
                false,
                Optional.empty(),
                Optional.empty(),
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(reason));
    }

    private static VoteOfBatch voteOfBatchOf(Outcome outcome) {
        return new VoteOfBatch(
                votedOf(outcome),
                outcome instanceof Failed failed ? Optional.of(voteErrorOf(failed.error())) : Optional.empty());
    }

    private static VoteError voteErrorOf(RpcError error) {
        return new VoteError(error.code().number(), error.message(), error.details());
    }
}
