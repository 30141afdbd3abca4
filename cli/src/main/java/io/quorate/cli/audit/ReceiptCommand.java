package io.quorate.cli.audit;

import io.quorate.cli.options.ExtendedCommand;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.NodeOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DataStreams;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.About;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.hash.Hash;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.BlockProof;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.TransactionId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code quorate receipt}: fetches a receipt, which proves offline what the network decided. */
@Command(
        name = "receipt",
        header =
                "Fetch a receipt for a key, a transaction, a block or an application's result, to check with quorate verify.",
        description = "%nThe node builds the receipt from its latest finalized state. A receipt can also prove that a"
                + " key does not exist or, with --expiry, that a transaction was not executed. That"
                + " proof is available from one or two minutes after the expiry until ten minutes after it.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate receipt --key colour > colour.receipt",
            "  quorate receipt --table escrow/holds --key acme/order-1 --out payout.receipt",
            "  quorate receipt --block 42 --out block.receipt",
            "  quorate receipt --tx ID --out write.receipt",
            "  quorate receipt --tx ID --expiry 2026-11-30T21:00:00Z --out never.receipt"
        })
public final class ReceiptCommand implements Callable<Integer> {
    private final Terminal terminal;
    private final List<ReceiptKind> kinds;

    @Mixin
    private final Selection selection = new Selection();

    @Option(names = "--out", paramLabel = "FILE", description = "Write to this file instead of standard output.")
    private Optional<Path> out = Optional.empty();

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    @Mixin
    private final NodeOptions node = new NodeOptions();

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    public ReceiptCommand(Terminal terminal, List<ReceiptKind> kinds) {
        this.terminal = terminal;
        this.kinds = kinds;
    }

    /** The command with the options and help of the applications. */
    public CommandSpec specification() {
        return ExtendedCommand.of(this, kinds);
    }

    /** Options that say what the receipt is about. Exactly one is needed. */
    public static final class Selection {
        @Option(names = "--key", paramLabel = "KEY", description = "The value of this key.")
        private Optional<String> key = Optional.empty();

        @Option(
                names = "--table",
                paramLabel = "MODULE/TABLE",
                description = "The table that contains --key. Default: the key-value store.")
        private Optional<String> table = Optional.empty();

        @Option(
                names = "--tx",
                paramLabel = "ID",
                description = "The sender, calls and result of the transaction with this id. If the node does not give"
                        + " the sender and calls, the command warns, and the receipt proves only the result.")
        private Optional<String> transaction = Optional.empty();

        @Option(
                names = "--expiry",
                paramLabel = "TIME",
                description = "The transaction's expiry, as 2026-11-30T21:00:00Z or in milliseconds since"
                        + " 1970. Required to prove that it was not executed.")
        private Optional<String> expiry = Optional.empty();

        @Option(names = "--result-only", description = "Leave out the transaction's sender and calls.")
        private boolean resultOnly;

        @Option(names = "--block", paramLabel = "HEIGHT", description = "That the block at this height is final.")
        private Optional<Long> block = Optional.empty();

        void check(List<ReceiptKind> kinds, List<ReceiptKind> chosen) {
            if (block.orElse(0L) < 0) {
                throw OperatorException.usage("--block " + block.orElseThrow() + ": a height is at least 0");
            }
            if (table.isPresent() && key.isEmpty()) {
                throw OperatorException.usage("--table requires --key");
            }
            if (expiry.isPresent() && transaction.isEmpty()) {
                throw OperatorException.usage("--expiry requires --tx");
            }
            if (resultOnly && transaction.isEmpty()) {
                throw OperatorException.usage("--result-only requires --tx");
            }
            if (chosen.size()
                            + Stream.of(key, transaction, block)
                                    .filter(Optional::isPresent)
                                    .count()
                    != 1) {
                String others = kinds.stream().map(kind -> kind.option() + ", ").collect(Collectors.joining());
                throw OperatorException.usage("receipt: specify exactly one of " + others + "--key, --tx, --block");
            }
        }

        About about(List<ReceiptKind> chosen) {
            if (!chosen.isEmpty()) {
                return chosen.getFirst().about();
            }
            if (key.isPresent()) {
                return table.isPresent() ? new About.TableEntry(table.get(), key.get()) : new About.Key(key.get());
            }
            return new About.OfTransaction(transactionId(transaction.orElse("")), expiry.map(Selection::time));
        }

