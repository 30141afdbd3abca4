package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.api.text.Quoted;
import io.quorate.apps.decisions.client.DecisionAnswers.ListedDecision;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.chain.module.Names;
import io.quorate.cli.options.When;
import io.quorate.cli.rpc.Following;
import io.quorate.cli.rpc.NodeOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.decisions.Decision;
import io.quorate.node.errors.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate decision list}. */
@Command(
        name = "list",
        header = "List decisions.",
        description = "%nThe latest decisions come first. The list is the node's word.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate decision list --status open --follow",
            "  quorate decision list --status decided --prefix acme/"
        })
final class ListDecisionsCommand implements Callable<Integer> {
    private static final Columns TABLE = new Columns("%-30s %-12s %s");
    private static final String METHOD = "system.quorum.list";

    private final Terminal terminal;

    @Option(
            names = "--status",
            paramLabel = "STATUS",
            description = "Only decisions with this status: ${COMPLETION-CANDIDATES}.")
    private Decision.@Nullable Status status;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Only topics that begin with this text, such as MEMBER/.")
    private Optional<String> prefix = Optional.empty();

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "50",
            description = "List at most N decisions. Default: ${DEFAULT-VALUE}.")
    private int limit;

    @Option(
            names = "--follow",
            description = "Keep running, also while no node answers, and print each decision that begins to match.")
    private boolean follow;

    @Option(names = "--json", description = "Print one JSON object on a line for each decision.")
    private boolean json;

    @Mixin
    private final NodeOptions node = new NodeOptions();

    ListDecisionsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (limit < 1) {
            throw OperatorException.usage("--limit " + limit + ": must be positive");
        }
        RpcClient client = node.client();
        DecisionFeed feed = new DecisionFeed(client, filters());
        List<ListedDecision> found =
                client.typed(METHOD, _ -> follow ? feed.begin(limit + 1L) : feed.first(limit + 1L));
        found.stream().limit(limit).forEach(this::print);
        if (found.size() > limit) {
            terminal.err().println("more decisions match: raise --limit");
        } else if (found.isEmpty()) {
            boolean lacksMember =
                    prefix.filter(text -> Names.member(text).isEmpty()).isPresent();
            terminal.err()
                    .println("no decision matches"
                            + (lacksMember ? "; --prefix is compared with the full topic, such as MEMBER/NAME" : ""));
        }
        if (follow) {
            Following.run(client, terminal, () -> feed.poll().forEach(this::print));
        }
        return 0;
    }

    private ObjectNode filters() {
        ObjectNode filters = Json.object();
        if (status != null) {
            filters.put("status", status.name());
        }
        prefix.ifPresent(text -> filters.put("prefix", text));
        return filters;
    }

    private void print(ListedDecision decision) {
        if (json) {
            terminal.print(Json.printable(Json.of(decision)));
            return;
        }
        DecisionJson.Line line = decision.line();
        List<String> details = new ArrayList<>();
        line.result().ifPresent(result -> details.add("result " + Quoted.of(result)));
        details.add(decision.ballotCount() + " of " + line.totalInstances() + " voted");
        if (!line.status().isClosed()) {
            decision.deadlineMillis().ifPresent(end -> details.add("until " + When.seconds(end)));
        }
        TABLE.print(terminal, Quoted.of(line.topic()), line.status(), String.join(", ", details));
    }
}
