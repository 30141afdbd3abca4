package io.quorate.apps.approvals.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.client.ApprovalAnswers.Earlier;
import io.quorate.apps.approvals.client.ApprovalAnswers.FoundAttempt;
import io.quorate.apps.approvals.client.ApprovalAnswers.FoundPolicy;
import io.quorate.apps.approvals.client.ApprovalAnswers.LastRejection;
import io.quorate.apps.approvals.client.ApprovalAnswers.Listed;
import io.quorate.apps.approvals.client.ApprovalAnswers.Waiting;
import io.quorate.apps.approvals.client.AttemptJson;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.apps.approvals.client.PolicyJson;
import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Table;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.PolicyState;
import io.quorate.modules.approvals.Verdicts;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.CommonFields;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.protocol.types.BlockTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The methods that read policies and their attempts (approvals.md).
 *
 * @param pinned the policies that the node's operator has pinned
 */
record PolicyMethods(StateReads reads, Supplier<List<PolicyReference>> pinned) {
    private static final String POLICY = "the policy: a pin, or its name MEMBER/NAME";
    private static final int MAX_POLICY = 129;
    private static final int MAX_NAME = 128;
    private static final int PAGE = 100;
    private static final int MAX_EARLIER = 10;

    @RpcFunction(
            value = "approvals.policy",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ)
    @Doc("A policy's current version, the state of its keys, and its latest versions.")
    CompletableFuture<RpcAnswer<FoundPolicy>> policy(
            @Doc(POLICY) @Values(min = 1, max = MAX_POLICY) String policy, ReadOptions options, Arguments call)
            throws RpcException {
        PolicyReference reference = reference(policy);
        return reads.read(options, call.caller(), (state, asOf) -> {
            PolicyState found = require(reference, new TableReader(state));
            return new FoundPolicy(PolicyJson.of(found, found.current().pin()), asOf);
        });
    }

    @RpcFunction(
            value = "approvals.waiting",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ)
    @Doc(
            "The requests and amendments that wait for votes. Anybody can publish a policy that names anybody, so this reads only the given policy, or else those that the node's operator has pinned.")
    CompletableFuture<RpcAnswer<Waiting>> waiting(
            @Doc(POLICY) @Values(min = 1, max = MAX_POLICY) Optional<String> policy,
            @Doc("only those that wait for a person of this member") @Values(min = 1, max = 64) Optional<String> member,
            @Doc("only those that wait for the holder of the key with this fingerprint") @Values(min = 1, max = 128)
                    Optional<String> key,
            @Doc("only those that wait for the person of this name") @Values(min = 1, max = 64) Optional<String> person,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        List<PolicyReference> references = policy.isPresent() ? List.of(reference(policy.get())) : pinned.get();
        Predicate<KeyHolder> isAsked = holder -> member.orElse(holder.member()).equals(holder.member())
                && person.orElse(holder.name()).equals(holder.name())
                && (key.isEmpty()
                        || holder.keys().stream()
                                .anyMatch(own -> own.fingerprint().equals(key.get())));
        return reads.read(options, call.caller(), (state, asOf) -> {
            StateReader tables = new TableReader(state);
            if (policy.isPresent()) {
                var _ = require(references.getFirst(), tables);
            }
            List<AttemptSummary> attempts = new ArrayList<>();
            ApprovalInbox inbox = new ApprovalInbox(tables, references);
            boolean complete = inbox.read(
                    asOf.timeMillis(),
                    isAsked,
                    item -> attempts.add(AttemptSummary.of(item.attempt(), item.verdict())));
            return new Waiting(
                    inbox.policies().stream().map(PolicyState::name).toList(),
                    inbox.unknown(),
                    attempts,
                    complete,
                    asOf);
        });
    }

    @RpcFunction(
            value = "approvals.list",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ)
    @Doc(
            "The standing attempts of the requests or the amendments of a policy, by name. A name without an attempt that is still kept is left out.")
    CompletableFuture<RpcAnswer<Listed>> list(
            @Doc(POLICY) @Values(min = 1, max = MAX_POLICY) String policy,
            @Doc("list amendments instead of requests") @Values(fallback = "false") boolean amendments,
            @Doc("only names that begin with this text") @Values(max = MAX_NAME) Optional<String> prefix,
            @Doc(CommonFields.AFTER) @Values(max = MAX_NAME) Optional<String> after,
            @Doc("how many names to read, at most " + PAGE) @Values(min = 1, max = PAGE, fallback = "" + PAGE)
                    int limit,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        PolicyReference reference = reference(policy);
        return reads.read(options, call.caller(), (state, asOf) -> {
            PolicyState found = require(reference, new TableReader(state));
            List<Name> names = found.names(found.nameOf(prefix.orElse(""), amendments), after.orElse(""), limit + 1);
            BlockTime now = asOf.timeMillis();
            List<AttemptSummary> attempts = names.stream()
                    .limit(limit)
                    .flatMap(name -> Verdicts.standing(found.tables(), name, now).stream())
                    .map(attempt -> AttemptSummary.of(attempt, Verdicts.of(attempt, now)))
                    .toList();
            return new Listed(
                    attempts,
                    names.size() > limit ? Optional.of(names.get(limit - 1).getName()) : Optional.empty(),
                    asOf);
        });
    }

