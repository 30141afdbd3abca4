package io.quorate.apps.decisions.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.decisions.client.DecisionAnswers.Changed;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.rpc.methods.CommonFields;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The methods {@code system.quorum.open}, {@code .commit} and {@code .reveal} (ledger.md, Decisions). The node signs
 * with its own or its instances' keys. Clients compute the commitment of a secret ballot themselves, so the node learns
 * the value and the nonce only when they are revealed.
 */
final class DecisionMethods {
    private final InstanceCalls instances;
    private final SignedCalls calls;
    private final Signer operator;
    private final ChangedDecisions changes;
    private final RevealGate gate;
    private final CallerNames names;

    DecisionMethods(
            InstanceCalls instances,
            SignedCalls calls,
            Signer operator,
            ChangedDecisions changes,
            RevealGate gate,
            CallerNames names) {
        this.instances = instances;
        this.calls = calls;
        this.operator = operator;
        this.changes = changes;
        this.gate = gate;
        this.names = names;
    }

    private record Opening(
            @Doc(DecisionFields.DECISION) @Values(min = 1, max = 128)
            String decision,

            @Doc(
                    "size of an open electorate, made up of the first of the opener's own instances to vote; alternative to instances")
            @Values(min = 1, max = Electorate.MAX_SIZE, fallback = "" + DecisionRules.DEFAULT_TOTAL)
            Optional<Integer> totalInstances,

            @Doc("listed electorate: ids of the instances that may vote") @Values(min = 1, max = Electorate.MAX_SIZE)
            Optional<List<InstanceId>> instances,

            @Doc("the quorum rule")
            @Values(
                    oneOf = {"plurality", "majority", "supermajority", "groups"},
                    fallback = "majority")
            String quorum,

            @Doc("how votes are weighted; stake and effective need instances")
            @Values(
                    oneOf = {"equal", "stake", "effective"},
                    fallback = "equal")
            String weighting,

            @Doc("secret: votes are committed first and revealed later")
            @Values(
                    oneOf = {"open", "secret"},
                    fallback = "open")
            String ballot,

            @Doc("for an open ballot: the block time at which voting ends") @Values(min = 0)
            Optional<BlockTime> deadlineMillis,

            @Doc("for a secret ballot: the block time at which commits end and reveals begin") @Values(min = 0)
            Optional<BlockTime> commitDeadlineMillis,

            @Doc("for a secret ballot: the block time at which reveals end") @Values(min = 0)
            Optional<BlockTime> revealDeadlineMillis,

            @Doc("groups of instances, such as one for each organisation; requires quorum \"groups\"") @Values(min = 1)
            Optional<List<Group>> groups,

            @Doc("how many groups a value needs; default: all") @Values(min = 1)
            Optional<Integer> minGroups,

            @Doc("how many votes for the value make a group count; default: 1") @Values(min = 1)
            Optional<Integer> perGroup) {}

    private record InstanceId(
            @Values(min = 1, max = CommonFields.MAX_INSTANCE)
            String text) {}

    private record Group(@Values(min = 1) List<InstanceId> instances) {}

    @RpcFunction(value = "system.quorum.open", errors = ErrorCode.STALE, signed = true, scope = Scope.ADMIN)
    @Doc("Opens a decision with explicit rules, signed by this node's operator key.")
    CompletableFuture<RpcAnswer<Changed>> open(Opening opening, Arguments call) throws RpcException {
        if (opening.instances().isPresent() && opening.totalInstances().isPresent()) {
            throw Arguments.invalid("totalInstances", "cannot be combined with instances");
        }
        boolean grouped = opening.groups().isPresent();
        boolean listed =
                opening.instances().isPresent() || opening.totalInstances().isPresent();
        refuse("groups", grouped && listed, "cannot be combined with instances or totalInstances");
        refuse("minGroups", !grouped && opening.minGroups().isPresent(), "requires groups");
        refuse("perGroup", !grouped && opening.perGroup().isPresent(), "requires groups");
        BallotRule ballot = ballot(opening);

        Electorate electorate = Arguments.valid(grouped ? "groups" : "instances", () -> electorate(opening));
        Weighting weighting = Weighting.valueOf(opening.weighting().toUpperCase(Locale.ROOT));
        QuorumKind quorum = QuorumKind.valueOf(opening.quorum().toUpperCase(Locale.ROOT));
        DecisionRules rules = Arguments.valid(
                grouped || quorum == QuorumKind.GROUPS ? "quorum" : "weighting",
                () -> new DecisionRules(electorate, quorum, weighting, ballot));
        // Checks one parameter at a time, so that the error names the right one.
        String topic = DecisionFields.requireTopic(names, opening.decision());
        var _ = Arguments.valid("decision", () -> QuorumCalls.prune(topic));
        Operation operation = Arguments.valid("instances", () -> QuorumCalls.open(topic, rules));
        return calls.send(call.caller(), operator, operation, done -> done)
                .thenCompose(sent -> changes.answer(topic, sent, call.caller()));
    }

