package io.quorate.cli.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.text.Durations;
import io.quorate.api.text.PrintableText;
import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.cli.ApprovalQueryOptions;
import io.quorate.apps.approvals.cli.ApprovalReport;
import io.quorate.apps.approvals.cli.ApprovalWatch;
import io.quorate.apps.approvals.client.ApprovalQuery;
import io.quorate.apps.decisions.cli.DecisionProbe;
import io.quorate.apps.decisions.cli.DecisionText;
import io.quorate.apps.decisions.cli.DecisionWait;
import io.quorate.chain.module.Names;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.Receipt;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate gate}: waits for an approval or a decision, and reports its outcome in the exit status. */
@Command(
        name = "gate",
        header = "Wait until an artifact is approved, and report the outcome in the exit status.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:The request is approved. With --any-rules: decided for the expected value.",
            GateCommand.REJECTED
                    + ":The request is not approved, and no longer waits for votes. With --any-rules: closed in any other way.",
            GateCommand.TIMED_OUT + ":Timed out.",
            GateCommand.FAILED + ":The command failed."
        },
        description = {
            "%nThe command verifies the approvers' own signatures from the pin of --policy, as quorate verify does, and accepts only a receipt that is at most --max-age old, by default 5m.",
            "It says whose votes are missing, also waits for a request that is not open yet, and retries while no node is reachable. If waiting cannot help, it ends at once and says why.%n"
        },
        sortOptions = false,
        footer = {
            "",
            "Example:",
            "  quorate gate release-7 --policy PIN --file app.tar.gz --timeout 2h --chain genesis.json"
        })
public final class GateCommand implements Callable<Integer> {
    static final int REJECTED = 1;
    static final int TIMED_OUT = 3;
    static final int FAILED = 4;
    private static final Duration FINAL_POLL_TIMEOUT = Duration.ofSeconds(1);

    private final Terminal terminal;

    @Parameters(
            paramLabel = "NAME",
            description = "The name of the request. With --any-rules: the full topic of a decision.")
    private String topic = "";

    @Mixin
    private final ApprovalQueryOptions query = new ApprovalQueryOptions();

    @Option(
            names = "--expect",
            paramLabel = "VALUE",
            description = "With --any-rules: the expected result. Default: approve.")
    private Optional<String> value = Optional.empty();

