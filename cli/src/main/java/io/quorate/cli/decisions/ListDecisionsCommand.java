package io.quorate.cli.decisions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.BuiltInAnswers;
import io.quorate.api.rpc.BuiltInAnswers.ListedDecision;
import io.quorate.api.rpc.DecisionJson;
import io.quorate.api.text.Quoted;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.NodeOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DecisionText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.AccessException;
import io.quorate.client.RpcErrorException;
import io.quorate.modules.decisions.Decision;
import io.quorate.node.config.OperatorException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate decision list}. */
@Command(
        name = "list",
        header = "List decisions, such as the requests that wait for your vote.",
        description = "%nThe latest decisions come first; waiting ones are listed by their opener, the oldest first."
                + " The list is the node's word.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate decision list --waiting",
            "  quorate decision list --waiting-for acme --follow",
            "  quorate decision list --signed --status decided --prefix acme/release-"
        })
final class ListDecisionsCommand implements Callable<Integer> {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final String METHOD = "system.quorum.list";

    private final Terminal terminal;
    private final Set<String> reportedOpeners = new HashSet<>();

    @Option(
            names = "--waiting",
            description = "Only open requests that lack a vote of your instance. Without --instance: of any instance of"
                    + " the node's member.")
    private boolean waiting;

    @Option(names = "--instance", paramLabel = "INSTANCE", description = "Your instance, for --waiting.")
    private Optional<String> instance = Optional.empty();

    @Option(
            names = "--waiting-for",
            paramLabel = "MEMBER[/NAME]",
            description = "Only open requests that lack a vote of this instance, or of any instance of this member.")
    private Optional<String> waitingFor = Optional.empty();

    @Option(
            names = "--status",
            paramLabel = "STATUS",
            description = "Only decisions with this status: ${COMPLETION-CANDIDATES}.")
    private Decision.@Nullable Status status;

    @Option(names = "--signed", description = "Only signed decisions, which quorate request opens.")
    private boolean signed;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Only topics that begin with this text, such as MEMBER/.")
    private Optional<String> prefix = Optional.empty();

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "50",
            description =
                    "List at most N decisions; of waiting ones, about N for each member that opened them. Default: ${DEFAULT-VALUE}.")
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
        if (waiting && waitingFor.isPresent()) {
            throw OperatorException.usage("--waiting and --waiting-for are mutually exclusive");
        }
        RpcClient client = node.client();
        DecisionFeed feed = new DecisionFeed(client, filters(client));
        // A limit on the whole list of waiting requests would let one member's flood hide those of the others.
        long most = isForWaiting() ? Integer.MAX_VALUE : limit;
        List<ListedDecision> found =
                client.typed(METHOD, unused -> follow ? feed.begin(most + 1) : feed.first(most + 1));
        found.stream().limit(most).forEach(this::print);
        reportSkipped(feed);
        if (found.size() > most) {
            terminal.err().println("more decisions match: raise --limit");
        } else if (found.isEmpty()) {
            terminal.err().println(isForWaiting() ? "no request is waiting" : "no decision matches");
        }
        if (follow) {
            follow(feed, client);
        }
        return 0;
    }

    private boolean isForWaiting() {
        return waiting || waitingFor.isPresent();
    }

    private void reportSkipped(DecisionFeed feed) {
        feed.skippedOpeners().stream()
                .filter(reportedOpeners::add)
                .forEach(opener ->
                        terminal.messages().show("more requests of member " + opener + " are waiting: raise --limit"));
    }

    private ObjectNode filters(RpcClient client) throws InterruptedException {
        ObjectNode filters = Json.object();
        waitingFor.ifPresent(voter -> filters.put("waitingFor", voter));
        if (waiting) {
            filters.put("waitingFor", caller(client));
        }
        if (isForWaiting()) {
            filters.put("perOpener", limit);
        }
        if (status != null) {
            filters.put("status", status.name());
        }
        if (signed) {
            filters.put("signed", true);
        }
        prefix.ifPresent(text -> filters.put("prefix", text));
        return filters;
    }

    private String caller(RpcClient client) throws InterruptedException {
        if (instance.isPresent()) {
            // An instance that does not exist would never have anything waiting, so a misspelt name must fail.
            BuiltInAnswers.State state = client.call(
                    "system.get_state", Json.object().put("instanceId", instance.get()), BuiltInAnswers.State.class);
            return RpcClient.required(state.instance()).instanceId();
        }
        return CallerNamespace.ofNode(client)
                .member()
                .orElseThrow(
                        () -> OperatorException.usage("this node belongs to no member: pass --instance MEMBER/NAME"));
    }

    /** Returns only once nobody reads the output. */
    private void follow(DecisionFeed feed, RpcClient client) throws InterruptedException {
        String previous = "";
        while (!terminal.out().checkError()) {
            Thread.sleep(POLL_INTERVAL.toMillis());
            String problem = "";
            try {
                feed.poll().forEach(this::print);
                reportSkipped(feed);
            } catch (RpcErrorException e) {
                problem = RpcClient.describe(e);
            } catch (IOException e) {
                if (AccessException.isPermanent(e)) {
                    throw client.unreachable(e);
                }
                problem = String.valueOf(client.unreachable(e).getMessage());
            }
            if (!problem.equals(previous)) {
                terminal.messages().show(problem.isEmpty() ? "following again" : "retrying: " + problem);
            }
            previous = problem;
        }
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
        decision.waitingFor().ifPresent(voter -> details.add("waits for " + voter));
        if (!line.status().isClosed()) {
            decision.deadlineMillis().ifPresent(end -> details.add("until " + DecisionText.seconds(end)));
        }
        terminal.show(String.format(
                Locale.ROOT,
                "%-30s %-12s %s%s",
                Quoted.of(line.topic()),
                line.status(),
                String.join(", ", details),
                decision.title().map(title -> "  " + Quoted.of(title)).orElse("")));
    }
}
