package io.quorate.apps.decisions.node;

import io.quorate.api.json.Doc;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.decisions.client.DecisionAnswers;
import io.quorate.chain.store.TableReader;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.StateReads;
import java.util.concurrent.CompletableFuture;

/** The method that lists decisions. Each call reads a bounded number of entries, and says where to continue. */
record ListMethods(StateReads reads) {

    @RpcFunction(value = "system.quorum.list", errors = ErrorCode.STALE, scope = Scope.READ)
    @Doc("Decisions that match all given filters, the latest first. One call examines at most "
            + DecisionListing.MAX_EXAMINED
            + " decisions, so continue while the answer has next, even if its list is empty.")
    CompletableFuture<RpcAnswer<DecisionAnswers.DecisionList>> decisions(
            DecisionListing.Filter filter, ReadOptions options, Arguments call) {
        return reads.read(
                options,
                call.caller(),
                (state, asOf) -> new DecisionListing(new TableReader(state), filter, asOf).page());
    }
}