    @Option(
            names = "--any-rules",
            description =
                    "Instead of --policy: wait until a decision is closed, and accept its result whoever voted and by whatever rules. This is no approval.")
    private boolean anyRules;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "How long to wait, such as 30m or 2h. 0s checks once. Default: until the outcome is known.")
    private Optional<String> timeout = Optional.empty();

    @Option(
            names = "--receipt",
            paramLabel = "FILE",
            description = "Write the receipt that shows the outcome to this file, for quorate verify.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--chain",
            paramLabel = "GENESIS|NAME",
            description =
                    "Accept only an outcome that is proven against this genesis. Required with --policy. Without it, the node is trusted.")
    private Optional<String> chain = Optional.empty();

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    @Mixin
    private final ClientOptions node = new ClientOptions();

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    public GateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        try {
            return await();
        } catch (OperatorException e) {
            // A pipeline must not mistake a full disk for a rejection.
            throw e.exitStatus() == REJECTED ? e.withExitStatus(FAILED) : e;
        }
    }

    private int await() throws InterruptedException {
        Optional<Duration> limit = timeout.map(
                text -> OperatorException.check("--timeout: \"" + text + "\" ", () -> Durations.parseWithDays(text)));
        Optional<ReceiptTrust> given = trusted.receipts(chain);
        if (query.hasPolicy() == anyRules) {
            throw OperatorException.usage(
                    "gate: specify either --policy PIN, which says whose approval counts, or --any-rules to accept the result of a decision");
        }
        if (anyRules ? query.hasDemands() : value.isPresent()) {
            throw OperatorException.usage(
                    anyRules
                            ? "--file, --path, --subject, --max-age and --accept-older-versions require --policy"
                            : "--expect requires --any-rules");
        }
        if (anyRules) {
            return awaitDecision(given, limit);
        }
        return awaitApproval(
                given.orElseThrow(() -> OperatorException.usage(
                        "--policy requires --chain: without the genesis nothing can be verified")),
                limit);
    }

    private int awaitApproval(ReceiptTrust trust, Optional<Duration> limit) throws InterruptedException {
        Supplier<ApprovalQuery> queries = query.read(topic, Optional.of(ReceiptTrust.RECENT));
        ApprovalWatch watch = new ApprovalWatch(client(limit), trust, queries);
        Optional<String> unfinished = new Polling(Polling.Clock.SYSTEM, this::progress).until(limit, watch);
        Optional<ApprovalReport> report = watch.latest().map(ApprovalWatch.Seen::report);
        if (unfinished.isEmpty()) {
            write(watch.latest().orElseThrow().receipt());
        }
        String verdict = unfinished
                .map(this::timedOut)
                .orElseGet(
                        () -> report.orElseThrow().verdict() + " (proven " + TrustedOption.from(trust.trusted()) + ")");
        boolean approved = unfinished.isEmpty() && report.orElseThrow().result().isApproved();
        ObjectNode answer = report.map(ApprovalReport::json)
                .orElseGet(Json::object)
                .setAll(answer(approved, unfinished.isEmpty(), Optional.of(trust), verdict));
        if (!node.printed(answer, terminal)) {
            terminal.show(verdict);
            report.ifPresent(found -> found.printDetails(terminal));
        }
        return exitStatus(approved, unfinished.isEmpty());
    }

    private int awaitDecision(Optional<ReceiptTrust> given, Optional<Duration> limit) throws InterruptedException {
        // Otherwise the node would choose whose topic is meant.
        if (given.filter(trust -> !trust.genesis().development()).isPresent()
                && Names.member(topic).isEmpty()) {
            throw OperatorException.usage("gate: " + Quoted.of(topic) + " is not a full topic: write MEMBER/NAME");
        }
        DecisionProbe probe = new DecisionProbe(client(limit), topic, file.isPresent(), given);
        DecisionWait.Outcome outcome = new DecisionWait(probe, Polling.Clock.SYSTEM, this::progress).until(limit);
        outcome.receipt().ifPresent(this::write);
        return report(outcome, given);
    }

    /** Prints the outcome, and returns the exit status. */
    private int report(DecisionWait.Outcome outcome, Optional<ReceiptTrust> trust) {
        boolean passed = outcome.decided(expected());
        String verdict = outcome.closed()
                ? verdict(outcome)
                        + trust.map(given -> " (proven " + TrustedOption.from(given.trusted()) + ")")
                                .orElse("")
                : timedOut(outcome.reason());
        ObjectNode answer = answer(passed, outcome.closed(), trust, verdict);
        outcome.decision().ifPresent(decision -> answer.set("decision", Json.of(decision)));
        if (!node.printed(answer, terminal)) {
            terminal.show(verdict);
            outcome.decision().ifPresent(decision -> DecisionText.print(decision, terminal));
            if (trust.isEmpty() && outcome.decision().isPresent()) {
                terminal.print("note: this is the node's word; nothing is verified without --chain");
            }
        }
        return exitStatus(passed, outcome.closed());
    }

    private String expected() {
        return value.orElse("approve");
    }

    private String timedOut(String reason) {
        return "TIMED OUT: no outcome of " + Quoted.of(topic) + " is known after " + timeout.orElseThrow() + ": "
                + reason;
    }

    private ObjectNode answer(boolean passed, boolean ended, Optional<ReceiptTrust> trust, String verdict) {
        return Json.object()
                .put("approved", passed)
                .put("timedOut", !ended)
                .put("proven", ended && trust.isPresent())
                .put("pinned", ended && trust.flatMap(ReceiptTrust::trusted).isPresent())
                .put("anyRules", anyRules)
                .put("verdict", verdict);
    }

    private static int exitStatus(boolean passed, boolean ended) {
        if (!ended) {
            return TIMED_OUT;
        }
        return passed ? 0 : REJECTED;
    }

    /** No node can delay the command beyond its timeout, except for the final poll. */
    private RpcClient client(Optional<Duration> limit) {
        RpcClient client = consistency.forRead(node.client());
        return limit.filter(time -> !time.isZero())
                .map(time -> client.within(time.plus(FINAL_POLL_TIMEOUT)))
                .orElse(client);
    }

    /** Messages go to standard error, because scripts read standard output. */
    private void progress(String message) {
        terminal.err().println("quorate: " + PrintableText.of(message));
    }

    private void write(Receipt receipt) {
        file.ifPresent(path -> {
            FileErrors.explain("cannot write " + path, () -> Files.write(path, StoredForms.encode(receipt)));
            progress("wrote " + path + " as of block " + receipt.proven().height());
        });
    }

    private String verdict(DecisionWait.Outcome outcome) {
        String name = Quoted.of(topic);
        String expected = expected();
        if (outcome.decided(expected)) {
            return "PASSED: " + name + " is decided: " + Quoted.of(expected)
                    + ", by electors and rules that were not checked";
        }
        return "NOT PASSED: " + name
                + outcome.result()
                        .map(value -> " is decided: " + Quoted.of(value) + ", not " + Quoted.of(expected))
                        .orElseGet(() -> " closed without a result: " + outcome.status());
    }
}
