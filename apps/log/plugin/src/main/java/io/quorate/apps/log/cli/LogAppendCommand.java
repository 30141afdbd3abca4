package io.quorate.apps.log.cli;

import io.quorate.api.text.Quoted;
import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.BatchAppender;
import io.quorate.apps.log.client.EntryHeader;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.apps.log.client.LogClient;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DataStreams;
import io.quorate.cli.terminal.LastWords;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.cli.transactions.SigningOptions;
import io.quorate.client.QuorateClient;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.ProducerNames;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate log append}. */
@Command(
        name = "append",
        header = "Append an entry; signed by the node, or locally with --key-file.",
        sortOptions = false,
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:The entry is in the log, by this call or an earlier one with the same --id.",
            "1:The command failed. If the entry may be appended nevertheless, the error says how to repeat it.",
            LogAppendCommand.NOT_APPENDED + ":Nothing was appended, because of --id or --if-index."
        },
        footer = {
            "",
            "Examples:",
            "  quorate log append orders 'order 17 shipped' --id shipped-17",
            "  quorate log append shipments loaded --entry-key S-17 --header type=status",
            "  quorate log append @shared 'acme leads' --if-index 8",
            "  quorate log append images - < image.png",
            "  quorate log append events --lines --data-file events.jsonl --id import-7",
            "  tail -n +1 -f events.jsonl | quorate log append events --lines --id events"
        })
