package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.text.Quoted;
import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogAnswers.EntryPage;
import io.quorate.apps.log.client.LogClient;
import io.quorate.apps.log.client.LogCursor;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.PageSize;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.VerifiedReadOptions;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.Following;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.BehindPositionException;
import io.quorate.client.Consistency;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.client.UnprovenException;
import io.quorate.client.VerifyingReader;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogNames;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options and the position of {@code quorate log read} and {@code follow}. */
final class LogReading {
    static final String DESCRIPTION =
            "%nA terminal gets each entry's index, time, member and escaped data. A pipe or file gets the unchanged"
                    + " data and a newline. Data can contain newlines too, so programs should use --json, which prints one entry on each"
                    + " line, with the position from which --after resumes. If --chain or the profile names the chain, the command verifies every entry and the end of the"
                    + " log, and needs the full name.%n";

    private static final Duration WAIT = Duration.ofSeconds(5);

    /** The node waits for entries. This only keeps one that does not from causing a busy loop. */
    private static final Duration PAUSE = Duration.ofMillis(10);

    @Parameters(index = "0", paramLabel = "LOG", description = LogCommand.LOG)
    private String log = "";

    @Mixin
    private final StartOptions start = new StartOptions();

    @Option(names = "--limit", paramLabel = "N", description = "Stop after this many entries.")
    private Optional<Long> limit = Optional.empty();

    @Option(
            names = "--entry-key",
            paramLabel = "KEY",
            description = "Print only the entries with this key. Each can be verified, but not that none is left out.")
    private Optional<String> key = Optional.empty();

    @Mixin
    private final VerifiedReadOptions verification = new VerifiedReadOptions();

    @Mixin
    private final ClientOptions node = new ClientOptions();

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    private Optional<ReceiptTrust> trust = Optional.empty();
    private long left;

    /** Prints the entry that a member, by default the node's, has appended with an id. */
    void printOne(String id, Optional<String> member, Terminal terminal) throws InterruptedException {
        requireNoRange("--id");
        var _ = OperatorException.check("--id: ", () -> BatchCalls.requireId(id));
        RpcClient client = node.client();
        if (verification.trust().isPresent() && member.isEmpty()) {
            throw OperatorException.usage("to verify the entry of an --id, name its writer with --writer");
        }
        begin(client, Long.MAX_VALUE, terminal);
        printOne(new EntryId(id, member).find(client, log, this::laterReader), terminal);
    }

    private void requireNoRange(String option) {
        if (start.isGiven() || limit.isPresent() || key.isPresent()) {
            throw OperatorException.usage(
                    option + " cannot be combined with --from, --after, --last, --since, --limit or --entry-key");
        }
    }

    void printOne(long index, Terminal terminal) throws InterruptedException {
        LogCommand.requirePositive("--index", index);
        requireNoRange("--index");
        RpcClient client = node.client();
        EntryPage page = begin(client, index, terminal);
        if (page.entries().isEmpty()) {
            throw OperatorException.failure(end(page) + hint(client, page));
        }
        if (page.entries().getFirst().isSealed()) {
            throw OperatorException.failure(unreadable(page.entries().getFirst()));
        }
        print(page, page.entries().stream().limit(1), "", terminal);
    }

    void printAll(Terminal terminal) throws InterruptedException {
        RpcClient client = node.client();
        EntryPage bounds = begin(client, Long.MAX_VALUE, terminal);
        LogCursor cursor = findStart(client, bounds);
        client.connection().stayOnChain();
        long last = bounds.newest();
        if (cursor.position().index() >= last) {
            // Even without new entries, the caller must learn whether its position belongs to this log.
            EntryPage page = client.typedSeries(method(), typed -> readAtAnyNode(typed, cursor, 1));
            last = page.newest();
            if (page.entries().isEmpty()) {
                terminal.messages().show(end(bounds) + hint(client, bounds));
            }
            print(page, terminal);
        }
        while (left > 0 && cursor.position().index() < last) {
            long wanted = Math.min(left, last - cursor.position().index());
            EntryPage page = client.typedSeries(method(), typed -> readAtAnyNode(typed, cursor, wanted));
            if (page.entries().isEmpty() && page.newest() < last) {
                throw OperatorException.failure(
                        "the node no longer has entry " + (cursor.position().index() + 1) + ": try another node");
            }
            print(page, terminal);
        }
    }

    private EntryPage readAtAnyNode(QuorateClient client, LogCursor cursor, long wanted)
            throws RpcErrorException, IOException, InterruptedException {
        for (int others = client.connection().urls().size() - 1; others > 0; others--) {
            try {
                return cursor.next(laterReader(client), wanted, Duration.ZERO);
            } catch (BehindPositionException e) {
                // The connection has moved on to the next node.
            }
        }
        return cursor.next(laterReader(client), wanted, Duration.ZERO);
    }

