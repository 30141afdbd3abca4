package io.quorate.apps.decisions.cli;

import io.quorate.apps.decisions.client.DecisionAnswers.Changed;
import io.quorate.cli.options.When;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.cli.transactions.SigningOptions;
import io.quorate.client.QuorateClient;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate decision open}: ledger.md, Decisions. */
@Command(
        name = "open",
        header = "Open a decision with custom rules.",
        description = "%nWithout this command, the first vote opens a decision by plurality:"
                + " the leading value wins once two instances have voted. Deadlines are in block time: a"
                + " timestamp such as 2030-01-01T12:00:00Z, or a duration from now such as 10m or 30d.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate decision open budget --instances ann,ben,cleo --quorum supermajority --until 1h",
            "  quorate decision open release-7 --group ann,ben --group cleo,dan --group eve --min-groups 2",
            "  quorate decision open chair --secret --total-instances 5 --commits-until 10m --reveals-until 20m"
        })
final class OpenCommand extends ClientCommand<Changed> {
    private static final String EQUAL = "equal";

    @Parameters(paramLabel = "TOPIC", description = "The decision's topic.")
    private String decision = "";

    @Option(
            names = "--total-instances",
            paramLabel = "N",
            description = "Accept votes from the first N of your own member's instances. Default: 3.")
    private Optional<Integer> total = Optional.empty();

    @Option(
            names = "--instances",
            split = ",",
            paramLabel = "ID",
            description = "Accept votes only from these instances.")
    private List<String> instances = List.of();

    @Option(
            names = "--group",
            paramLabel = "ID,ID...",
            description = "Instances of one organisation. May be repeated. A value needs votes from"
                    + " --min-groups groups.")
    private List<String> groups = List.of();

    @Option(
            names = "--min-groups",
            paramLabel = "K",
            description = "Number of groups that must support a value. Default: all.")
    private Optional<Integer> minGroups = Optional.empty();

    @Option(
            names = "--per-group",
            paramLabel = "N",
            description = "Number of votes with which a group supports a value. Default: 1.")
    private Optional<Integer> perGroup = Optional.empty();

    @Option(
            names = "--quorum",
            paramLabel = "majority|supermajority|plurality",
            description =
                    "What one value needs: more than half of the weight (default), two thirds of it, or only the lead once more than half of the instances with weight have voted.")
    private Optional<String> quorum = Optional.empty();

    @Option(
            names = "--weighting",
            paramLabel = "equal|stake|effective",
            description = "How votes are weighted; stake and effective require --instances.")
    private Optional<String> weighting = Optional.empty();

    @Option(names = "--until", paramLabel = "WHEN", description = "When voting ends. Default: never.")
    private Optional<String> until = Optional.empty();

    @Option(names = "--secret", description = "A secret ballot: votes are committed first and revealed later.")
    private boolean secret;

    @Option(names = "--commits-until", paramLabel = "WHEN", description = "When commits end and reveals begin.")
    private Optional<String> commitsUntil = Optional.empty();

    @Option(names = "--reveals-until", paramLabel = "WHEN", description = "When reveals end.")
    private Optional<String> revealsUntil = Optional.empty();

    @Mixin
    private final SigningOptions signing = new SigningOptions();

    OpenCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Changed execute(RpcClient client, Terminal terminal) throws InterruptedException {
        // Option errors are reported before any node is called.

        check();
        var _ = ballot(When.now(BlockTime.EPOCH));
        Optional<SigningClient> local = signing.client(client, terminal);

        BallotRule ballot = ballot(When.now(client.typed("chain.head", QuorateClient::time)));
        CallerNamespace own = local.isPresent() ? local.get().namespace() : CallerNamespace.ofNode(client);
        DecisionOpening opening = OperatorException.check(
                "", () -> new DecisionOpening(own.completeShared(decision), rules(own, ballot)));
        return opening.send(client, local);
    }

    private void check() {
        if (!groups.isEmpty() && (total.isPresent() || !instances.isEmpty() || quorum.isPresent() || secret)) {
            throw OperatorException.usage(
                    "--group cannot be combined with --instances, --total-instances, --quorum or --secret");
        }
        if (secret != (commitsUntil.isPresent() && revealsUntil.isPresent())
                || (!secret && (commitsUntil.isPresent() || revealsUntil.isPresent()))) {
            throw OperatorException.usage("--secret, --commits-until and --reveals-until must be used together");
        }
        if (secret && until.isPresent()) {
            throw OperatorException.usage(
                    "--until is only valid for an open ballot: use --reveals-until with --secret");
        }
        if (total.isPresent() && !instances.isEmpty()) {
            throw OperatorException.usage("--total-instances and --instances are mutually exclusive");
        }
        if (groups.isEmpty() && (minGroups.isPresent() || perGroup.isPresent())) {
            throw OperatorException.usage("--min-groups and --per-group require --group");
        }
        oneOf("--quorum", quorum, "majority", "supermajority", "plurality");
        oneOf("--weighting", weighting, EQUAL, "stake", "effective");
        if (instances.isEmpty() && !weighting.orElse(EQUAL).equals(EQUAL)) {
            throw OperatorException.usage("--weighting " + weighting.orElseThrow() + " requires --instances");
        }
    }

    private static void oneOf(String option, Optional<String> given, String... words) {
        given.filter(word -> !List.of(words).contains(word)).ifPresent(word -> {
            throw OperatorException.usage(option + " " + word + ": expected " + String.join(" or ", words));
        });
    }

    private BallotRule ballot(BlockTime now) {
        return OperatorException.check(
                "",
                () -> secret
                        ? new BallotRule.Secret(
                                When.parse("--commits-until", commitsUntil.orElseThrow(), now),
                                When.parse("--reveals-until", revealsUntil.orElseThrow(), now))
                        : new BallotRule.Open(until.map(when -> When.parse("--until", when, now))));
    }

    private DecisionRules rules(CallerNamespace own, BallotRule ballot) {
        if (!groups.isEmpty()) {
            List<List<String>> electors = groups.stream()
                    .map(group ->
                            Stream.of(group.split(",", -1)).map(own::complete).toList())
                    .toList();
            Electorate grouped = new Electorate.Grouped(electors, minGroups.orElse(groups.size()), perGroup.orElse(1));
            return new DecisionRules(grouped, QuorumKind.GROUPS, Weighting.EQUAL, ballot);
        }
        Electorate electorate = instances.isEmpty()
                ? new Electorate.Open(total.orElse(DecisionRules.DEFAULT_TOTAL))
                : new Electorate.Listed(instances.stream().map(own::complete).toList());
        return new DecisionRules(
                electorate,
                QuorumKind.valueOf(quorum.orElse("majority").toUpperCase(Locale.ROOT)),
                Weighting.valueOf(weighting.orElse(EQUAL).toUpperCase(Locale.ROOT)),
                ballot);
    }

    @Override
    protected void show(Changed answer, Terminal terminal) {
        terminal.show("opened in block " + answer.height());
        DecisionText.print(answer.decision(), terminal);
    }
}
