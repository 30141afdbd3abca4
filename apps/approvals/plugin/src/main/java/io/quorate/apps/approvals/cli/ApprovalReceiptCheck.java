package io.quorate.apps.approvals.cli;

import io.quorate.apps.approvals.client.ApprovalQuery;
import io.quorate.apps.approvals.client.ApprovalReceipts;
import io.quorate.apps.approvals.client.ApprovalResult;
import io.quorate.cli.audit.ReceiptCheck;
import io.quorate.cli.audit.ReceiptReport;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.ReceiptSummary;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Receipt;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate verify --request}: whether a receipt shows that an artifact is approved. */
@Command(
        description = "A receipt of approvals requires --policy, --request and the artifact's --file."
                + " The command then verifies the signatures of the approvers and of each amendment since the pin,"
                + " and the status is 0 only if the request is approved.%n",
        exitCodeList = "1:With --request: also if the request is not approved.",
        footer =
                "  quorate verify approval.receipt --chain genesis.json --policy PIN --request release-7 --file app.tar.gz")
final class ApprovalReceiptCheck implements ReceiptCheck {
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
                    "For an audit: check the approval's validity at this time, such as 2027-03-01T12:00:00Z, instead of now. The default of --max-age then counts from it. Withdrawals and thefts always apply.")
    private Optional<String> auditTime = Optional.empty();

    @Option(
            names = "--export",
            paramLabel = "DIR",
            description =
                    "Whatever the verdict, write the request's statements, their signatures and an allowed_signers file to this new directory, for ssh-keygen -Y verify.")
    private Optional<Path> export = Optional.empty();

    @Override
    public void checkOptions(boolean hasReceipt) {
        if (request.isEmpty() && (query.hasDemands() || auditTime.isPresent() || export.isPresent())) {
            throw OperatorException.usage("to check an approval, name its request with --request NAME");
        }
    }

    @Override
    public Optional<String> question() {
        return request.map(given -> "--request");
    }

    @Override
    public OptionalInt judge(Supplier<byte[]> receipt, Optional<TrustedBlock> trusted, ReceiptReport report) {
        if (request.isPresent()) {
            return OptionalInt.of(
                    checkApproval(new ApprovalReceipts(report.genesis(), trusted), request.get(), receipt, report));
        }
        if (query.hasPolicy()) {
            // Success must never be mistaken for an approval.
            throw OperatorException.usage("--policy requires --request NAME");
        }
        return OptionalInt.empty();
    }

    @Override
    public void admit(Outcome.Proven proven, boolean expectsAbsence) {
        if (isOfApprovals(proven.claim())) {
            // The receipt of a rejected request is as genuine as that of an approved one.
            throw OperatorException.usage(
                    "this is a receipt of approvals: say what must be approved with --policy PIN and --request NAME");
        }
    }

    private static boolean isOfApprovals(Receipt.Claim claim) {
        return claim instanceof Receipt.Entries several
                && several.entries().stream().anyMatch(entry -> entry.kind().startsWith("approvals/"));
    }

    private int checkApproval(ApprovalReceipts receipts, String name, Supplier<byte[]> receipt, ReceiptReport report) {
        Optional<SignatureExport> files = export.map(SignatureExport::new);
        files.ifPresent(SignatureExport::requireEmpty);
        ApprovalQuery asked = query.read(name).get();
        if (auditTime.isPresent()) {
            asked = asked.validAt(timestamp(auditTime.get()));
        }
        ApprovalResult result = receipts.verify(receipt.get(), asked);
        ApprovalReport approval = new ApprovalReport(result, asked);
        print(approval, report);
        Terminal terminal = report.terminal();
        if (files.isPresent() && result.shown().isPresent()) {
            // With --json, standard output holds only the JSON.
            files.get()
                    .write(result.shown().get().attempt(), approval.verdict())
                    .forEach((report.json() ? terminal.err() : terminal.out())::println);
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

    /** The verdict comes first. The validators' word comes last, as the verdict does not rest on it alone. */
    private static void print(ApprovalReport approval, ReceiptReport report) {
        Terminal terminal = report.terminal();
        if (report.json()) {
            terminal.print(
                    approval.json().setAll(report.described(approval.outcome())).toPrettyString());
            return;
        }
        terminal.show(approval.verdict());
        approval.printDetails(terminal);
        if (approval.outcome() instanceof Outcome.Proven proven) {
            terminal.print("receipt    " + ReceiptSummary.of(proven, report.schemas()));
            report.printAssumptions(proven);
        }
    }
}