    void follow(Terminal terminal) throws InterruptedException {
        RpcClient client = node.client();
        EntryPage bounds = begin(client, Long.MAX_VALUE, terminal);
        LogCursor cursor = findStart(client, bounds);
        terminal.messages()
                .show("following " + log + " from index " + (cursor.position().index() + 1)
                        + (trust.isPresent() ? "" : ", not proven") + hint(client, bounds));
        if (bounds.newest() < cursor.position().index()) {
            terminal.messages().show(end(bounds) + ": this node may lag, so the command waits");
        }
        Following.run(client, terminal, PAUSE, () -> left <= 0, () -> {
            try {
                print(cursor.next(laterReader(new QuorateClient(client.connection())), left, WAIT), terminal);
            } catch (UnprovenException e) {
                throw client.unreachable(e);
            } catch (RpcErrorException e) {
                if (e.data("oldest").isPresent()) {
                    throw OperatorException.failure(RpcClient.describe(e), e);
                }
                var _ = client.reasonToRetry(e); // ends the command if waiting cannot help
                throw e;
            }
        });
    }

    /** Checks the options, and reads the log's full name, its bounds, and the entry at an index if there is one. */
    private EntryPage begin(RpcClient client, long index, Terminal terminal) throws InterruptedException {
        start.check();
        if (LogCommand.entryKey(key).isPresent() && start.countsFromEnd()) {
            throw OperatorException.usage("--entry-key cannot be combined with --last: use --since or --from");
        }
        limit.ifPresent(given -> LogCommand.requirePositive("--limit", given));
        trust = verification.trust();
        if (trust.isPresent()) {
            OperatorException.check("cannot verify " + Quoted.of(log) + ": ", () -> LogNames.require(log));
        }
        EntryPage page = consistency
                .forRead(client)
                .typed(method(), typed -> reader(typed, consistency.level()).read(log, index, 1, Duration.ZERO));
        AsOf asOf = page.asOf();
        ConsistencyOptions.warnIfStale(
                trust.map(known -> known.asOf(asOf.height(), asOf.timeMillis())).orElse(asOf), terminal);
        log = page.log(); // another member's node would complete a short name differently
        left = limit.orElse(Long.MAX_VALUE);
        return page;
    }

    private LogCursor findStart(RpcClient client, EntryPage bounds) throws InterruptedException {
        return new LogCursor(
                        log,
                        client.typedSeries(method(), typed -> start.position(laterReader(typed), bounds)),
                        !start.isExact(),
                        new PageSize(
                                trust.isPresent() ? AboutLog.MAX_ENTRIES : LogAnswers.MAX_PAGE,
                                client.connection().timeout()))
                .selecting(LogCommand.entryKey(key));
    }

    private void print(EntryPage page, Terminal terminal) {
        print(page, page.entries().stream(), "\n", terminal);
        left -= page.entries().size();
    }

    /** The connection remembers the height of the first read, so only that has to be linearizable. */
    private LogClient laterReader(QuorateClient client) {
        Consistency level = consistency.level() == Consistency.STALE ? Consistency.STALE : Consistency.BOUNDED;
        return reader(client.with(level), level);
    }

    private LogClient reader(QuorateClient client, Consistency level) {
        return new LogClient(
                client,
                trust.map(known ->
                        new VerifyingReader(client, known.genesis(), known.trusted(), verification.maxAge(level))));
    }

    private String method() {
        return trust.isPresent() ? "chain.receipt" : "log.read";
    }

    private void print(EntryPage page, Stream<LogEntry> entries, String terminator, Terminal terminal) {
        if (node.isJson()) {
            terminal.print(entries.map(entry -> Json.printable(Json.of(entry)
                    .put("position", page.positionAfter(entry).toString())
                    .put("proven", trust.isPresent()))));
        } else if (terminal.interactive()) {
            terminal.print(entries.map(LogReceiptCheck::line));
        } else {
            terminal.write(
                    entries.filter(entry -> isReadable(entry, terminal))
                            .map(entry -> entry.dataHex().toBytes()),
                    terminator);
        }
    }

    /** A pipe must not take ciphertext for an entry. */
    private static boolean isReadable(LogEntry entry, Terminal terminal) {
        if (entry.isSealed()) {
            terminal.messages().show("left out: " + unreadable(entry));
        }
        return !entry.isSealed();
    }

    static String unreadable(LogEntry entry) {
        return "entry " + entry.index() + " cannot be decrypted: ask " + entry.member() + " what it has appended";
    }

    private static String end(EntryPage page) {
        return page.log() + (page.newest() < page.oldest() ? " has no entries" : " ends at index " + page.newest())
                + ", as of block " + page.asOf().height();
    }

    private static String hint(RpcClient client, EntryPage page) throws InterruptedException {
        return page.newest() == 0 ? new SimilarLogs(client).hint(page.log()) : "";
    }
}
