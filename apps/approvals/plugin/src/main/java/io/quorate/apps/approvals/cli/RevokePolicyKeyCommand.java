package io.quorate.apps.approvals.cli;

import io.quorate.api.json.Doc;
import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.apps.approvals.client.PolicyJson;
import io.quorate.cli.options.Confirmation;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.approvals.ApprovalFailures;
import io.quorate.modules.approvals.PolicyForecast;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Revoke;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.node.errors.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate policy revoke}: approvals.md, Revocations. */
@Command(
        name = "revoke",
        header = "Revoke keys of your member's people or requesters at once.",
        description = "%nThe node's operator key signs, and needs no storage budget for it. The revocation affects"
                + " only this policy, and lowers no threshold. The command warns if too few people"
                + " would remain to approve an amendment. Here --policy may also be the policy's name.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate policy revoke acme/ann --policy acme/releases",
            "  quorate policy revoke SHA256:... --stolen --policy acme/releases"
        })
final class RevokePolicyKeyCommand extends ClientCommand<RevokePolicyKeyCommand.Revoked> {

    @Parameters(
            arity = "1..*",
            paramLabel = "NAME|FINGERPRINT|FILE",
            description =
                    "The keys: all those of a person or requester, the one with this fingerprint, or those in a file.")
    private List<String> arguments = List.of();

    @Option(
            names = "--stolen",
            description =
                    "The keys were stolen: their earlier votes stop counting for good, and the waiting attempts that they opened lapse. They may be revoked already.")
    private boolean stolen;

    @Mixin
    final ExpectedChain chain = new ExpectedChain();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Mixin
    private final PolicyOption policy = new PolicyOption();

    /** The output of the command. */
    public record Revoked(
            @Doc("the policy's name") String policy,
            @Doc("the fingerprints of the keys") List<String> keys,

            @Doc("after a theft: the waiting or lapsed requests that have lost an approval")
            List<AttemptSummary> affected,

            @Doc("whether too few people remain to approve a new amendment; absent if that could not be checked")
            Optional<Boolean> locked) {}

    RevokePolicyKeyCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Revoked execute(RpcClient node, Terminal terminal) throws InterruptedException {
        PolicyJson found = NodeApprovals.policy(node, policy.reference());
        String member = CallerNamespace.ofNode(node)
                .member()
                .orElseThrow(() -> OperatorException.failure(
                        "this node has no member's operator key: pass a node of your member with --rpc"));
        List<KeyChoice.Chosen> keys = new ArrayList<>();
        for (String argument : arguments) {
            List<KeyChoice.Chosen> chosen = KeyChoice.of(argument, found, member, terminal);
            if (stolen && chosen.size() > 1) {
                throw OperatorException.usage(Quoted.of(argument)
                        + " has several keys, and a theft cannot be undone: name each stolen one by its fingerprint ("
                        + chosen.stream().map(key -> key.key().fingerprint()).collect(Collectors.joining(", ")) + ")");
            }
            keys.addAll(chosen);
        }
        keys.forEach(key -> terminal.messages()
                .show("You revoke " + key.describe() + " in the policy " + found.name()
                        + (stolen ? " as stolen." : ".")));
        Optional<Boolean> locked = warnOfLock(node, found, member, keys, terminal);
        confirmation.require(
                stolen
                        ? "The votes of a stolen key never count again. Continue?"
                        : "Only the member's owner key can lift a revocation. Continue?",
                terminal);
        for (KeyChoice.Chosen key : keys) {
            revoke(
                    node,
                    Call.newBuilder()
                            .setRevoke(Revoke.newBuilder()
                                    .setPolicy(found.name())
                                    .setKey(PolicyKeys.encode(key.key()))
                                    .setStolen(stolen))
                            .build());
        }
        List<String> fingerprints =
                keys.stream().map(key -> key.key().fingerprint()).toList();
        return new Revoked(
                found.name(), fingerprints, stolen ? affected(node, fingerprints, terminal) : List.of(), locked);
    }

    /** Returns whether the policy will be locked. A revocation may be urgent, so a failure here must not prevent it. */
    private static Optional<Boolean> warnOfLock(
            RpcClient node, PolicyJson policy, String member, List<KeyChoice.Chosen> keys, Terminal terminal)
            throws InterruptedException {
        Consumer<String> warn = DraftOptions.warnings(terminal);
        PolicyForecast before;
        try {
            before = NodeApprovals.forecast(node.within(node.connection().timeout()), policy);
        } catch (OperatorException e) {
            warn.accept("could not check whether this locks the policy (" + e.getMessage()
                    + "): see in quorate policy show whether enough people remain to approve an amendment");
            return Optional.empty();
        }
        boolean locked = before.afterRevoking(
                        member, keys.stream().map(KeyChoice.Chosen::key).toList())
                .isLocked();
        if (locked && !before.isLocked()) {
            warn.accept("this LOCKS the policy, because too few people will remain to approve an amendment. If the"
                    + " revocation can wait, first replace the key or the person with quorate policy amend");
        }
        return Optional.of(locked);
    }

    /** It runs after the revocations, so that it can neither delay nor fail them. */
    private List<AttemptSummary> affected(RpcClient node, List<String> fingerprints, Terminal terminal)
            throws InterruptedException {
        List<AttemptSummary> affected = new ArrayList<>();
        List<String> unapproved = List.of(Status.WAITING.name(), Status.LAPSED.name());
        try {
            for (AttemptSummary request : NodeApprovals.list(
                    node,
                    policy.reference(),
                    false,
                    "",
                    attempt -> unapproved.contains(attempt.status()),
                    Long.MAX_VALUE)) {
                if (NodeApprovals.get(node, policy.reference(), request.name(), false, Optional.of(request.attempt()))
                        .attempt()
                        .votes()
                        .stream()
                        .anyMatch(vote -> fingerprints.contains(vote.key())
                                && vote.choice().equals(Choice.APPROVE.name()))) {
                    affected.add(request);
                }
            }
        } catch (OperatorException e) {
            terminal.messages()
                    .show("warning: the keys are revoked, but the affected requests could not all be listed: "
                            + e.getMessage());
        }
        return affected;
    }

    /** A key that is revoked already must not keep the others from being revoked. */
    private static void revoke(RpcClient node, Call call) throws InterruptedException {
        var _ = NodeApprovals.sendUnless(node, call, ApprovalFailures.ALREADY_REVOKED.code());
    }

    @Override
    protected void show(Revoked answer, Terminal terminal) {
        answer.keys()
                .forEach(key -> terminal.show(key + " is revoked in the policy " + answer.policy()
                        + (stolen ? " as stolen, so its votes no longer count" : "; its earlier votes stand")));
        answer.affected().forEach(request -> terminal.show(ApprovalText.verdict(request)));
        if (answer.locked().orElse(false)) {
            terminal.messages().print("The policy is locked. To change it again, " + PolicyLocks.REMEDY + ".");
            return;
        }
        terminal.messages()
                .print((answer.affected().isEmpty()
                                ? ""
                                : "First have the waiting ones approved, because an amendment makes them lapse. ")
                        + "To remove or replace the key, open an amendment with quorate policy amend.");
    }
}
