package io.quorate.cli.audit;

import io.quorate.cli.options.ExpectationOptions;
import io.quorate.cli.options.ModuleOption;
import io.quorate.cli.options.PolicyOption;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.terminal.ApprovalText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.Approval;
import io.quorate.client.Expectation;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.Policy;
import io.quorate.crypto.file.SmallFile;
import io.quorate.node.config.Chains;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate verify}: checks a receipt, or a stopped node's disk, offline. */
@Command(
        name = "verify",
        header = "Verify a receipt offline against the genesis file, or a node's database and journal.",
        description = "%nPrints what is proven, or which check failed. Exit status 0 if it is proven, 1 if not, 2 on a"
                + " usage error. To check an approval, use --policy, --decision and the artifact's --file. The command then"
                + " verifies the approvers' own signatures and prints a row for each vote, and the status is 0 only if the policy is met."
                + " To decode an entry of a module that an upgrade added or changed, pass its jar with --module.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate verify decision.receipt --chain genesis.json",
            "  quorate verify decision.receipt --chain genesis.json --policy policy.json --decision acme/release-7 --file app.tar.gz",
            "  quorate verify --base-path /var/lib/quorate --chain genesis.json"
        })
public final class VerifyCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The receipt file.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--base-path",
            paramLabel = "DIR",
            description =
                    "Instead of a receipt, check all blocks, certificates, the state and the signing journal of a stopped node.")
    private Optional<Path> basePath = Optional.empty();

    @Option(
            names = "--chain",
            required = true,
            paramLabel = "GENESIS|NAME",
            description = "The chain's genesis file, or the name of a development chain.")
    private String chain = "";

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    @Mixin
    private final PolicyOption policyFile = new PolicyOption();

    @Option(names = "--decision", paramLabel = "TOPIC", description = "With --policy: the decision's full topic.")
    private Optional<String> topic = Optional.empty();

    @Mixin
    private final ExpectationOptions expectation = new ExpectationOptions();

    @Option(
            names = "--export",
            paramLabel = "DIR",
            description = "With --policy: write the statements and signatures that count, and an allowed_signers file,"
                    + " to this new directory, for ssh-keygen -Y verify.")
    private Optional<Path> export = Optional.empty();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Mixin
    private final ModuleOption modules = new ModuleOption();

    public VerifyCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (file.isPresent() == basePath.isPresent()) {
            throw OperatorException.usage("verify: specify either a receipt file or --base-path DIR");
        }
        if (policyFile.isGiven() != topic.isPresent()) {
            throw OperatorException.usage("--policy and --decision must be used together");
        }
        if (!policyFile.isGiven() && (expectation.needPolicy() || expectation.hasValue() || export.isPresent())) {
            throw OperatorException.usage("--file, --subject, --expect, --max-age and --export require --policy");
        }
        if (basePath.isPresent() && policyFile.isGiven()) {
            throw OperatorException.usage("--policy requires a receipt file, not --base-path");
        }
        if (basePath.isPresent()) {
            return DiskCheck.run(terminal, basePath.get(), modules.load(Chains.load(chain)), trusted.pin()) ? 0 : 1;
        }
        Genesis genesis = Chains.load(chain);
        ReceiptReport report = new ReceiptReport(genesis, modules.schemas(genesis), terminal, json);
        Optional<Policy> policy = policyFile.read(trusted);
        if (policy.isPresent()) {
            return checkApproval(genesis, policy.get(), report);
        }
        Optional<Pin> pin = trusted.pin();
        Outcome outcome = new OfflineVerifier(genesis).verify(bytes(file.orElseThrow()), pin);
        report.print(outcome);
        return outcome instanceof Outcome.Proven ? 0 : 1;
    }

    private int checkApproval(Genesis genesis, Policy policy, ReceiptReport report) {
        Optional<SignatureExport> files = export.map(directory -> new SignatureExport(directory, policy));
        files.ifPresent(SignatureExport::requireEmpty);
        Expectation expected =
                expectation.read(topic.orElseThrow(), Optional.empty()).get();
        Approval approval = PolicyOption.verifier(policy, genesis).verify(bytes(file.orElseThrow()), expected);
        report.print(approval, new ApprovalText(policy, expected, terminal));
        if (!(approval instanceof Approval.Approved approved)) {
            files.ifPresent(unused ->
                    terminal.err().println("quorate: nothing was exported, because the receipt is not approved"));
            return 1;
        }
        if (files.isPresent()) {
            // With --json, standard output holds only the JSON.
            files.get()
                    .write(approved.decision(), expected.topic(), approved.votes())
                    .forEach((json ? terminal.err() : terminal.out())::println);
        }
        return 0;
    }

    private static byte[] bytes(Path file) {
        try {
            return SmallFile.read(file, Receipt.MAX_BYTES_WITH_PARTS);
        } catch (NoSuchFileException e) {
            throw OperatorException.usage("no such file: " + file);
        } catch (IOException e) {
            throw OperatorException.usage("cannot read " + file + ": " + FileErrors.reason(e));
        }
    }
}
