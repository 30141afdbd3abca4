package io.quorate.apps.decisions.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.InstanceAnswers;
import io.quorate.apps.decisions.client.DecisionAnswers;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.store.TableReader;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.CommonFields;
import io.quorate.node.rpc.methods.MemberInstance;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.StateReads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods that list decisions and instances. Each call reads a bounded number of entries, and says where to continue. */
public record ListMethods(StateReads reads) {
    private static final int PAGE = DecisionJson.PAGE;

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

    @RpcFunction(value = "system.instances", errors = ErrorCode.STALE, scope = Scope.READ)
    @Doc("The instances that members have registered, also revoked ones, in the order of their names.")
    CompletableFuture<RpcAnswer<InstanceAnswers.Instances>> instances(
            @Doc("only those of this member") @Values(min = 1, max = Identifiers.MAX_LENGTH) Optional<String> member,
            @Doc(CommonFields.AFTER) @Values(max = CommonFields.MAX_INSTANCE) Optional<String> after,
            ReadOptions options,
            Arguments call) {
        String prefix = member.map(name -> name + "/").orElse("");
        String from = after.filter(name -> name.startsWith(prefix))
                .map(name -> name + "\0")
                .orElse(prefix);
        return reads.read(options, call.caller(), (state, asOf) -> {
            List<String> found = new TableReader(state)
                    .scanPrefix(Members.INSTANCES, prefix, from, PAGE + 1).stream()
                            .map(Map.Entry::getKey)
                            .toList();
            return new InstanceAnswers.Instances(
                    found.stream()
                            .limit(PAGE)
                            .map(name -> MemberInstance.find(state, name)
                                    .orElseThrow()
                                    .toJson(name))
                            .toList(),
                    found.size() > PAGE ? Optional.of(found.get(PAGE - 1)) : Optional.empty(),
                    asOf);
        });
    }
}
