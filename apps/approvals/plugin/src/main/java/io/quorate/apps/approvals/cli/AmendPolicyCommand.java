package io.quorate.apps.approvals.cli;

import io.quorate.api.json.Doc;
import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.client.AttemptJson;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.apps.approvals.client.PolicyJson;
import io.quorate.cli.options.Confirmation;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.PolicyForecast;
import io.quorate.modules.approvals.PolicyState;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate policy amend}: approvals.md, Amendments. */
@Command(
        name = "amend",
        header = "Open an amendment that adds or removes people or keys, or changes the thresholds.",
        description =
                "%nAny person or requester of the policy may open one. It takes effect once enough groups of both the current and the next version have approved it with quorate approve --amendment. Requests that are waiting then lapse, and must be requested again.%n%n"
                        + DraftOptions.KEYS + "%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate policy amend --remove acme/ann --add-person acme/dan=dan.pub --name ann-leaves",
            "  quorate policy amend --remove-key SHA256:... --add-key bank/ben=new.pub",
            "  quorate policy amend policy.toml"
        })
final class AmendPolicyCommand extends ClientCommand<AmendPolicyCommand.Amended> {
    private static final int PIN_DIGITS_IN_NAME = 8;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "A policy file with the whole next version. Default: the current version, with the changes that the options name.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--add-person",
            paramLabel = "MEMBER/NAME=KEYS",
            description = "Add somebody who votes. May be repeated, as may the next four options.")
    private List<String> people = List.of();

    @Option(
            names = "--add-requester",
            paramLabel = "MEMBER/NAME=KEYS",
            description = "Add a person or pipeline that may ask for approvals.")
    private List<String> requesters = List.of();

    @Option(
            names = "--add-key",
            paramLabel = "MEMBER/NAME=KEYS",
            description = "Give further keys to a person or requester.")
    private List<String> keys = List.of();

    @Option(names = "--remove", paramLabel = "MEMBER/NAME", description = "Remove a person or requester.")
    private List<String> removed = List.of();

    @Option(names = "--remove-key", paramLabel = "FINGERPRINT|KEYS", description = "Remove a key.")
    private List<String> removedKeys = List.of();

    @Mixin
    private final DraftOptions options = new DraftOptions();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The amendment's name. Default: the number of the next version and the start of its pin.")
    private Optional<String> name = Optional.empty();

    @Mixin
    private final OpeningOptions opening = new OpeningOptions();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Mixin
    private final PinnedPolicyOptions pinned = new PinnedPolicyOptions();

    /** The output of the command. */
    public record Amended(
            @Doc("the proposed version") AttemptJson.NextVersionJson next,
            @Doc("the amendment; absent after --dry-run") Optional<OpeningOptions.Opened> opened) {}

    AmendPolicyCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Amended execute(RpcClient node, Terminal terminal) throws InterruptedException {
        PolicyClient client = pinned.client(node);
        PolicyState policy = client.read(client.history()).state();
        PolicyVersion current = policy.current();
        PolicyVersion next = draft(current, terminal).build(client.chain(), policy.name(), Optional.of(current));
        AttemptJson.NextVersionJson described = AttemptJson.NextVersionJson.of(current, next);
        if (described.changes().isEmpty()) {
            throw OperatorException.usage("the next version would be the same as version "
                    + current.message().getNumber() + ": name a change, such as --add-person or --remove");
        }
        requireNoRevivedKey(PolicyJson.of(policy, client.pin()), current, next);
        Preflight.checkVersion(next, node);
        String chosen = name.orElse(
                "version-" + described.number() + "-" + next.pin().toHex().substring(0, PIN_DIGITS_IN_NAME));
        ProvenPolicy before = client.read(client.attempts(chosen, true));
        // Who opens an amendment does not affect its approval, so a dry run needs no key.
        String anybody = current.requesters().getFirst().name();
        Opening unsigned =
                opening.complete(Opening.newBuilder().setNextVersion(next.message()), chosen, anybody, before);
        Preflight.checkAmendment(unsigned, before);
        options.checkLockRisk(PolicyForecast.of(policy).afterInstalling(next));
        if (options.isDryRun()) {
            return new Amended(described, Optional.empty());
        }
        StatementSigner signer = opening.signer(terminal);
        Opening complete = unsigned.toBuilder()
                .setSigner(OpeningOptions.opener(before.state(), signer.fingerprint(), true))
                .build();
        new ApprovalText(terminal.messages()).print(described);
        client.warnOfLapses(terminal);
        confirmation.require("Open this amendment?", terminal);
        return new Amended(described, Optional.of(OpeningOptions.send(complete, signer, client, before)));
    }

    /** A policy file that is out of date would list such a key again. */
    private static void requireNoRevivedKey(PolicyJson policy, PolicyVersion current, PolicyVersion next) {
        for (PolicyJson.KeyJson key : policy.keys()) {
            Predicate<KeyHolder> holds = holder ->
                    holder.keys().stream().anyMatch(own -> own.fingerprint().equals(key.fingerprint()));
            if (key.revoked()
                    && current.holders().noneMatch(holds)
                    && next.holders().anyMatch(holds)) {
                throw OperatorException.usage("the next version would bring back the key " + key.fingerprint() + " of "
                        + key.name() + ", which was " + (key.stolen() ? "reported as stolen" : "revoked")
                        + ": leave it out, or lift its revocation first");
            }
        }
    }

    /** Removals come first, so that one command can replace all keys of a name. */
    private PolicyDraft draft(PolicyVersion current, Terminal terminal) {
        PolicyDraft draft = file.map(path -> PolicyFile.read(path, DraftOptions.warnings(terminal)))
                .orElseGet(() -> PolicyDraft.of(current));
        String policy = current.message().getPolicy();
        if (!draft.name().orElse(policy).equals(policy)) {
            throw OperatorException.usage("the file is that of the policy "
                    + Quoted.of(draft.name().orElseThrow()) + ", but the pin is one of " + policy + ": check --policy");
        }
        for (String key : removedKeys) {
            KeyChoice.fingerprints(key, terminal).forEach(draft::removeKey);
        }
        removed.forEach(draft::remove);
        DraftOptions.forEachHolder("--add-person", people, terminal, draft::addPerson);
        DraftOptions.forEachHolder("--add-requester", requesters, terminal, draft::addRequester);
        DraftOptions.forEachHolder("--add-key", keys, terminal, draft::addKeys);
        options.applyTo(draft);
        return draft;
    }

    @Override
    protected void show(Amended answer, Terminal terminal) {
        if (answer.opened().isEmpty()) {
            new ApprovalText(terminal).print(answer.next());
            return;
        }
        AttemptSummary summary = answer.opened().get().attempt().summary();
        terminal.show(ApprovalText.verdict(summary));
        if (summary.status().equals(Status.WAITING.name())) {
            terminal.show("Opening it is no vote. Each person who agrees runs: quorate approve --amendment "
                    + Quoted.whole(summary.name()));
        }
    }
}