    private Electorate electorate(Opening opening) {
        if (opening.groups().isPresent()) {
            List<List<String>> groups = opening.groups().get().stream()
                    .map(group -> group.instances().stream()
                            .map(InstanceId::text)
                            .map(names::complete)
                            .toList())
                    .toList();
            return new Electorate.Grouped(
                    groups,
                    opening.minGroups().orElse(groups.size()),
                    opening.perGroup().orElse(1));
        }
        return opening.instances()
                .<Electorate>map(listed -> new Electorate.Listed(listed.stream()
                        .map(InstanceId::text)
                        .map(names::complete)
                        .toList()))
                .orElseGet(() -> new Electorate.Open(opening.totalInstances().orElse(DecisionRules.DEFAULT_TOTAL)));
    }

    private static BallotRule ballot(Opening opening) throws RpcException {
        Optional<BlockTime> commits = opening.commitDeadlineMillis();
        Optional<BlockTime> reveals = opening.revealDeadlineMillis();
        if (opening.ballot().equals("open")) {
            refuse("commitDeadlineMillis", commits.isPresent(), "is only valid for a secret ballot");
            refuse("revealDeadlineMillis", reveals.isPresent(), "is only valid for a secret ballot");
            return new BallotRule.Open(opening.deadlineMillis());
        }
        refuse("deadlineMillis", opening.deadlineMillis().isPresent(), "is only valid for an open ballot");
        refuse("commitDeadlineMillis", commits.isEmpty(), "is required for a secret ballot");
        refuse("revealDeadlineMillis", reveals.isEmpty(), "is required for a secret ballot");
        return Arguments.valid(
                "revealDeadlineMillis", () -> new BallotRule.Secret(commits.orElseThrow(), reveals.orElseThrow()));
    }

    private static void refuse(String parameter, boolean wrong, String problem) throws RpcException {
        if (wrong) {
            throw Arguments.invalid(parameter, problem);
        }
    }

    @RpcFunction(
            value = "system.quorum.commit",
            errors = {ErrorCode.RATE_LIMITED, ErrorCode.NO_INSTANCE_KEY, ErrorCode.STALE},
            signed = true,
            scope = Scope.VOTE)
    @Doc(
            "Submits an instance's commitment in a secret ballot, signed by this node. Compute the commitment yourself, and keep the value and the nonce until"
                    + " the commit deadline has passed.")
    CompletableFuture<RpcAnswer<Changed>> commit(
            @Doc(CommonFields.INSTANCE) @Values(min = 1, max = CommonFields.MAX_INSTANCE) String instanceId,
            @Doc(DecisionFields.DECISION) @Values(min = 1, max = 128) String decision,
            @Doc("BLAKE3 hash of the vote, with its full names, and a nonce: see ledger.md") Hash commitment,
            Arguments call)
            throws RpcException {
        String instance = CommonFields.instance(names, instanceId);
        String topic = DecisionFields.requireTopic(names, decision);
        Operation operation = Arguments.valid("decision", () -> QuorumCalls.commit(instance, topic, commitment));
        return calls.send(call.caller(), instances.prepare(instance, operation), done -> done)
                .thenCompose(sent -> changes.answer(topic, sent, call.caller()));
    }

    @RpcFunction(
            value = "system.quorum.reveal",
            errors = {
                ErrorCode.RATE_LIMITED,
                ErrorCode.NO_INSTANCE_KEY,
                ErrorCode.STALE,
                ErrorCode.NOT_FOUND,
                ErrorCode.TOO_EARLY
            },
            signed = true,
            scope = Scope.VOTE)
    @Doc(
            "Reveals an instance's vote in a secret ballot, signed by this node; refused until a block at or after the commit deadline is final here.")
    CompletableFuture<RpcAnswer<Changed>> reveal(
            @Doc(CommonFields.INSTANCE) @Values(min = 1, max = CommonFields.MAX_INSTANCE) String instanceId,
            @Doc(DecisionFields.DECISION) @Values(min = 1, max = 128) String decision,
            @Doc(DecisionFields.VALUE) @Values(min = 1, max = 4_096) String value,
            @Doc("the nonce of the commitment") @Values(min = Commitment.NONCE_BYTES, max = Commitment.NONCE_BYTES)
                    Bytes nonce,
            Arguments call)
            throws RpcException {
        // Checks one parameter at a time, so that the error names the right one.
        String instance = CommonFields.instance(names, instanceId);
        String topic = DecisionFields.requireTopic(names, decision);
        var _ = Arguments.valid("decision", () -> QuorumCalls.prune(topic));
        Operation operation = Arguments.valid("value", () -> QuorumCalls.reveal(instance, topic, value, nonce));
        gate.check(topic);
        return calls.send(call.caller(), instances.prepare(instance, operation), done -> done)
                .thenCompose(sent -> changes.answer(topic, sent, call.caller()));
    }
}
