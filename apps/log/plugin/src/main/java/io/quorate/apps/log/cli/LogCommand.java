package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogAnswers.ListedLog;
import io.quorate.apps.log.client.LogAnswers.LogDetails;
import io.quorate.apps.log.client.LogAnswers.LogList;
import io.quorate.apps.log.client.LogAnswers.PublishedKey;
import io.quorate.apps.log.client.LogClient;
import io.quorate.chain.module.Encoding;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.cli.transactions.SigningOptions;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogNames;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Bytes;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate log}. */
@Command(
        name = "log",
        addMethodSubcommands = false,
        header = "Append to ordered logs, and read and follow them.",
        synopsisSubcommandLabel = "COMMAND",
        description =
                "%nA member's own log is named MEMBER/NAME, and its first append creates it. Its owner can let"
                        + " other members append. A log named MEMBER/+NAME is private: quorate log share creates it, and only its readers can decrypt it. A shared log is named @NAME, and a proposal creates it. Development chains have the shared log @shared.%n",
        footer = {"", "Examples:", "  quorate log append @shared hello", "  quorate log follow @shared"})
record LogCommand(Terminal terminal) implements CommandGroup {
    static final String LOG = "The log: MEMBER/NAME, NAME for your member, or @NAME for a shared log.";

    private static final Columns TABLE = new Columns("%-32s %10s %10s  %-10s %s");

    @Override
    public List<Object> subcommands() {
        return List.of(new LogAppendCommand(terminal), new LogExportCommand(terminal), new LogShareCommand(terminal));
    }

    @Command(
            name = "read",
            header = "Print the entries that a log has now.",
            description = LogReading.DESCRIPTION,
            sortOptions = false,
            footer = {
                "",
                "Examples:",
                "  quorate log read @shared --from 100 --limit 10",
                "  quorate log read @shared --last 20",
                "  quorate log read @shared --since 2h",
                "  quorate log read acme/shipments --entry-key S-17",
                "  quorate log read @shared --id shipped-17 --writer acme",
                "  quorate log read acme/images --index 7 --chain genesis.json > image.png"
            })
    int read(
            @Option(
                            names = "--index",
                            paramLabel = "INDEX",
                            description =
                                    "Print only this entry. A pipe or file gets exactly its bytes, without a newline.")
                    Optional<Long> index,
            @Option(
                            names = "--id",
                            paramLabel = "ID",
                            description = "Like --index, for the entry that was appended with this id.")
                    Optional<String> id,
            @Option(names = "--writer", paramLabel = "NAME", description = EntryId.MEMBER) Optional<String> member,
            @Mixin LogReading reading)
            throws InterruptedException {
        if (id.isPresent() ? index.isPresent() : member.isPresent()) {
            throw OperatorException.usage(id.isPresent() ? "give either --index or --id" : "--writer requires --id");
        }
        if (id.isPresent()) {
            reading.printOne(id.get(), member, terminal);
        } else if (index.isPresent()) {
            reading.printOne(index.get(), terminal);
        } else {
            reading.printAll(terminal);
        }
        return 0;
    }

    @Command(
            name = "follow",
            header = "Print the entries of a log, and wait for new ones.",
            description = {
                LogReading.DESCRIPTION,
                "Each entry is printed once and in order, also across outages and changes of the node. The command"
                        + " stops if the chain or the log's history changes.%n"
            },
            sortOptions = false,
            footer = {
                "",
                "Examples:",
                "  quorate log follow @shared --since now",
                "  quorate log follow @shared --after POSITION --chain genesis.json --json"
            })
    int follow(@Mixin LogReading reading) throws InterruptedException {
        reading.follow(terminal);
        return 0;
    }

    @Command(
            name = "list",
            header = "List the logs. The list is not proven.",
            footer = {"", "Example:", "  quorate log list"})
    int list(
            @Option(names = "--after", paramLabel = "LOG", description = "Begin after this full name.")
                    Optional<String> after,
            @Mixin ClientOptions node,
            @Mixin ConsistencyOptions consistency)
            throws InterruptedException {
        ObjectNode parameters = Json.object().put("limit", LogAnswers.MAX_PAGE);
        after.ifPresent(name -> parameters.put("after", name));
        LogList page = consistency.forRead(node.client()).call("log.list", parameters, LogList.class);
        ConsistencyOptions.warnIfStale(page.asOf(), terminal);
        if (!node.printed(page, terminal)) {
            TABLE.print(terminal, "LOG", "ENTRIES", "NEWEST", "RETENTION", "MEMBERS");
            for (ListedLog log : page.logs()) {
                TABLE.print(
                        terminal,
                        log.log(),
                        log.newest() - log.oldest() + 1,
                        log.newest(),
                        LogText.retention(log),
                        LogText.members(log));
            }
            if (page.logs().isEmpty() && after.isEmpty()) {
                terminal.messages()
                        .show("no logs: an own log begins with its first append, and a shared log with the epoch after"
                                + " its proposal is executed (see quorate status)");
            }
            page.next().ifPresent(name -> terminal.messages().show("continue with --after " + name));
        }
        return 0;
    }

