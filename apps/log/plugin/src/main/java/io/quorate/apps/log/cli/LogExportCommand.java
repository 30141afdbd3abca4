package io.quorate.apps.log.cli;

import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.ExportFile;
import io.quorate.apps.log.client.LogRange;
import io.quorate.apps.log.client.PageSize;
import io.quorate.apps.log.client.WholeLog;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.NodeOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate log export}. */
@Command(
        name = "export",
        header = "Write a log with its proofs into one file, to check with quorate verify.",
        description =
                "%nThe file has all entries that the log has when the command begins, or those from --from to --to. Whoever has the genesis file can"
                        + " verify it offline. A terminal shows the progress and the time left.%n",
        sortOptions = false,
        footer = {
            "",
            "Example:",
            "  quorate log export acme/orders --out orders.export",
            "  quorate verify orders.export --chain genesis.json --log acme/orders"
        })
final class LogExportCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(paramLabel = "LOG", description = LogCommand.LOG)
    private String log = "";

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "The new file.")
    private Path out = Path.of("");

    @Option(names = "--from", paramLabel = "INDEX", description = "The first entry. Default: the oldest.")
    private Optional<Long> first = Optional.empty();

    @Option(names = "--to", paramLabel = "INDEX", description = "The last entry. Default: the newest.")
    private Optional<Long> last = Optional.empty();

    @Option(
            names = "--disclose",
            description =
                    "For a private log: add the keys that decrypt these entries, and no others. Whoever has the file can read them.")
    private boolean disclose;

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    @Mixin
    private final NodeOptions node = new NodeOptions();

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    LogExportCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        first.ifPresent(index -> LogCommand.requirePositive("--from", index));
        if (last.isPresent() && last.get() < first.orElse(1L)) {
            throw OperatorException.usage("--to must be at least " + first.orElse(1L));
        }
        LogCommand.checkDisclosure(disclose, log);
        Optional<TrustedBlock> from = trusted.block();
        RpcClient client = consistency.forRead(node.client());
        WholeLog written;
        try (Draft draft = Draft.ofNew(out)) {
            try (DataOutputStream stream =
                            new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(draft.path())));
                    ExportProgress progress = new ExportProgress(terminal, System::nanoTime)) {
                written = export(client, from.map(TrustedBlock::height), stream, progress);
            }
            draft.publish();
        } catch (IOException e) {
            throw OperatorException.failure("cannot write " + out + ": " + FileErrors.reason(e), e);
        }
        terminal.print("wrote " + written.describe() + " to " + out + ": check it with quorate verify " + out
                + " --chain GENESIS --log " + written.name()
                + (written.isWhole() ? "" : " --from " + written.first() + " --to " + written.last())
                + from.map(block -> " --trusted " + block).orElse(""));
        return 0;
    }

    private WholeLog export(RpcClient client, Optional<Height> from, DataOutputStream stream, ExportProgress progress)
            throws IOException, InterruptedException {
        ExportFile.begin(stream);
        client.connection().stayOnChain();
        String name = LogCommand.fullName(log, client, Optional.empty());
        PageSize pages = new PageSize(AboutLog.MAX_ENTRIES, client.connection().timeout());
        // With --to alone, the first receipt has one entry, since the oldest index is not known yet.
        Receipt receipt = client.typedSeries(
                "chain.receipt",
                typed -> pages.read(
                        first.isEmpty() && last.isPresent() ? 1 : leftFrom(first.orElse(1L)),
                        limit -> typed.receipt(new AboutLog(name, first, limit, Optional.empty(), disclose), from)));
        LogRange range = LogRange.of(receipt.claim()).orElseThrow();
        for (long index : Stream.concat(first.stream(), last.stream()).toList()) {
            if (index < range.oldest() || index > range.newest()) {
                throw OperatorException.failure(
                        "nothing was written: " + name + " has no entry " + index + ": see quorate log show " + name);
            }
        }
        WholeLog whole = new WholeLog(range, first, last);
        while (true) {
            try {
                whole.add(LogRange.of(receipt.claim()).orElseThrow());
            } catch (IllegalArgumentException e) {
                throw OperatorException.failure("nothing was written: " + e.getMessage() + "; try another node", e);
            }
            ExportFile.add(stream, StoredForms.encode(receipt));
            if (whole.isComplete()) {
                return whole;
            }
            progress.show(whole.last() - whole.first() + 1, whole.size());
            receipt = client.typedSeries("chain.receipt", typed -> next(typed, whole, pages, from));
        }
    }

    private long leftFrom(long index) {
        return last.map(end -> end - index + 1).orElse(Long.MAX_VALUE);
    }

    private Receipt next(QuorateClient client, WholeLog whole, PageSize pages, Optional<Height> from)
            throws RpcErrorException, IOException, InterruptedException {
        try {
            return pages.read(
                    leftFrom(whole.last() + 1),
                    limit -> client.receipt(
                            new AboutLog(
                                    whole.name(), Optional.of(whole.last() + 1), limit, Optional.empty(), disclose),
                            from));
        } catch (RpcErrorException e) {
            if (e.data("oldest").isEmpty()) {
                throw e;
            }
            throw OperatorException.failure(
                    "nothing was written, because entry " + (whole.last() + 1)
                            + " was deleted before it could be fetched:"
                            + " repeat the command or, if the log expires faster than this link carries it, run it nearer to the node",
                    e);
        }
    }
}
