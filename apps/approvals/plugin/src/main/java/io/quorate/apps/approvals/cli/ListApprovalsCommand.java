package io.quorate.apps.approvals.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.approvals.client.ApprovalAnswers;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.apps.approvals.node.notify.AttemptKey;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.Following;
import io.quorate.cli.rpc.NodeOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate approval list}. */
@Command(
        name = "list",
        header = "List the requests and amendments that wait for your vote, or all of a policy.",
        description =
                "%nThe list is the node's word, and --policy may also be the policy's name. Without a policy, --waiting reads those that the node's operator has pinned.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate approval list --waiting",
            "  quorate approval list --waiting --member acme --follow",
            "  quorate approval list --status approved --prefix release-"
        })
final class ListApprovalsCommand implements Callable<Integer> {
    private static final List<String> STATUSES =
            List.of("waiting", "approved", "rejected", "lapsed", "expired", "cancelled", "in_effect", "superseded");
    private static final String WAITING = "approvals.waiting";

    private final Terminal terminal;

    @Option(
            names = "--waiting",
            description =
                    "Only what waits for the holder of your key. Without a key: for any person of the node's member.")
    private boolean waiting;

    @Option(
            names = "--member",
            paramLabel = "NAME",
            description = "With --waiting: what waits for any person of this member.")
    private Optional<String> member = Optional.empty();

    @Option(
            names = "--follow",
            description =
                    "With --waiting: keep running, also while no node answers, and print each attempt that begins to wait.")
    private boolean follow;

    @Option(names = "--amendments", description = "Without --waiting: list amendments instead of requests.")
    private boolean amendments;

    @Option(
            names = "--status",
            paramLabel = "STATUS",
            description =
                    "Without --waiting: only those that are waiting, approved, rejected, lapsed, expired, cancelled, in_effect or superseded.")
    private Optional<String> status = Optional.empty();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only names that begin with this text.")
    private String prefix = "";

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Without --waiting: list at most N names. Default: ${DEFAULT-VALUE}.")
    private int limit;

    @Option(names = "--json", description = "Print one JSON object on a line for each attempt.")
    private boolean json;

    @Mixin
    private final PolicyOption policy = new PolicyOption();

    @Mixin
    private final StatementKeyOptions key = new StatementKeyOptions();

    @Mixin
    private final NodeOptions node = new NodeOptions();

    ListApprovalsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (waiting ? amendments || status.isPresent() : follow || member.isPresent()) {
            throw OperatorException.usage(
                    waiting
                            ? "--amendments and --status cannot be combined with --waiting, which lists both requests and amendments"
                            : "--follow and --member require --waiting");
        }
        if (waiting) {
            listWaiting(node.client());
        } else {
            listAll(node.client());
        }
        return 0;
    }

    private void listAll(RpcClient client) throws InterruptedException {
        if (limit < 1) {
            throw OperatorException.usage("--limit " + limit + ": must be positive");
        }
        if (status.isPresent() && !STATUSES.contains(status.get().toLowerCase(Locale.ROOT))) {
            throw OperatorException.usage(
                    "--status " + status.get() + ": expected one of " + String.join(", ", STATUSES));
        }
        List<AttemptSummary> found = NodeApprovals.list(
                client,
                policy.reference(),
                amendments,
                prefix,
                attempt -> status.orElse(attempt.status()).equalsIgnoreCase(attempt.status()),
                limit + 1L);
        found.stream().limit(limit).forEach(this::print);
        if (found.size() > limit) {
            terminal.err().println("more names match: raise --limit");
        } else if (found.isEmpty()) {
            terminal.err().println(amendments ? "no amendment matches" : "no request matches");
        }
    }

    private void listWaiting(RpcClient client) throws InterruptedException {
        ObjectNode filters = Json.object();
        if (policy.isGiven()) {
            filters.put("policy", policy.reference().text());
        }
        String whom;
        if (member.isEmpty() && key.isGiven()) {
            String fingerprint = key.signer(terminal).fingerprint();
            filters.put("key", fingerprint);
            whom = "the key " + fingerprint;
        } else {
            String name = member.isPresent()
                    ? member.get()
                    : CallerNamespace.ofNode(client)
                            .member()
                            .orElseThrow(() -> OperatorException.usage(
                                    "this node belongs to no member: pass --member NAME, or your key"));
            filters.put("member", name);
            whom = "member " + name;
        }
        ApprovalAnswers.Waiting first = client.call(WAITING, filters, ApprovalAnswers.Waiting.class);
        if (first.policies().isEmpty()) {
            throw OperatorException.usage(
                    "the node has pinned no policy that exists on this chain: pass --policy PIN, or save it with quorate profile set");
        }
        Set<AttemptKey> seen = new HashSet<>();
        printNew(first, seen);
        if (!first.complete()) {
            terminal.err()
                    .println(
                            "a signer has too many open attempts to examine them all: quorate approval list --status waiting shows the rest");
        } else if (seen.isEmpty()) {
            terminal.messages()
                    .show("nothing waits for " + whom + " under the policy " + String.join(" or ", first.policies()));
        }
        if (follow) {
            Following.run(
                    client,
                    terminal,
                    () -> printNew(client.tryCall(WAITING, filters, ApprovalAnswers.Waiting.class), seen));
        }
    }

    /** Forgets what has stopped waiting, so that it is printed again if it loses a vote. */
    private void printNew(ApprovalAnswers.Waiting answer, Set<AttemptKey> seen) {
        Set<AttemptKey> before = new HashSet<>(seen);
        seen.clear();
        for (AttemptSummary attempt : answer.attempts()) {
            AttemptKey id = AttemptKey.of(attempt);
            if (attempt.name().startsWith(prefix) && seen.add(id) && !before.contains(id)) {
                print(attempt);
            }
        }
    }

    private void print(AttemptSummary attempt) {
        if (json) {
            terminal.print(Json.printable(Json.of(attempt)));
        } else {
            terminal.show(ApprovalText.row(attempt));
        }
    }
}
