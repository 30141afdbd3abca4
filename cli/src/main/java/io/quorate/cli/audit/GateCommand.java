package io.quorate.cli.audit;

import io.quorate.api.json.Json;
import io.quorate.api.text.Durations;
import io.quorate.api.text.PrintableText;
import io.quorate.api.text.Quoted;
import io.quorate.cli.options.ExtendedCommand;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.Receipt;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code quorate gate}: waits for the outcome that a {@link GateCondition} names, and reports it in the exit status.
 */
@Command(
        name = "gate",
        header = "Wait for an outcome, and report it in the exit status.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:Passed.",
            GateCommand.REJECTED + ":Not passed.",
            GateCommand.TIMED_OUT + ":Timed out.",
            GateCommand.FAILED + ":The command failed."
        },
        description =
                "%nThe command retries while no node is reachable. If waiting cannot help, it ends at once and says why.%n",
        sortOptions = false,
        footer = {"", "Examples:"})
public final class GateCommand implements Callable<Integer> {
    static final int REJECTED = 1;
    static final int TIMED_OUT = 3;
    static final int FAILED = 4;
    private static final Duration FINAL_POLL_TIMEOUT = Duration.ofSeconds(1);

    private final Terminal terminal;
    private final List<GateCondition> conditions;

    @Parameters(paramLabel = "NAME", description = "The name of the outcome to wait for.")
    private String name = "";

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

    public GateCommand(Terminal terminal, List<GateCondition> conditions) {
        this.terminal = terminal;
        this.conditions = conditions;
    }

    /** The command with the options and help of the applications. */
    public CommandSpec specification() {
        return ExtendedCommand.of(this, conditions);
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
        List<GateCondition> chosen =
                conditions.stream().filter(GateCondition::isChosen).toList();
        if (chosen.size() != 1) {
            throw OperatorException.usage("gate: specify " + (conditions.size() > 1 ? "either " : "")
                    + conditions.stream().map(GateCondition::usage).collect(Collectors.joining(", or ")));
        }
        conditions.forEach(GateCondition::checkOptions);
        return chosen.getFirst().await(this, given, limit);
    }

    /** The name of the outcome, as it was typed. */
    public String name() {
        return name;
    }

    /** Whether the user wants the receipt: see {@link #write}. */
    public boolean needsReceipt() {
        return file.isPresent();
    }

    /**
     * Prints the verdict, and returns the exit status.
     *
     * @param answer the result of {@link #answer}, with the details for {@code --json}
     * @param details prints the details as text
     */
    public int report(ObjectNode answer, Consumer<Terminal> details) {
        if (!node.printed(answer, terminal)) {
            terminal.show(answer.required("verdict").asString());
            details.accept(terminal);
        }
        if (answer.required("timedOut").asBoolean()) {
            return TIMED_OUT;
        }
        return answer.required("approved").asBoolean() ? 0 : REJECTED;
    }

    /** The verdict after the timeout, with the last reason to wait. */
    public String timedOut(String reason) {
        return "TIMED OUT: no outcome of " + Quoted.of(name) + " is known after " + timeout.orElseThrow() + ": "
                + reason;
    }

    /** The members of {@code --json} that every condition has. The wait has not ended if it timed out. */
    public ObjectNode answer(boolean passed, boolean ended, Optional<ReceiptTrust> trust, String verdict) {
        ObjectNode answer = Json.object()
                .put("approved", passed)
                .put("timedOut", !ended)
                .put("proven", ended && trust.isPresent())
                .put("pinned", ended && trust.flatMap(ReceiptTrust::trusted).isPresent());
        conditions.forEach(condition -> condition.describe(answer));
        return answer.put("verdict", verdict);
    }

    /** No node can delay the command beyond its timeout, except for the final poll. */
    public RpcClient client(Optional<Duration> limit) {
        RpcClient client = consistency.forRead(node.client());
        return limit.filter(time -> !time.isZero())
                .map(time -> client.within(time.plus(FINAL_POLL_TIMEOUT)))
                .orElse(client);
    }

    /** Messages go to standard error, because scripts read standard output. */
    public void progress(String message) {
        terminal.err().println("quorate: " + PrintableText.of(message));
    }

    /** Saves the receipt that shows the outcome, if the user wants it. */
    public void write(Receipt receipt) {
        file.ifPresent(path -> {
            FileErrors.explain("cannot write " + path, () -> Draft.replace(path, StoredForms.encode(receipt)));
            progress("wrote " + path + " as of block " + receipt.proven().height());
        });
    }
}
