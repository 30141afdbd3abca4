package io.quorate.apps.log.cli;

import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.LogClient;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.LogRange;
import io.quorate.cli.audit.ReceiptKind;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.About;
import io.quorate.modules.log.BatchCalls;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Receipt;
import java.util.Optional;
import java.util.stream.Stream;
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

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "With --log, in place of --from: the entry that was appended with this id.")
    private Optional<String> id = Optional.empty();

    @Option(names = "--writer", paramLabel = "NAME", description = EntryId.MEMBER)
    private Optional<String> member = Optional.empty();

    @Option(
            names = "--disclose",
            description =
                    "With a private --log: add the keys that decrypt these entries, and no others. Whoever has the file can read them.")
    private boolean disclose;

    @Override
    public String option() {
        return "--log";
    }

    @Override
    public boolean isChosen() {
        return disclose || Stream.of(log, from, to, id, member).anyMatch(Optional::isPresent);
    }

    @Override
    public About about() {
        if (log.isEmpty() || from.isPresent() == id.isPresent()) {
            throw OperatorException.usage("a receipt for entries of a log requires --log, and either --from or --id");
        }
        if (id.isPresent() ? to.isPresent() : member.isPresent()) {
            throw OperatorException.usage(id.isPresent() ? "--to requires --from" : "--writer requires --id");
        }
        LogCommand.checkDisclosure(disclose, log.get());
        if (id.isPresent()) {
            var _ = OperatorException.check("--id: ", () -> id.map(BatchCalls::requireId));
            return new AboutLog(log.get(), Optional.empty(), 1); // only the node knows the index
        }
        long first = from.orElseThrow();
        LogCommand.requirePositive("--from", first);
        if (last() < first || last() - first >= AboutLog.MAX_ENTRIES) {
            throw OperatorException.usage("--from and --to must span 1 to " + AboutLog.MAX_ENTRIES + " entries");
        }
        return range(log.orElseThrow());
    }

    @Override
    public About completed(RpcClient node) throws InterruptedException {
        log = Optional.of(LogCommand.fullName(log.orElseThrow(), node, Optional.empty()));
        if (id.isPresent()) {
            from = Optional.of(new EntryId(id.get(), member)
                    .find(node, log.orElseThrow(), typed -> new LogClient(typed, Optional.empty())));
        }
        return range(log.orElseThrow());
    }

    @Override
    public void requireComplete(Receipt.Claim claim) {
        LogRange range = LogRange.of(claim).orElseThrow();
        if (id.isPresent() && range.entries().stream().noneMatch(this::hasTheId)) {
            throw OperatorException.failure(
                    "the node's receipt is of another entry than that of --id: try another node");
        }
        if (disclose) {
            range.entries().stream().filter(LogEntry::isSealed).findFirst().ifPresent(entry -> {
                throw OperatorException.failure(LogReading.unreadable(entry));
            });
        }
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

    private boolean hasTheId(LogEntry entry) {
        return entry.id().equals(id) && member.orElse(entry.member()).equals(entry.member());
    }

    @Override
    public String verifyOptions() {
        return " --log " + log.orElseThrow() + " --from " + from.orElseThrow() + " --to " + last();
    }

    private AboutLog range(String name) {
        return new AboutLog(name, from, (int) (last() - from.orElseThrow() + 1), Optional.empty(), disclose);
    }

    private long last() {
        return to.orElseGet(from::orElseThrow);
    }
}
