package io.quorate.apps.approvals.cli;

import io.quorate.api.json.Doc;
import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.client.PolicyJson;
import io.quorate.cli.options.Confirmation;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Lift;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate policy lift}: approvals.md, Revocations. */
@Command(
        name = "lift",
        header = "Lift the revocation of a key, with your member's owner key.",
        description =
                "%nThe key can sign again. If it was reported as stolen, its votes from before that do not revive.%n",
        sortOptions = false,
        footer = {
            "",
            "Example:",
            "  quorate policy lift acme/ann --member acme --owner-key owner.json --policy PIN --chain genesis.json"
        })
final class LiftRevocationCommand extends ClientCommand<LiftRevocationCommand.Lifted> {
    @Parameters(
            paramLabel = "NAME|FINGERPRINT|FILE",
            description =
                    "The key: the one revoked key of a person or requester, the one with this fingerprint, or the one in a file.")
    private String argument = "";

    @Option(
            names = "--member",
            required = true,
            paramLabel = "NAME",
            description = "The member that has revoked the key.")
    private String member = "";

    @Option(names = "--owner-key", required = true, paramLabel = "FILE", description = "That member's owner key.")
    private Path ownerKey = Path.of("");

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description =
                    "File with the passphrase of --owner-key on its first line. Default: QUORATE_PASSPHRASE, or a prompt.")
    private Optional<Path> passphraseFile = Optional.empty();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Mixin
    private final PinnedPolicyOptions pinned = new PinnedPolicyOptions();

    /** The output of the command. */
    public record Lifted(
            @Doc("the policy's name") String policy,
            @Doc("the key's fingerprint") String key) {}

    LiftRevocationCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Lifted execute(RpcClient node, Terminal terminal) throws InterruptedException {
        PolicyClient client = pinned.client(node);
        ProvenPolicy before = client.read(client.history());
        PolicyJson policy = PolicyJson.of(before.state(), client.pin());
        List<KeyChoice.Chosen> revoked = KeyChoice.of(argument, policy, member, terminal).stream()
                .filter(chosen -> policy.keys().stream()
                        .anyMatch(key -> key.revoked()
                                && key.member().equals(member)
                                && key.fingerprint().equals(chosen.key().fingerprint())))
                .toList();
        if (revoked.size() != 1) {
            throw OperatorException.failure(Quoted.of(argument)
                    + (revoked.isEmpty()
                            ? " has no key that " + member + " has revoked"
                            : " has several revoked keys: name one by its fingerprint"));
        }
        VoterKey key = revoked.getFirst().key();
        terminal.messages()
                .show("You let " + revoked.getFirst().describe() + " sign again in the policy " + policy.name()
                        + (before.state().stateOf(member, key).getTheft() != 0
                                ? ", although it was reported as STOLEN."
                                : "."));
        confirmation.require("Sign this?", terminal);
        Call call = Call.newBuilder()
                .setLift(Lift.newBuilder()
                        .setPolicy(policy.name())
                        .setMember(member)
                        .setKey(PolicyKeys.encode(key)))
                .build();
        var _ = client.send(
                call,
                new StatementSigner.QuorateKey("--owner-key", ownerKey, passphraseFile, terminal),
                before,
                client.history(),
                after -> after.state().stateOf(member, key).getRevocation() == 0);
        return new Lifted(policy.name(), key.fingerprint());
    }

    @Override
    protected void show(Lifted answer, Terminal terminal) {
        terminal.show(answer.key() + " can sign again in the policy " + answer.policy());
    }
}