final class LogAppendCommand implements Callable<Integer> {
    static final int NOT_APPENDED = 3;

    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "LOG", description = LogCommand.LOG)
    private String log = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DATA",
            description = "The data as text, or - for all bytes of standard input. At most 60 KiB.")
    private Optional<String> text = Optional.empty();

    @Option(names = "--data-file", paramLabel = "FILE", description = "Append all bytes of this file.")
    private Optional<String> file = Optional.empty();

    @Option(
            names = "--lines",
            description =
                    "Append one entry for each line of --data-file, or else of standard input, in their order. It leaves out"
                            + " line ends, byte order marks and blank lines. The input is UTF-8. The lines of a pipe are appended as they"
                            + " arrive, and a file of up to 64 MiB is checked first. The Nth entry gets the id ID-N.")
    private boolean lines;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description =
                    "Append nothing if your member has an entry with this id in the log, so that the command is safe to repeat. Default: a random one.")
    private Optional<String> id = Optional.empty();

    @Option(
            names = "--entry-key",
            paramLabel = "KEY",
            description = "A key by which readers can select the entry, or with --lines all entries.")
    private Optional<String> key = Optional.empty();

    @Option(
            names = "--header",
            paramLabel = "NAME=VALUE",
            description = "A header of the entry. Repeat it for several.")
    private List<String> headers = List.of();

    @Option(names = "--if-index", paramLabel = "INDEX", description = "Append only if the entry gets this index.")
    private Optional<Long> ifIndex = Optional.empty();

    @Option(
            names = "--if-revision",
            paramLabel = "N",
            description = "Fail unless the log's terms still have this revision of quorate log show.")
    private Optional<Long> ifRevision = Optional.empty();

    @Option(
            names = "--if-exists",
            description = "Fail instead of creating the log, so that a misspelt name is noticed.")
    private boolean ifExists;

    @Mixin
    private final ClientOptions node = new ClientOptions();

    @Mixin
    private final SigningOptions signing = new SigningOptions();

    /** The given id, or a random one. */
    private String usedId = "";

    LogAppendCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        ifRevision.ifPresent(revision -> LogCommand.requirePositive("--if-revision", revision));
        usedId = OperatorException.check("--id: ", () -> id.map(BatchCalls::requireId))
                .orElseGet(() -> UUID.randomUUID().toString());
        if (lines) {
            return appendLines();
        }
        if (text.isPresent() == file.isPresent()) {
            throw OperatorException.usage("log append: specify either DATA (- for standard input) or --data-file FILE");
        }
        ifIndex.ifPresent(index -> LogCommand.requirePositive("--if-index", index));
        DataStreams streams = new DataStreams(terminal);
        Bytes data = text.isPresent()
                ? streams.argument(text.get(), LogCalls.MAX_DATA_BYTES)
                : streams.file(file.orElseThrow(), LogCalls.MAX_DATA_BYTES);
        NewEntry entry =
                OperatorException.check("", () -> new NewEntry(usedId, data, LogCommand.entryKey(key), headers()));
        RpcClient client = node.client();
        Optional<SigningClient> local = signing.client(client, terminal);
        Appended result;
        try {
            result = adviceIfInterrupted().during(() -> append(client, local, entry));
        } catch (OperatorException e) {
            throw e.isInDoubt() ? OperatorException.failure(e.getMessage() + ": " + howToRepeat(), e) : e;
        }
        boolean isInLog = result.index().isPresent();
        if (!node.printed(result, terminal)) {
            (isInLog ? terminal : terminal.messages()).show(describe(result));
        }
        noteCreation(client, result);
        return isInLog ? 0 : NOT_APPENDED;
    }

    /** A mistake in the name begins an own log, which nobody reads. */
    private void noteCreation(RpcClient client, Appended result) throws InterruptedException {
        if (result.created().isPresent()) {
            terminal.messages()
                    .show("note: this created the log " + result.log() + new SimilarLogs(client).hint(result.log()));
        }
    }

    private int appendLines() throws InterruptedException {
        if (ifIndex.isPresent()
                || text.filter(given -> file.isPresent() || !given.equals("-")).isPresent()) {
            throw OperatorException.usage(
                    "--lines reads --data-file or standard input, and cannot be combined with DATA or --if-index");
        }
        LineSource source = LineSource.open(
                file.orElse(DataStreams.STANDARD_INPUT),
                terminal,
                new InputLines.Labels(usedId, Optional.empty(), LogCommand.entryKey(key), headers()),
                id.isEmpty());
        usedId = source.idPrefix();
        RpcClient client = node.client();
        Optional<SigningClient> local = signing.client(client, terminal);
        String name = LogCommand.fullName(log, client, local);
        return new LineImport(terminal, node.isJson(), name, source, howToRepeat())
                .run(
                        local.isPresent() ? appender(local.get(), name)::appendFirst : signedByNode(client, name),
                        result -> noteCreation(client, result));
    }

    private LineImport.Appender signedByNode(RpcClient client, String name) {
        BatchAppender batches =
                new BatchAppender(new QuorateClient(client.connection()), name, conditions(), Optional.empty());
        return entries -> client.typedSeries("log.appendBatch", typed -> batches.appendFirst(entries));
    }

    private List<EntryHeader> headers() {
        return headers.stream()
                .map(text -> {
                    int sign = text.indexOf('=');
                    if (sign < 1) {
                        throw OperatorException.usage("--header: expected NAME=VALUE, not " + Quoted.of(text));
                    }
                    return EntryHeader.of(text.substring(0, sign), text.substring(sign + 1));
                })
                .toList();
    }

    private AppendConditions conditions() {
        return new AppendConditions(ifRevision, ifExists);
    }

    private Appended append(RpcClient client, Optional<SigningClient> local, NewEntry entry)
            throws InterruptedException {
        if (local.isEmpty()) {
            return client.typed(
                    "log.append",
                    typed -> new LogClient(typed, Optional.empty()).append(log, entry, ifIndex, conditions()));
        }
        return appender(local.get(), LogCommand.fullName(log, client, local)).append(entry, ifIndex);
    }

    private LocalAppender appender(SigningClient local, String name) throws InterruptedException {
        return new LocalAppender(local, name, conditions(), id.isEmpty());
    }

    private LastWords adviceIfInterrupted() {
        return new LastWords(
                () -> terminal.messages().show("interrupted before the outcome was known: " + howToRepeat()));
    }

    private String howToRepeat() {
        return "to append nothing twice, repeat the command with "
                + (id.isPresent() ? "the same --id" : "--id " + usedId)
                + (ProducerNames.isTemporary(usedId) ? " within 12 hours" : "");
    }

    static String describe(Appended result) {
        String log = result.log();
        if (result.index().isPresent()) {
            return result.outcome().equals("appended")
                    ? "appended entry " + result.index().get() + " to " + log + " in block " + result.height()
                    : "entry " + result.index().get() + " of " + log + " already has this id and data";
        }
        return result.conflictIndex().isPresent()
                ? "not appended: entry " + result.conflictIndex().get() + " of " + log + " has this id with other data"
                : "not appended: the next index of " + log + " is " + RpcClient.required(result.nextIndex());
    }
}
