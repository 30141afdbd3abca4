package io.quorate.cli.approvals;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.BuiltInAnswers.Instance;
import io.quorate.api.rpc.BuiltInAnswers.State;
import io.quorate.api.rpc.DecisionJson;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.RequestJson;
import io.quorate.api.text.Quoted;
import io.quorate.cli.decisions.DecisionOpening;
import io.quorate.cli.options.PolicyOption;
import io.quorate.cli.options.SubjectOptions;
import io.quorate.cli.options.When;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DecisionText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.cli.transactions.SigningOptions;
import io.quorate.client.Approver;
import io.quorate.client.Policy;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate request}: approvals.md, Requests. */
@Command(
        name = "request",
        header = "Ask the approvers of a policy to approve files or digests.",
        description = "%nOpens a signed decision. The node's operator key signs; use --key-file to sign with a key that"
                + " may write the topic. WHEN is a timestamp such as 2030-01-01T12:00:00Z, or a duration from now such"
                + " as 12h or 30d.%n%nA topic is used only once. If it already has a request with the same subjects,"
                + " description and electors, which is open or approved, the command shows that one and succeeds,"
                + " so a job can be run again.%n",
        sortOptions = false,
        footer = {
            "",
            "Example:",
            "  quorate request release-1.4.0 --policy policy.json --file app.tar.gz --description \"Release 1.4.0\""
        })
public final class RequestCommand extends ClientCommand<RequestCommand.Requested> {
    private static final Duration DEFAULT_VOTING_PERIOD = Duration.ofDays(7);

    @Parameters(paramLabel = "TOPIC", description = "The request's topic: MEMBER/NAME, or NAME for your own member.")
    private String topic = "";

    @Mixin
    private final PolicyOption policyFile = new PolicyOption();

    @Mixin
    private final SubjectOptions subjects = new SubjectOptions();

    @Option(
            names = "--description",
            paramLabel = "TEXT",
            description = "What is to be approved, and why. Lists show its first line.")
    private String description = "";

    @Option(names = "--link", paramLabel = "URL", description = "Where approvers can read more.")
    private String link = "";

    @Option(
            names = "--until",
            paramLabel = "WHEN",
            description = "When voting ends. Default: 7d, or --valid-until if that is earlier.")
    private Optional<String> until = Optional.empty();

    @Option(
            names = "--valid-until",
            paramLabel = "WHEN",
            description = "When the approval ceases to be valid. Default: never.")
    private Optional<String> validUntil = Optional.empty();

    @Mixin
    private final SigningOptions signing = new SigningOptions();

    /** The output of the command. */
    public record Requested(
            @Doc("false if the same request had been opened before")
            boolean created,

            @Doc("the decision's state") DecisionJson decision) {}

    public RequestCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Requested execute(RpcClient client, Terminal terminal) throws InterruptedException {
        Policy policy = policyFile
                .read()
                .orElseThrow(
                        () -> OperatorException.usage("--policy is required: write one with quorate policy create"));
        if (!subjects.isGiven() && description.isBlank()) {
            throw OperatorException.usage("say what is to be approved with --file, --subject or --description");
        }
        List<RequestSubject> artifacts = subjects.read();
        Optional<SigningClient> local = signing.client(client, terminal);
        ChainId chain =
                local.isPresent() ? local.get().chain() : client.typed("system.get_state", QuorateClient::chain);
        if (!policy.chain().equals(chain)) {
            throw OperatorException.usage(
                    "the policy is for the chain " + policy.chain().hash().toHex() + ", not for "
                            + chain.hash().toHex() + ": check --policy and --rpc");
        }
        CallerNamespace own = local.isPresent() ? local.get().namespace() : CallerNamespace.ofNode(client);
        BlockTime now = When.now(client.typed("chain.head", QuorateClient::time));
        DecisionOpening opening =
                OperatorException.check("", () -> opening(own.complete(topic), policy, artifacts, now));

        Optional<DecisionJson> earlier = find(client, opening.decision());
        if (earlier.isPresent()) {
            requireReusable(earlier.get(), opening, now);
            return new Requested(false, earlier.get());
        }
        for (String elector : opening.rules().electorate().instances()) {
            compareKeys(
                    policy.approver(elector).orElseThrow(), RegisteredInstances.named(client, elector), now, terminal);
        }
        return new Requested(true, opening.send(client, local).decision());
    }