        static TransactionId transactionId(String id) {
            try {
                return new TransactionId(Hash.fromHex(id));
            } catch (IllegalArgumentException e) {
                throw OperatorException.usage("--tx " + id + ": expected 64 hexadecimal digits");
            }
        }

        public static BlockTime time(String text) {
            try {
                return new BlockTime(
                        text.chars().allMatch(Character::isDigit)
                                ? Long.parseLong(text)
                                : Instant.parse(text).toEpochMilli());
            } catch (DateTimeException | ArithmeticException | IllegalArgumentException e) {
                throw OperatorException.usage("--expiry " + text
                        + ": expected a time such as 2026-11-30T21:00:00Z, or milliseconds since 1970");
            }
        }
    }

    /** A receipt holds the full name, and is checked against the request. */
    private static About completed(About about, RpcClient rpc) throws InterruptedException {
        return about instanceof About.Key key
                ? new About.Key(CallerNamespace.ofNode(rpc).complete(key.key()))
                : about;
    }

    private Receipt fetch(QuorateClient client, About about, Optional<Height> from)
            throws RpcErrorException, IOException, InterruptedException {
        if (selection.resultOnly || !(about instanceof About.OfTransaction transaction)) {
            return client.receipt(about, from);
        }
        try {
            return client.receipt(new About.WithContent(transaction), from);
        } catch (RpcErrorException e) {
            if (!e.data("parameter").equals(Optional.of(About.WithContent.PARAMETER))) {
                throw e;
            }
            Receipt receipt = client.receipt(about, from);
            if (receipt.claim() instanceof Receipt.Execution) {
                terminal.messages()
                        .show("warning: the receipt lacks the transaction's sender and calls: "
                                + RpcClient.describe(e));
            }
            return receipt;
        }
    }

    @Override
    public Integer call() throws InterruptedException {

        Optional<TrustedBlock> trustedBlock = trusted.block();
        List<ReceiptKind> chosen = kinds.stream().filter(ReceiptKind::isChosen).toList();
        selection.check(kinds, chosen);
        if (selection.block.isPresent()) {
            Height height = new Height(selection.block.get());
            BlockProof proof = BlockReceipt.fetch(node.client(), height, trustedBlock);
            requireTrusted(trustedBlock.stream().allMatch(block -> block.isIn(proof)));
            write(BlockReceipt.encode(proof));
            printAdvice(height, "", trustedBlock);
            return 0;
        }
        About given = selection.about(chosen);
        if (out.isEmpty() && terminal.interactive()) {
            throw OperatorException.usage("a receipt is binary: specify --out FILE, or redirect the output");
        }
        RpcClient rpc = node.client();
        About about =
                chosen.isEmpty() ? completed(given, rpc) : chosen.getFirst().completed(rpc);
        Receipt receipt = consistency
                .forRead(rpc)
                .typed("chain.receipt", client -> fetch(client, about, trustedBlock.map(TrustedBlock::height)));
        requireTrusted(trustedBlock.stream().allMatch(block -> block.isIn(receipt)));
        chosen.forEach(kind -> kind.requireComplete(receipt.claim()));
        write(StoredForms.encode(receipt));
        String options = chosen.isEmpty() ? "" : chosen.getFirst().verifyOptions();
        if (out.isPresent() && receipt.claim() instanceof Receipt.Unexecuted unexecuted) {
            Instant expiry = Instant.ofEpochMilli(unexecuted.expiry().millis());
            terminal.print("no transaction with this id and expiry " + expiry + " was executed");
            options = " --tx " + unexecuted.id() + " --expiry " + expiry + " --expect absent";
        }
        printAdvice(receipt.proven().height(), options, trustedBlock);
        return 0;
    }

    private static void requireTrusted(boolean isIncluded) {
        if (!isIncluded) {
            throw OperatorException.failure(
                    "the node's receipt does not include the trusted block: check --trusted; if it is"
                            + " correct, try another node");
        }
    }

    private void write(byte[] bytes) {
        if (out.isEmpty()) {
            new DataStreams(terminal).write(Bytes.of(bytes));
            return;
        }
        Path file = out.get();
        FileErrors.explain("cannot write " + file, () -> Draft.replace(file, bytes));
    }

    private void printAdvice(Height height, String options, Optional<TrustedBlock> trustedBlock) {
        out.ifPresent(file -> terminal.print("wrote " + file + " as of block " + height + ": check it with quorate"
                + " verify " + file + " --chain GENESIS" + options
                + trustedBlock.map(block -> " --trusted " + block).orElse("")));
    }
}
