package io.quorate.apps.log.cli;

import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.LogRange;
import io.quorate.cli.audit.ReceiptKind;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.About;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Receipt;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate receipt --log}. */
@Command(
        description = "A receipt for entries of a log proves that none of them was changed, left out or moved.%n",
        footer = "  quorate receipt --log @shared --from 1 --to 20 --out entries.receipt")
final class LogReceiptKind implements ReceiptKind {
    @Option(names = "--log", paramLabel = "LOG", description = "Consecutive entries of this log.")
    private Optional<String> log = Optional.empty();

    @Option(names = "--from", paramLabel = "INDEX", description = "With --log: the first entry.")
    private Optional<Long> from = Optional.empty();

    @Option(
            names = "--to",
            paramLabel = "INDEX",
            description = "With --log: the last entry. Default: the same as --from.")
    private Optional<Long> to = Optional.empty();

    @Override
    public String option() {
        return "--log";
    }

    @Override
    public boolean isChosen() {
        return log.isPresent() || from.isPresent() || to.isPresent();
    }

    @Override
    public About about() {
        if (log.isEmpty() || from.isEmpty()) {
            throw OperatorException.usage("a receipt for entries of a log requires both --log and --from");
        }
        LogCommand.requirePositive("--from", from.get());
        if (last() < from.get() || last() - from.get() >= AboutLog.MAX_ENTRIES) {
            throw OperatorException.usage("--from and --to must span 1 to " + AboutLog.MAX_ENTRIES + " entries");
        }
        return range(log.orElseThrow());
    }

    @Override
    public About completed(RpcClient node) throws InterruptedException {
        log = Optional.of(LogCommand.fullName(log.orElseThrow(), node, Optional.empty()));
        return range(log.orElseThrow());
    }

    @Override
    public void requireComplete(Receipt.Claim claim) {
        LogRange range = LogRange.of(claim).orElseThrow();
        long reached = from.orElseThrow() - 1 + range.entries().size();
        if (reached < last()) {
            throw OperatorException.failure(
                    range.newest() < last()
                            ? range.log() + " has no entry " + last() + " on this node: its newest index is "
                                    + range.newest()
                            : "these entries do not fit into one receipt: ask for one with --to " + reached
                                    + ", and continue from there");
        }
    }

    @Override
    public String verifyOptions() {
        return " --log " + log.orElseThrow() + " --from " + from.orElseThrow() + " --to " + last();
    }

    private AboutLog range(String name) {
        return new AboutLog(name, from.orElseThrow(), (int) (last() - from.orElseThrow() + 1));
    }

    private long last() {
        return to.orElseGet(from::orElseThrow);
    }
}