    private DecisionOpening opening(String fullTopic, Policy policy, List<RequestSubject> artifacts, BlockTime now) {
        Optional<BlockTime> validity = validUntil.map(text -> future("--valid-until", text, now));
        BlockTime usual = wholeSeconds(now.plus(DEFAULT_VOTING_PERIOD));
        BlockTime deadline = until.isPresent()
                ? future("--until", until.get(), now)
                : validity.filter(usual::isAfter).orElse(usual);
        if (validity.filter(deadline::isAfter).isPresent()) {
            throw OperatorException.usage("--until must not be later than --valid-until");
        }
        return new DecisionOpening(
                fullTopic,
                policy.rules(Instant.ofEpochMilli(now.millis()), Optional.of(deadline)),
                Optional.of(new Request(description, link, artifacts, validity)));
    }

    private static BlockTime future(String option, String text, BlockTime now) {
        BlockTime time = wholeSeconds(When.parse(option, text, now));
        if (!time.isAfter(now)) {
            throw OperatorException.usage(option + " " + text + ": must be in the future");
        }
        return time;
    }

    private static BlockTime wholeSeconds(BlockTime time) {
        return new BlockTime(time.millis() / 1000 * 1000);
    }

    private static Optional<DecisionJson> find(RpcClient client, String topic) throws InterruptedException {
        return client.typed("system.get_state", node -> {
            try {
                return node.call("system.get_state", Json.object().put("decision", topic), State.class)
                        .decision();
            } catch (RpcErrorException e) {
                if (e.code() == ErrorCode.NOT_FOUND.number()) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    /** Link and deadline are not compared, because they differ each time that a job runs, and nothing rests on them. */
    private static void requireReusable(DecisionJson earlier, DecisionOpening opening, BlockTime now) {
        RequestJson wanted = RequestJson.of(opening.request().orElseThrow());
        RequestJson found = earlier.signed()
                .orElseThrow(() -> taken(opening, "a decision without a request"))
                .request();
        if (!Set.copyOf(found.subjects().orElse(List.of()))
                .equals(Set.copyOf(wanted.subjects().orElse(List.of())))) {
            throw taken(opening, "a request with other subjects");
        }
        if (!found.description().equals(wanted.description())) {
            throw taken(opening, "a request with another description");
        }
        Set<String> electors = earlier.page().electors().orElse(List.of()).stream()
                .map(DecisionJson.ElectorJson::instanceId)
                .collect(Collectors.toSet());
        if (!electors.equals(Set.copyOf(opening.rules().electorate().instances()))) {
            throw taken(opening, "a request with other electors");
        }
        DecisionJson.RulesJson rules = earlier.opened().rules();
        if (!(opening.rules().electorate() instanceof Electorate.Grouped asked)
                || rules.required() != asked.required()
                || !rules.perGroup().equals(Optional.of(asked.perGroup()))) {
            throw taken(opening, "a request with other thresholds");
        }
        Optional<BlockTime> latestEnd = wanted.validUntilMillis();
        if (latestEnd.isPresent()
                && found.validUntilMillis()
                        .filter(end -> !end.isAfter(latestEnd.get()))
                        .isEmpty()) {
            throw taken(opening, "a request that is valid for longer");
        }
        Decision.Status status = earlier.opened().status();
        if (status.isClosed() && status != Decision.Status.DECIDED) {
            throw taken(opening, "this request, which ended as " + status);
        }
        if (earlier.ended().result().equals(Optional.of(Request.REJECT))) {
            throw taken(opening, "this request, which was rejected");
        }
        if (found.validUntilMillis().filter(end -> !end.isAfter(now)).isPresent()) {
            throw taken(opening, "this request, which is no longer valid");
        }
    }

    private static OperatorException taken(DecisionOpening opening, String what) {
        return OperatorException.failure(Quoted.of(opening.decision()) + " already has " + what
                + ": a topic is used only once, so choose another");
    }

    private static void compareKeys(Approver approver, Instance registered, BlockTime now, Terminal terminal) {
        VoterKey key = RegisteredInstances.key(registered);
        Instant time = Instant.ofEpochMilli(now.millis());
        if (registered.revoked()) {
            terminal.messages()
                    .show("warning: " + approver.name() + " is revoked, and cannot vote until it has a new key");
        } else if (approver.keys().stream().noneMatch(own -> own.key().equals(key) && !own.hasEndedAt(time))) {
            terminal.messages()
                    .show("warning: the policy will not count the vote of " + approver.name()
                            + ", because it does not accept its key on the chain, " + key.fingerprint());
        }
    }

    @Override
    protected void show(Requested answer, Terminal terminal) {
        Height height = answer.decision().opened().openedHeight();
        terminal.show(
                answer.created()
                        ? "requested in block " + height
                        : "already requested in block " + height + "; nothing was changed");
        DecisionText.print(answer.decision(), terminal);
    }
}
