package io.quorate.cli.decisions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.text.Durations;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Names;
import io.quorate.cli.options.ExpectationOptions;
import io.quorate.cli.options.PolicyOption;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.ApprovalText;
import io.quorate.cli.terminal.DecisionText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.Approval;
import io.quorate.client.Policy;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate gate}: waits for a decision, and reports its outcome in the exit status. */
@Command(
        name = "gate",
        header = "Wait until an artifact is approved, and report the outcome in the exit status.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:The policy is met. With --any-rules: decided for the expected value.",
            GateCommand.REJECTED + ":The policy can no longer be met. With --any-rules: closed in any other way.",
            GateCommand.TIMED_OUT + ":Timed out.",
            GateCommand.FAILED + ":The command failed."
        },
        description = {
            "%nThe command verifies the approvers' own signatures under the keys of --policy, as quorate verify does, and"
                    + " accepts only a receipt that is at most --max-age old, by default 5m.",
            "It also waits for a decision that is not open yet, and retries while no node is reachable.%n"
        },
        sortOptions = false,
        footer = {
            "",
            "Example:",
            "  quorate gate acme/release-7 --policy policy.json --file app.tar.gz --timeout 2h --chain genesis.json"
        })
public final class GateCommand implements Callable<Integer> {
    static final int REJECTED = 1;
    static final int TIMED_OUT = 3;
    static final int FAILED = 4;
    private static final Duration FINAL_POLL_TIMEOUT = Duration.ofSeconds(1);

    private final Terminal terminal;

    @Parameters(paramLabel = "TOPIC", description = "The decision's full topic.")
    private String topic = "";

    @Mixin
    private final PolicyOption policyFile = new PolicyOption();

    @Mixin
    private final ExpectationOptions expectation = new ExpectationOptions();

    @Option(
            names = "--any-rules",
            description =
                    "Instead of --policy: wait until the decision is closed, and accept its result whoever voted and by whatever rules. This is no approval.")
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
        if (policyFile.isGiven() == anyRules) {
            throw OperatorException.usage(
                    "gate: specify either --policy FILE, which says whose approval counts, or --any-rules to accept anybody's");
        }
        if (policyFile.isGiven() && given.isEmpty()) {
            throw OperatorException.usage("--policy requires --chain: without the genesis nothing can be verified");
        }
        // Otherwise the node would choose whose topic is meant.
        if (given.filter(trust -> policyFile.isGiven() || !trust.genesis().development())
                        .isPresent()
                && Names.member(topic).isEmpty()) {
            throw OperatorException.usage("gate: " + Quoted.of(topic) + " is not a full topic: write MEMBER/NAME");
        }
        Optional<Policy> policy = policyFile.read(trusted);
        if (policy.isPresent()) {
            return awaitApproval(policy.get(), given.orElseThrow().genesis(), limit);
        }
        if (expectation.needPolicy()) {
            throw OperatorException.usage("--file, --subject and --max-age require --policy");
        }
        return awaitResult(given, limit);
    }

    private int awaitApproval(Policy policy, Genesis genesis, Optional<Duration> limit) throws InterruptedException {
        ApprovalWatch watch = new ApprovalWatch(
                PolicyOption.verifier(policy, genesis), expectation.read(topic, Optional.of(ReceiptTrust.RECENT)));
        Optional<ReceiptTrust> trust = Optional.of(new ReceiptTrust(genesis, policy.trusted()));
        DecisionWait.Outcome outcome =
                await(new DecisionProbe(client(limit), topic, true, trust, Optional.of(watch::pending)), limit);
        ApprovalText text = new ApprovalText(policy, watch.expected(), terminal);
        Optional<Approval> approval = watch.latest();
        String verdict = "";
        ObjectNode details = Json.object();
        if (approval.isPresent()) {
            details.set("votes", ApprovalText.votes(approval.get()));
            if (approval.get() instanceof Approval.NotMet unmet) {
                details.put("check", unmet.demand().id());
                verdict = "NOT PASSED at check " + unmet.demand().id() + ": " + text.reason(unmet);
            } else if (approval.get() instanceof Approval.Approved approved) {
                verdict = "PASSED: " + text.reason(approved);
            }
        }
        boolean approved = approval.filter(Approval.Approved.class::isInstance).isPresent();
        return report(outcome, trust, approved, verdict, details, () -> approval.ifPresent(text::printDetails));
    }

    private int awaitResult(Optional<ReceiptTrust> trust, Optional<Duration> limit) throws InterruptedException {
        DecisionWait.Outcome outcome = await(new DecisionProbe(client(limit), topic, file.isPresent(), trust), limit);
        return report(outcome, trust, outcome.decided(expectation.value()), verdict(outcome), Json.object(), () -> {
            outcome.decision().ifPresent(decision -> DecisionText.print(decision, terminal));
            if (trust.isEmpty() && outcome.decision().isPresent()) {
                terminal.print("note: this is the node's word; nothing is verified without --chain");
            }
        });
    }

    private DecisionWait.Outcome await(DecisionProbe probe, Optional<Duration> limit) throws InterruptedException {
        DecisionWait.Outcome outcome = new DecisionWait(probe, DecisionWait.Clock.SYSTEM, this::progress).until(limit);
        outcome.receipt().ifPresent(this::write);
        return outcome;
    }

    /**
     * Prints the outcome, and returns the exit status.
     *
     * @param ending the verdict, unless the wait timed out
     * @param details further members of the JSON output
     * @param printDetails prints the lines below the verdict
     */
    private int report(
            DecisionWait.Outcome outcome,
            Optional<ReceiptTrust> trust,
            boolean passed,
            String ending,
            ObjectNode details,
            Runnable printDetails) {
        boolean proven = outcome.closed() && trust.isPresent();
        Optional<Pin> pin = trust.flatMap(ReceiptTrust::trusted);
        String verdict = outcome.closed()
                ? ending + (proven ? " (proven " + TrustedOption.from(pin) + ")" : "")
                : "TIMED OUT: no outcome of " + Quoted.of(topic) + " is known after " + timeout.orElseThrow() + ": "
                        + outcome.reason();
        ObjectNode answer = Json.object()
                .put("approved", passed)
                .put("timedOut", !outcome.closed())
                .put("proven", proven)
                .put("pinned", proven && pin.isPresent())
                .put("anyRules", anyRules)
                .put("verdict", verdict)
                .setAll(details);
        outcome.decision().ifPresent(decision -> answer.set("decision", Json.of(decision)));
        if (!node.printed(answer, terminal)) {
            terminal.show(verdict);
            printDetails.run();
        }
        if (!outcome.closed()) {
            return TIMED_OUT;
        }
        return passed ? 0 : REJECTED;
    }

    /** No node can delay the command beyond its timeout, except for the final poll. */
    private RpcClient client(Optional<Duration> limit) {
        RpcClient client = consistency.forPolling(node.client());
        return limit.filter(time -> !time.isZero())
                .map(time -> client.within(time.plus(FINAL_POLL_TIMEOUT)))
                .orElse(client);
    }

    /** Messages go to standard error, because scripts read standard output. */
    private void progress(String message) {
        terminal.err().println("quorate: " + message.replaceAll("\\p{C}", "?"));
    }

    private void write(Receipt receipt) {
        file.ifPresent(path -> {
            FileErrors.explain("cannot write " + path, () -> Files.write(path, StoredForms.encode(receipt)));
            progress("wrote " + path + " as of block " + receipt.proven().height());
        });
    }

    private String verdict(DecisionWait.Outcome outcome) {
        String name = Quoted.of(topic);
        String expected = expectation.value();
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
