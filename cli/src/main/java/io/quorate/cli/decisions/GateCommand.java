package io.quorate.cli.decisions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.text.Durations;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Names;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DecisionText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Pin;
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
        header = "Wait until a decision is closed, and report the outcome in the exit status.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:Decided for the expected value.",
            GateCommand.REJECTED + ":Closed in any other way.",
            GateCommand.TIMED_OUT + ":Timed out.",
            GateCommand.FAILED + ":The command failed."
        },
        description = {
            "%nThe command also waits for a decision that is not open yet, and retries while no node is reachable.%n"
        },
        sortOptions = false,
        footer = {"", "Example:", "  quorate gate acme/release-7 --any-rules --timeout 2h --chain genesis.json"})
public final class GateCommand implements Callable<Integer> {
    static final int REJECTED = 1;
    static final int TIMED_OUT = 3;
    static final int FAILED = 4;
    private static final Duration FINAL_POLL_TIMEOUT = Duration.ofSeconds(1);

    private final Terminal terminal;

    @Parameters(paramLabel = "TOPIC", description = "The decision's full topic.")
    private String topic = "";

    @Option(names = "--expect", paramLabel = "VALUE", description = "The expected result. Default: approve.")
    private String expected = "approve";

    @Option(
            names = "--any-rules",
            description =
                    "Wait until the decision is closed, and accept its result whoever voted and by whatever rules. This is no approval.")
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
                    "Accept only an outcome that is proven against this genesis. Without it, the node is trusted.")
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
        if (!anyRules) {
            throw OperatorException.usage(
                    "gate: specify --any-rules to accept the result whoever voted and by whatever rules");
        }
        // Otherwise the node would choose whose topic is meant.
        if (given.filter(trust -> !trust.genesis().development()).isPresent()
                && Names.member(topic).isEmpty()) {
            throw OperatorException.usage("gate: " + Quoted.of(topic) + " is not a full topic: write MEMBER/NAME");
        }
        DecisionProbe probe = new DecisionProbe(client(limit), topic, file.isPresent(), given);
        DecisionWait.Outcome outcome = new DecisionWait(probe, DecisionWait.Clock.SYSTEM, this::progress).until(limit);
        outcome.receipt().ifPresent(this::write);
        return report(outcome, given);
    }

    /** Prints the outcome, and returns the exit status. */
    private int report(DecisionWait.Outcome outcome, Optional<ReceiptTrust> trust) {
        boolean passed = outcome.decided(expected);
        boolean proven = outcome.closed() && trust.isPresent();
        Optional<Pin> pin = trust.flatMap(ReceiptTrust::trusted);
        String verdict = outcome.closed()
                ? verdict(outcome) + (proven ? " (proven " + TrustedOption.from(pin) + ")" : "")
                : "TIMED OUT: no outcome of " + Quoted.of(topic) + " is known after " + timeout.orElseThrow() + ": "
                        + outcome.reason();
        ObjectNode answer = Json.object()
                .put("approved", passed)
                .put("timedOut", !outcome.closed())
                .put("proven", proven)
                .put("pinned", proven && pin.isPresent())
                .put("anyRules", anyRules)
                .put("verdict", verdict);
        outcome.decision().ifPresent(decision -> answer.set("decision", Json.of(decision)));
        if (!node.printed(answer, terminal)) {
            terminal.show(verdict);
            outcome.decision().ifPresent(decision -> DecisionText.print(decision, terminal));
            if (trust.isEmpty() && outcome.decision().isPresent()) {
                terminal.print("note: this is the node's word; nothing is verified without --chain");
            }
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