    @RpcFunction(
            value = "approvals.ended",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ)
    @Doc(
            "The attempts of a policy that were never approved and whose deadlines have passed, which can be pruned after the retention time. A page may be empty and still have a next one.")
    CompletableFuture<RpcAnswer<Listed>> ended(
            @Doc(POLICY) @Values(min = 1, max = MAX_POLICY) String policy,
            @Doc(CommonFields.AFTER) @Values(max = Table.MAX_KEY_BYTES - 1) Optional<String> after,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        PolicyReference reference = reference(policy);
        return reads.read(options, call.caller(), (state, asOf) -> {
            List<Map.Entry<String, Attempt>> page =
                    require(reference, new TableReader(state)).attempts(after.orElse(""), PAGE);
            BlockTime now = asOf.timeMillis();
            List<AttemptSummary> ended = page.stream()
                    .map(Map.Entry::getValue)
                    .filter(attempt -> !attempt.state().getWasApproved()
                            && attempt.opening().getDeadline() <= now.millis())
                    .map(attempt -> AttemptSummary.of(attempt, Verdicts.of(attempt, now)))
                    .toList();
            return new Listed(
                    ended, page.size() == PAGE ? Optional.of(page.get(PAGE - 1).getKey()) : Optional.empty(), asOf);
        });
    }

    @RpcFunction(
            value = "approvals.get",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ)
    @Doc("An attempt of a request or amendment, with its verdict and with what happened to the attempts before it.")
    CompletableFuture<RpcAnswer<FoundAttempt>> get(
            @Doc(POLICY) @Values(min = 1, max = MAX_POLICY) String policy,
            @Doc("the name of the request or amendment") @Values(min = 1, max = MAX_NAME) String name,
            @Doc("whether it is an amendment") @Values(fallback = "false") boolean amendment,
            @Doc("the attempt's number; by default the last attempt, or the last approved one if that was pruned")
                    @Values(min = 1)
                    Optional<Integer> attempt,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        PolicyReference reference = reference(policy);
        return reads.read(options, call.caller(), (state, asOf) -> {
            PolicyState found = require(reference, new TableReader(state));
            Name full = found.nameOf(name, amendment);
            Attempt shown = (attempt.isPresent() ? found.attempt(full, attempt.get()) : found.last(full))
                    .orElseThrow(() -> RpcException.notFound("the policy " + found.name() + " has no "
                            + attempt.map(number -> "attempt " + number + " of the ")
                                    .orElse("") + (amendment ? "amendment " : "request ") + Quoted.of(name)
                            + ": it was never opened, or was pruned"));
            BlockTime now = asOf.timeMillis();
            List<Earlier> earlier = earlier(found, shown.id(), now);
            Optional<LastRejection> rejection = Optional.of(found.stateOf(full).getLastRejection())
                    .filter(last -> last.getAttempt() >= 1
                            && last.getAttempt() < shown.id().getNumber()
                            && earlier.stream()
                                    .noneMatch(other -> other.summary().attempt() == last.getAttempt()))
                    .map(last -> new LastRejection(last.getAttempt(), last.getSigner(), last.getComment()));
            return new FoundAttempt(AttemptJson.of(shown, Verdicts.of(shown, now)), earlier, rejection, asOf);
        });
    }

    private static List<Earlier> earlier(PolicyState policy, AttemptId id, BlockTime now) {
        return IntStream.concat(
                        IntStream.rangeClosed(1, MAX_EARLIER).map(back -> id.getNumber() - back),
                        IntStream.of(policy.stateOf(id.getName()).getLastApproved()))
                .filter(number -> number >= 1 && number < id.getNumber())
                .distinct()
                .boxed()
                .flatMap(number -> policy.attempt(id.getName(), number).stream())
                .map(attempt -> Earlier.of(attempt, Verdicts.of(attempt, now)))
                .toList();
    }

    private static PolicyReference reference(String policy) throws RpcException {
        return Arguments.valid("policy", () -> new PolicyReference(policy));
    }

    private static PolicyState require(PolicyReference policy, StateReader tables) throws RpcException {
        return policy.find(tables)
                .orElseThrow(() -> RpcException.notFound(
                        "this chain has no policy with the " + (policy.pin().isPresent() ? "pin " : "name ") + policy));
    }
}
