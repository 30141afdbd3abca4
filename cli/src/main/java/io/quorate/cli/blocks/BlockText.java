package io.quorate.cli.blocks;

import io.quorate.api.rpc.ChainAnswers.Header;
import io.quorate.api.rpc.HistoryJson.TransactionSummary;
import io.quorate.cli.blocks.BlockReport.Certification;
import io.quorate.cli.blocks.BlockReport.Seat;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.VotingPower;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The lines that {@code quorate block} prints. They contain no control characters, whatever the node sent. */
public final class BlockText {

    private final BlockReport report;
    private final List<Seat> seats;
    private final List<String> lines = new ArrayList<>();

    private BlockText(BlockReport report) {
        this.report = report;
        this.seats = report.certificate().map(Certification::validators).orElse(List.of());
    }

    /**
     * Fetches a final block, verifies its header and certificate from a genesis, and returns its lines.
     *
     * @throws io.quorate.node.errors.OperatorException if a call fails, or the node does not prove the block
     */
    public static List<String> verified(RpcClient client, Height height, Genesis genesis) throws InterruptedException {
        return lines(new BlockReader(client)
                .read(Optional.of(height), Optional.of(new ReceiptTrust(genesis, Optional.empty()))));
    }

    static List<String> lines(BlockReport report) {
        BlockText text = new BlockText(report);
        Header header = report.header();
        text.add("block", header.height() + ", id " + header.id());
        text.add("time", TransactionText.time(header.timeMillis()) + ", epoch " + header.epoch());
        if (header.height().equals(Height.ZERO)) {
            text.add("certificate", "none: the genesis block has no leader, transactions or certificate");
        } else {
            int leader = header.proposer().number();
            text.add("leader", leader < text.seats.size() ? text.name(text.seats.get(leader)) : "#" + leader);
            text.addTransactions();
            report.certificate()
                    .ifPresentOrElse(text::addCertificate, () -> text.add("certificate", "the node has none"));
        }
        text.addVerification();
        return text.lines;
    }

    private void addTransactions() {
        int count = report.header().transactionCount();
        add(
                "transactions",
                count == 0 ? "none" : count + (report.transactions().isEmpty() ? "" : ", which the node reports as:"));
        for (TransactionSummary transaction : report.transactions()) {
            lines.add("  " + TransactionText.row(transaction));
            transaction.slashed().forEach(penalty -> lines.add("    slashed " + TransactionText.penalty(penalty)));
        }
        int more = count - report.transactions().size();
        if (more > 0) {
            Height height = report.header().height();
            lines.add(
                    report.transactions().isEmpty()
                            ? "  this node cannot list them: ask an archive node"
                            : "  and " + more + " more: quorate tx list --from " + height + " --to " + height
                                    + " --limit " + count);
        }
    }

    private void addCertificate(Certification certificate) {
        List<Seat> signers = seats.stream().filter(Seat::signed).toList();
        List<Seat> others = seats.stream().filter(seat -> !seat.signed()).toList();
        String through = certificate.height().equals(report.header().height())
                ? ""
                : " through its descendant, block " + certificate.height() + ",";
        String power = power(seats) == 0 ? "" : " with power " + power(signers) + " of " + power(seats);
        add("certificate", "finalized" + through + " in view " + certificate.view() + power);
        add("signed by", listed(signers) + (others.isEmpty() ? "" : "; not in the certificate: " + listed(others)));
    }

    private void addVerification() {
        if (!report.verified()) {
            add("NOT VERIFIED", report.verification());
            return;
        }
        add(
                "verified",
                (seats.isEmpty() ? "the header, " : "the header and the certificate, ") + report.verification());
        if (!seats.stream().allMatch(Seat::nameVerified)) {
            add("", "* this key is not in the genesis, so its name is only what the node reports");
        }
    }

    private static long power(List<Seat> validators) {
        return validators.stream()
                .flatMap(seat -> seat.power().stream())
                .mapToLong(VotingPower::units)
                .sum();
    }

    private String listed(List<Seat> validators) {
        return validators.stream()
                .map(seat -> name(seat)
                        + seat.power().map(power -> " (" + power + ")").orElse(""))
                .collect(Collectors.joining(", "));
    }

    private String name(Seat seat) {
        return TransactionText.word(seat.name()) + (report.verified() && !seat.nameVerified() ? "*" : "");
    }

    private void add(String label, String text) {
        lines.add(TransactionText.field(label, text));
    }
}
