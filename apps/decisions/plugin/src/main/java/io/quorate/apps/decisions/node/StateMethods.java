package io.quorate.apps.decisions.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.Quoted;
import io.quorate.api.text.QuotedName;
import io.quorate.apps.decisions.client.DecisionAnswers.InstanceWithVote;
import io.quorate.apps.decisions.client.DecisionAnswers.State;
import io.quorate.apps.decisions.client.DecisionAnswers.Totals;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.modules.decisions.queries.DecisionQueries;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.modules.decisions.queries.Summary;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.rpc.methods.CommonFields;
import io.quorate.node.rpc.methods.MemberInstance;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The method {@code system.get_state}: a decision, an instance, or a summary of the ledger. */
final class StateMethods {
    private static final int PAGE = DecisionJson.PAGE;

    private final NodeService node;
    private final StateReads reads;
    private final CallerNames names;

    StateMethods(NodeService node, StateReads reads, CallerNames names) {
        this.node = node;
        this.reads = reads;
        this.names = names;
    }

    @RpcFunction(
            value = "system.get_state",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ)
    @Doc("A decision with its rules, votes, tally and result; an instance; or, without parameters, a summary of the"
            + " ledger.")
    CompletableFuture<RpcAnswer<State>> state(
            @Doc(DecisionFields.DECISION) @Values(min = 1, max = 128) Optional<String> decision,
            @Doc(CommonFields.INSTANCE) @Values(min = 1, max = CommonFields.MAX_INSTANCE) Optional<String> instanceId,
            @Doc("the first vote, commitment and elector, or decision, to list")
                    @Values(min = 0, max = Integer.MAX_VALUE, fallback = "0")
                    int offset,
            @Doc("how many votes, or decisions, to list, at most " + PAGE)
                    @Values(min = 0, max = PAGE, fallback = "" + PAGE)
                    int limit,
            ReadOptions options,
            Arguments call) {
        return reads.read(options, call.caller(), (state, asOf) -> {
            DecisionQueries queries = new DecisionQueries(state);
            Optional<DecisionView> found = Optional.empty();
            if (decision.isPresent()) {
                found = Optional.of(
                        decision(queries, DecisionFields.requireTopic(names, decision.get()), asOf.timeMillis()));
            }
            Optional<InstanceWithVote> instance = Optional.empty();
            if (instanceId.isPresent()) {
                instance = Optional.of(instance(state, names.require("instanceId", instanceId.get()), found));
            }
            return new State(
                    asOf.height(),
                    asOf,
                    found.map(view -> DecisionJson.of(view, offset, limit)),
                    instance,
                    decision.isPresent() || instanceId.isPresent()
                            ? Optional.empty()
                            : Optional.of(summary(queries, asOf.timeMillis(), offset, limit)));
        });
    }

    private static DecisionView decision(DecisionQueries queries, String topic, BlockTime now) throws RpcException {
        return queries.decision(topic, now).orElseThrow(() -> RpcException.notFound("no decision " + Quoted.of(topic)));
    }

    private static InstanceWithVote instance(ReadableState state, String id, Optional<DecisionView> decision)
            throws RpcException {
        Optional<DecisionJson.VoteJson> vote = decision.flatMap(view -> view.votes().stream()
                .filter(each -> each.instance().equals(id))
                .map(DecisionJson.VoteJson::of)
                .findFirst());
        return MemberInstance.find(state, id)
                .map(found -> new InstanceWithVote(found.toJson(id), vote))
                .orElseThrow(
                        () -> RpcException.notFound("instance \"" + QuotedName.shown(id) + "\" is not registered"));
    }

    private Totals summary(DecisionQueries queries, BlockTime now, long offset, int limit) {
        Summary counts = queries.summary();
        return new Totals(
                node.genesis().name(),
                node.genesis().chain(),
                counts.decisions(),
                counts.decided(),
                counts.instances(),
                counts.keys(),
                queries.latestDecisions(now, offset, limit).stream()
                        .map(DecisionJson.Line::of)
                        .toList());
    }
}
