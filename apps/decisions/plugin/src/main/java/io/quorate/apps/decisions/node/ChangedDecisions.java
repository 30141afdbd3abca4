package io.quorate.apps.decisions.node;

import io.quorate.apps.decisions.client.DecisionAnswers.Changed;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.modules.decisions.queries.DecisionQueries;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.SignedCalls.Executed;
import io.quorate.node.rpc.methods.StateReads;
import java.util.concurrent.CompletableFuture;

/** Answers a call that changed a decision with that decision's new state. */
record ChangedDecisions(StateReads reads) {
    CompletableFuture<RpcAnswer<Changed>> answer(String topic, RpcAnswer<Executed> sent, Caller caller) {
        if (!(sent instanceof RpcAnswer.Result<Executed> written)) {
            return CompletableFuture.completedFuture(
                    new RpcAnswer.Failure<>(((RpcAnswer.Failure<Executed>) sent).error()));
        }
        Executed done = written.value();
        StateReads.Query<Changed> query = (state, asOf) -> {
            DecisionView decision = new DecisionQueries(state)
                    .decision(topic, asOf.timeMillis())
                    .orElseThrow(() -> new IllegalStateException("no decision for a final operation on it"));
            return new Changed(DecisionJson.of(decision, 0, DecisionJson.PAGE), done.height(), done.id(), asOf);
        };
        // Even if the read fails, the caller must learn that the write took effect.
        return reads.read(ReadOptions.from(done.height()), caller, query)
                .thenApply(read -> read instanceof RpcAnswer.Failure<Changed> failure
                        ? new RpcAnswer.Failure<>(new RpcError(
                                failure.error().code(),
                                "the transaction succeeded in block " + done.height()
                                        + ", but the decision could not be read afterwards: call system.get_state",
                                written.errorData()))
                        : new RpcAnswer.Result<>(((RpcAnswer.Result<Changed>) read).value(), written.errorData()));
    }
}
