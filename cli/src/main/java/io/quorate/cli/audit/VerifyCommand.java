package io.quorate.cli.audit;

import io.quorate.apps.approvals.cli.ApprovalQueryOptions;
import io.quorate.apps.approvals.cli.ApprovalReport;
import io.quorate.apps.approvals.cli.SignatureExport;
import io.quorate.apps.approvals.client.ApprovalQuery;
import io.quorate.apps.approvals.client.ApprovalReceipts;
import io.quorate.apps.approvals.client.ApprovalResult;
import io.quorate.cli.options.ModuleOption;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.OfflineVerifier;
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
import java.time.DateTimeException;
import java.time.Instant;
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
                + " usage error. A receipt of approvals requires --policy, --request and the artifact's --file."
                + " The command then verifies the signatures of the approvers and of each amendment since the pin,"
                + " and the status is 0 only if the request is approved."
                + " To decode an entry of a module that an upgrade added or changed, pass its jar with --module.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate verify decision.receipt --chain genesis.json",
            "  quorate verify approval.receipt --chain genesis.json --policy PIN --request release-7 --file app.tar.gz",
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

    @Option(
            names = "--request",
            paramLabel = "NAME",
            description = "With --policy: the name of the request that must be approved.")
    private Optional<String> request = Optional.empty();

    @Mixin
    private final ApprovalQueryOptions query = new ApprovalQueryOptions();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "For an audit: check the approval's validity at this time, such as 2027-03-01T12:00:00Z, instead of now. Withdrawals and thefts always apply.")
    private Optional<String> auditTime = Optional.empty();

    @Option(
            names = "--export",
            paramLabel = "DIR",
            description =
                    "Whatever the verdict, write the request's statements, their signatures and an allowed_signers file to this new directory, for ssh-keygen -Y verify.")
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
        if (request.isEmpty() && (query.hasDemands() || auditTime.isPresent() || export.isPresent())) {
            throw OperatorException.usage("to check an approval, name its request with --request NAME");
        }
        if (basePath.isPresent() && request.isPresent()) {
            throw OperatorException.usage("--request requires a receipt file, not --base-path");
        }
        if (basePath.isPresent()) {
            return DiskCheck.run(terminal, basePath.get(), modules.load(Chains.load(chain)), trusted.pin()) ? 0 : 1;
        }
        Genesis genesis = Chains.load(chain);
        ReceiptReport report = new ReceiptReport(genesis, modules.schemas(genesis), terminal, json);
        Optional<Pin> pin = trusted.pin();
        if (request.isPresent()) {
            return checkApproval(new ApprovalReceipts(genesis, pin), request.get(), report);
        }
        if (query.hasPolicy()) {
            // Success must never be mistaken for an approval.
            throw OperatorException.usage("--policy requires --request NAME");
        }
        Outcome outcome = new OfflineVerifier(genesis).verify(bytes(file.orElseThrow()), pin);
        if (outcome instanceof Outcome.Proven proven && isOfApprovals(proven.claim())) {
            // The receipt of a rejected request is as genuine as that of an approved one.
            throw OperatorException.usage(
                    "this is a receipt of approvals: say what must be approved with --policy PIN and --request NAME");
        }
        report.print(outcome);
        return outcome instanceof Outcome.Proven ? 0 : 1;
    }

    private static boolean isOfApprovals(Receipt.Claim claim) {
        return claim instanceof Receipt.Entries several
                && several.entries().stream().anyMatch(entry -> entry.kind().startsWith("approvals/"));
    }

    private int checkApproval(ApprovalReceipts receipts, String name, ReceiptReport report) {
        Optional<SignatureExport> files = export.map(SignatureExport::new);
        files.ifPresent(SignatureExport::requireEmpty);
        ApprovalQuery asked = query.read(name, Optional.empty()).get();
        if (auditTime.isPresent()) {
            asked = asked.validAt(timestamp(auditTime.get()));
        }
        ApprovalResult result = receipts.verify(bytes(file.orElseThrow()), asked);
        ApprovalReport approval = new ApprovalReport(result, asked);
        report.print(approval);
        if (files.isPresent() && result.shown().isPresent()) {
            // With --json, standard output holds only the JSON.
            files.get()
                    .write(result.shown().get().attempt(), approval.verdict())
                    .forEach((json ? terminal.err() : terminal.out())::println);
        } else if (files.isPresent()) {
            terminal.err()
                    .println(
                            "quorate: nothing was exported, because the receipt shows no authentic request of this name");
        }
        return result.isApproved() ? 0 : 1;
    }

    private static Instant timestamp(String text) {
        try {
            return Instant.ofEpochMilli(Instant.parse(text).toEpochMilli());
        } catch (DateTimeException | ArithmeticException e) {
            throw OperatorException.usage("--at " + text + ": expected a timestamp such as 2027-03-01T12:00:00Z");
        }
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
