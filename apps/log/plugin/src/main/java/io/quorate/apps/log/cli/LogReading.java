package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.text.Quoted;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogAnswers.EntryPage;
import io.quorate.apps.log.client.LogClient;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.VerifiedReadOptions;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.Following;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DataStreams;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.Consistency;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.client.UnprovenException;
import io.quorate.client.VerifyingReader;
import io.quorate.modules.log.LogNames;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options and the position of {@code quorate log read} and {@code follow}. */
final class LogReading {
    static final String DESCRIPTION =
            "%nA terminal gets each entry's index, time, member and escaped data. A pipe or file gets the unchanged"
                    + " data and a newline. Data can contain newlines too, so programs should use --json, which prints one entry on each"
                    + " line. If --chain or the profile names the chain, the command verifies every entry and the end of the"
                    + " log, and needs the full name.%n";

    private static final Duration WAIT = Duration.ofSeconds(5);

    /** The node waits for entries. This only keeps one that does not from causing a busy loop. */
    private static final Duration PAUSE = Duration.ofMillis(10);

    @Parameters(index = "0", paramLabel = "LOG", description = LogCommand.LOG)
    private String log = "";

    @Option(names = "--from", paramLabel = "INDEX", description = "The first entry. Default: the oldest.")
    private Optional<Long> from = Optional.empty();

    @Option(names = "--limit", paramLabel = "N", description = "Stop after this many entries.")
    private Optional<Long> limit = Optional.empty();

    @Mixin
    private final VerifiedReadOptions verification = new VerifiedReadOptions();

    @Mixin
    private final ClientOptions node = new ClientOptions();

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    private Optional<ReceiptTrust> trust = Optional.empty();
    private long next;
    private long left;

    void printOne(long index, Terminal terminal) throws InterruptedException {
        LogCommand.requirePositive("--index", index);
        if (from.isPresent() || limit.isPresent()) {
            throw OperatorException.usage("--index cannot be combined with --from or --limit");
        }
        EntryPage page = begin(node.client(), index, terminal);
        if (page.entries().isEmpty()) {
            throw OperatorException.failure(end(page));
        }
        print(page.entries().get(0), "", terminal);
        new DataStreams(terminal).requireWritten();
    }

    void printAll(Terminal terminal) throws InterruptedException {
        RpcClient client = node.client();
        EntryPage bounds = begin(client, Long.MAX_VALUE, terminal);
        left = Math.min(left, bounds.newest() - next + 1);
        if (left <= 0) {
            terminal.messages().show(end(bounds));
        }
        while (left > 0) {
            if (client.typed(method(), typed -> advance(typed, Duration.ZERO, terminal)) == 0) {
                throw OperatorException.failure("the node no longer has entry " + next + ": try another node");
            }
            new DataStreams(terminal).requireWritten();
        }
    }

    void follow(Terminal terminal) throws InterruptedException {
        RpcClient client = node.client();
        begin(client, Long.MAX_VALUE, terminal);
        terminal.messages()
                .show("following " + log + " from index " + next + (trust.isPresent() ? "" : ", not proven"));
        Following.run(client, terminal, PAUSE, () -> left <= 0, () -> {
            try {
                advance(new QuorateClient(client.connection()), WAIT, terminal);
            } catch (UnprovenException e) {
                throw client.unreachable(e);
            } catch (RpcErrorException e) {
                if (e.data("oldest").isPresent()) {
                    throw OperatorException.failure(RpcClient.describe(e), e);
                }
                var unused = client.reasonToRetry(e); // ends the command if waiting cannot help
                throw e;
            }
        });
        new DataStreams(terminal).requireWritten();
    }

    /** Checks the options, and reads the log's full name, its bounds, and the entry at an index if there is one. */
    private EntryPage begin(RpcClient client, long index, Terminal terminal) throws InterruptedException {
        from.ifPresent(given -> LogCommand.requirePositive("--from", given));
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
        next = from.orElse(page.oldest());
        left = limit.orElse(Long.MAX_VALUE);
        return page;
    }

    /** Prints the next page, and returns the number of its entries. */
    private int advance(QuorateClient client, Duration wait, Terminal terminal)
            throws RpcErrorException, IOException, InterruptedException {
        // The connection remembers the height of the first read, so only that has to be linearizable.
        Consistency level = consistency.level() == Consistency.STALE ? Consistency.STALE : Consistency.BOUNDED;
        EntryPage page =
                reader(client.with(level), level).read(log, next, (int) Math.min(left, LogAnswers.MAX_PAGE), wait);
        page.entries().forEach(entry -> print(entry, "\n", terminal));
        next = page.next();
        left -= page.entries().size();
        return page.entries().size();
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

    private void print(LogEntry entry, String terminator, Terminal terminal) {
        if (node.isJson()) {
            terminal.print(Json.printable(Json.of(entry).put("proven", trust.isPresent())));
        } else if (terminal.interactive()) {
            terminal.print(LogReceiptCheck.line(entry));
        } else {
            terminal.out().writeBytes(entry.dataHex().toBytes());
            terminal.out().print(terminator);
        }
    }

    private static String end(EntryPage page) {
        return page.log() + (page.newest() < page.oldest() ? " has no entries" : " ends at index " + page.newest())
                + ", as of block " + page.asOf().height();
    }
}
