package io.quorate.cli.decisions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.receipt.ReceiptJson;
import io.quorate.api.text.Durations;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Names;
import io.quorate.cli.options.PolicyOption;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DecisionText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.Approval;
import io.quorate.client.Expectation;
import io.quorate.client.Policy;
import io.quorate.client.PolicyVerifier;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.Receipt;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate gate}: waits for a decision, and reports its outcome in the exit status. */
@Command(
        name = "gate",
        header = "Wait for a decision, and report its outcome in the exit status.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:Decided for the expected value.",
            GateCommand.REJECTED + ":Decided for another value, closed without a result, or not by the policy.",
            GateCommand.TIMED_OUT + ":Timed out.",
            GateCommand.FAILED + ":The command failed."
        },
        description = {
            "%nAnybody may open a decision with any rules, so say whose approval counts with --policy.",
            "The command also waits for a decision that is not open yet, and retries while no node is" + " reachable.%n"
        },
        sortOptions = false,
        footer = {
            "",
            "Example:",
            "  quorate gate acme/release-7 --expect approve --policy policy.json --timeout 2h --chain genesis.json"
        })
public final class GateCommand implements Callable<Integer> {
    static final int REJECTED = 1;
    static final int TIMED_OUT = 3;
    static final int FAILED = 4;
    private static final Duration FINAL_POLL_TIMEOUT = Duration.ofSeconds(1);

    private final Terminal terminal;

    @Parameters(paramLabel = "TOPIC", description = "The decision's full topic.")
    private String topic = "";

    @Option(
            names = "--expect",
            required = true,
            paramLabel = "VALUE",
            description = "The expected result, such as approve.")
    private String expected = "";

    @Mixin
    private final PolicyOption policyFile = new PolicyOption();

    @Option(
            names = "--any-rules",
            description = "Instead of --policy: accept the outcome whoever voted, and by whatever rules.")
    private boolean anyRules;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "How long to wait, such as 30m or 2h. 0s checks once. Default: until the decision is closed.")
    private Optional<String> timeout = Optional.empty();

    @Option(
            names = "--receipt",
            paramLabel = "FILE",
            description = "Write the receipt of the closed decision to this file, for quorate verify.")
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
                text -> OperatorException.check("--timeout: \"" + text + "\" ", () -> Durations.parse(text)));
        Optional<ReceiptTrust> given = trusted.receipts(chain);
        if (policyFile.isGiven() == anyRules) {
            throw OperatorException.usage(
                    "gate: specify either --policy FILE, which says whose approval counts, or --any-rules to accept anybody's");
        }
        if (policyFile.isGiven() && given.isEmpty()) {
            throw OperatorException.usage("--policy requires --chain: without the genesis nothing can be verified");
        }
        // Otherwise the node would choose whose topic is meant.
        if (given.filter(trust -> !trust.genesis().development()).isPresent()
                && Names.member(topic).isEmpty()) {
            throw OperatorException.usage("gate: " + Quoted.of(topic) + " is not a full topic: write MEMBER/NAME");
        }
        Optional<Policy> policy = policyFile.read(trusted);
        Optional<Pin> pin = policy.map(Policy::trusted).orElseGet(trusted::pin);
        Optional<ReceiptTrust> verifier = given.map(trust -> new ReceiptTrust(trust.genesis(), pin));
        Optional<PolicyVerifier> judge = policy.map(
                demands -> PolicyOption.verifier(demands, verifier.orElseThrow().genesis()));
        DecisionProbe probe = new DecisionProbe(
                client(limit),
                topic,
                file.isPresent(),
                verifier,
                receipt -> judge.flatMap(by -> unmet(by, receipt))
                        .filter(unmet -> !unmet.pending())
                        .isPresent());
        DecisionWait.Outcome outcome = new DecisionWait(probe, DecisionWait.Clock.SYSTEM, this::progress).until(limit);

        outcome.receipt().ifPresent(this::write);
        Optional<Approval.NotMet> unmet = outcome.closed()
                ? judge.flatMap(by -> unmet(by, outcome.receipt().orElseThrow()))
                : Optional.empty();
        boolean approved = outcome.decided(expected) && unmet.isEmpty();
        String verdict = verdict(outcome, unmet)
                + (outcome.closed() && verifier.isPresent() ? " (proven " + TrustedOption.from(pin) + ")" : "");
        ObjectNode answer = Json.object()
                .put("approved", approved)
                .put("timedOut", !outcome.closed())
                .put("proven", outcome.closed() && verifier.isPresent())
                .put("pinned", outcome.closed() && pin.isPresent())
                .put("anyRules", anyRules)
                .put("verdict", verdict);
        unmet.ifPresent(why -> answer.put("check", why.demand().id()));
        outcome.decision().ifPresent(decision -> answer.set("decision", Json.of(decision)));
        if (!node.printed(answer, terminal)) {
            terminal.show(verdict);
            outcome.decision().ifPresent(decision -> DecisionText.print(decision, terminal));
            if (verifier.isEmpty() && outcome.decision().isPresent()) {
                terminal.print("note: this is the node's word; nothing is verified without --chain");
            }
        }
        if (!outcome.closed()) {
            return TIMED_OUT;
        }
        return approved ? 0 : REJECTED;
    }

    private Optional<Approval.NotMet> unmet(PolicyVerifier judge, Receipt verified) {
        Approval approval =
                judge.verify(verified, new Expectation(topic, expected, List.of(), Instant.now(), Optional.empty()));
        if (approval instanceof Approval.Unproven unproven) {
            throw new IllegalStateException("a verified receipt was refused: " + unproven.refusal());
        }
        return approval instanceof Approval.NotMet unmet ? Optional.of(unmet) : Optional.empty();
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
            FileErrors.explain("cannot write " + path, () -> Files.write(path, ReceiptJson.write(receipt)));
            progress("wrote " + path + " as of block " + receipt.proven().height());
        });
    }

    private String verdict(DecisionWait.Outcome outcome, Optional<Approval.NotMet> unmet) {
        String name = Quoted.of(topic);
        if (!outcome.closed()) {
            return "TIMED OUT: no outcome of " + name + " is known after "
                    + timeout.orElseThrow(() -> new IllegalStateException("timed out without a timeout"))
                    + ": " + outcome.reason();
        }
        if (unmet.filter(why -> why.demand() != Approval.Demand.RESULT).isPresent()) {
            return "NOT PASSED: " + name + " does not meet the policy: "
                    + unmet.orElseThrow().reason();
        }
        if (outcome.decided(expected)) {
            return "PASSED: " + name + " is decided: " + Quoted.of(expected)
                    + (anyRules ? ", by electors and rules that were not checked" : ", and meets the policy");
        }
        return "NOT PASSED: " + name
                + outcome.result()
                        .map(value -> " is decided: " + Quoted.of(value) + ", not " + Quoted.of(expected))
                        .orElseGet(() -> " closed without a result: " + outcome.status());
    }
}