    @Command(
            name = "show",
            header = "Show who may append to a log, and how long its entries are kept. This is not proven.",
            footer = {"", "Example:", "  quorate log show acme/orders"})
    int show(
            @Parameters(paramLabel = "LOG", description = LOG) String log,
            @Mixin ClientOptions node,
            @Mixin ConsistencyOptions consistency)
            throws InterruptedException {
        RpcClient client = consistency.forRead(node.client());
        LogDetails details = client.typed("log.get", typed -> new LogClient(typed, Optional.empty()).get(log));
        ConsistencyOptions.warnIfStale(details.asOf(), terminal);
        if (!node.printed(details, terminal)) {
            ListedLog shown = details.log();
            LogText.print(shown, terminal);
            if (shown.newest() == 0 && shown.revision().isEmpty() && !LogNames.isShared(log)) {
                terminal.messages()
                        .show(shown.log() + " does not exist before its first append"
                                + new SimilarLogs(client).hint(shown.log()));
            }
        }
        return 0;
    }

    @Command(
            name = "key",
            header = "Publish the key with which your member reads private logs, and show its hash.",
            description =
                    "%nA node publishes it by itself when its member first becomes a reader. Its secret is the file reader.json of the keystore, which the backup has.%n",
            footer = {"", "Examples:", "  quorate log key", "  quorate log key --replace"})
    int key(
            @Option(
                            names = "--replace",
                            description =
                                    "Publish this node's key in place of one that is lost or stolen. It decrypts nothing until a reader grants it.")
                    boolean replace,
            @Mixin ClientOptions node,
            @Mixin ExpectedChain chain)
            throws InterruptedException {
        PublishedKey key =
                node.client().call("log.publishKey", Json.object().put("replace", replace), PublishedKey.class);
        if (!node.printed(key, terminal)) {
            terminal.show((key.isNew() ? "published the reader key of " : "this node has the reader key of ")
                    + key.member() + ", with the hash "
                    + HexFormat.of().formatHex(key.keyHash().toBytes()));
        }
        if (key.isNew()) {
            terminal.messages()
                    .show("make a new backup of this node"
                            + (replace
                                    ? ". For each private log, ask its owner to run quorate log share LOG --readers NAMES --grant "
                                            + key.member()
                                    : ""));
        }
        return 0;
    }

    @Command(
            name = "trim",
            header = "Delete the oldest entries of a log for good, and release their quota.",
            description =
                    "%nIn a log with a retention time, any writer can delete the entries that are older than that. An own log"
                            + " without one needs an operator key of its member. Deleted entries stay in old blocks until"
                            + " those are pruned. Receipts of deleted entries stay valid. The command says how far it has come if it ends early."
                            + " Before version 3 of the module, it deletes nothing if your member's storage budget would not last.%n",
            footer = {"", "Example:", "  quorate log trim orders --before 1000"})
    int trim(
            @Parameters(paramLabel = "LOG", description = LOG) String log,
            @Option(
                            names = "--before",
                            required = true,
                            paramLabel = "INDEX",
                            description = "Keep this entry and all later ones.")
                    long before,
            @Mixin ClientOptions node,
            @Mixin SigningOptions signing)
            throws InterruptedException {
        requirePositive("--before", before);
        RpcClient client = node.client();
        Optional<SigningClient> local = signing.client(client, terminal);
        CallerNamespace caller = namespace(client, local);
        // Fixes the member, which a node that the client fails over to could complete differently.
        String name =
                OperatorException.check("", () -> LogNames.require(LogNames.isShort(log) ? caller.complete(log) : log));
        if (caller.member().isPresent()) {
            new TrimBudget(client, caller.member().get(), name, before).require();
        }
        new Trimming(terminal, node, client, local, name, before).run();
        return 0;
    }

    /** Completes a name with the member of the local key, or else of the node. */
    static String fullName(String log, RpcClient client, Optional<SigningClient> local) throws InterruptedException {
        String full = LogNames.isShort(log) ? namespace(client, local).complete(log) : log;
        return OperatorException.check("", () -> LogNames.require(full));
    }

    private static CallerNamespace namespace(RpcClient client, Optional<SigningClient> local)
            throws InterruptedException {
        return local.isPresent() ? local.get().namespace() : CallerNamespace.ofNode(client);
    }

    static void checkDisclosure(boolean disclose, String log) {
        if (disclose && !LogNames.isPrivate(log)) {
            throw OperatorException.usage(
                    "--disclose is for a private log, whose name begins with +: the entries of any other are in plain text");
        }
    }

    static void requirePositive(String option, long value) {
        if (value < 1) {
            throw OperatorException.usage(option + " must be at least 1");
        }
    }

    static Optional<Bytes> entryKey(Optional<String> text) {
        return OperatorException.check(
                "--entry-key: ",
                () -> text.map(given -> {
                    Bytes key = Bytes.of(Encoding.utf8(given));
                    BatchCalls.requireKey(key.length());
                    return key;
                }));
    }
}
