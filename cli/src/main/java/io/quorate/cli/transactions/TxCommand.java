package io.quorate.cli.transactions;

import io.quorate.api.application.Applications;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.HistoryJson.TransactionDetails;
import io.quorate.api.text.Durations;
import io.quorate.cli.audit.Answer;
import io.quorate.cli.audit.ReceiptCommand;
import io.quorate.cli.blocks.ListTransactionsCommand;
import io.quorate.cli.blocks.TransactionText;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.rpc.ShortIds;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.client.Submission;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.IdPrefix;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate tx}: the status of a transaction (consistency.md, Transactions), and its content once it is final. */
@Command(
        name = "tx",
        header = "Show a transaction's status, calls and results, or list transactions.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:Executed, and it succeeded.",
            "3:Pending.",
            "4:Expired; only then is it safe to retry the command that sent it.",
            "5:Unknown, or executed in a block that the node has pruned.",
            TxCommand.UNSUCCESSFUL + ":Executed, but it failed, or a module refused one of its calls."
        },
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate tx ID",
            "  quorate tx ID --expiry 2026-11-30T21:00:00Z --wait 30s",
            "  quorate tx list --member alice"
        })
public final class TxCommand implements Callable<Integer>, CommandGroup {
    static final int UNSUCCESSFUL = 6;

    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    private final Terminal terminal;

    @Parameters(
            arity = "0..1",
            paramLabel = "ID",
            description = "The transaction's id. For a final one, its first 8 digits suffice.")
    private String id = "";

    @Option(
            names = "--expiry",
            paramLabel = "TIME",
            description =
                    "Its exact expiry, as 2026-11-30T21:00:00Z or in milliseconds since 1970. Without it, the status"
                            + " may be unknown.")
    private Optional<String> expiry = Optional.empty();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "How long to wait while it may still execute, up to 1m. Default: 0s.")
    private String wait = "0s";

    @Mixin
    private final ClientOptions node = new ClientOptions();

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    public TxCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public List<Object> subcommands() {
        return List.of(new ListTransactionsCommand(terminal));
    }

    private enum Status {
        EXECUTED(5, "its block is pruned; an archive node has its result"),
        PENDING(3, "the transaction is not final yet, and may execute until its expiry"),
        EXPIRED(4, "the transaction was not executed, and never will be"),
        UNKNOWN(5, "the transaction may have executed; to tell, a node needs its --expiry and the blocks of that time");

        private final int exitStatus;
        private final String meaning;

        Status(int exitStatus, String meaning) {
            this.exitStatus = exitStatus;
            this.meaning = meaning;
        }

        static Status of(Submission submission) {
            if (submission instanceof Submission.Executed) {
                return EXECUTED;
            }
            if (submission instanceof Submission.Pending) {
                return PENDING;
            }
            return submission instanceof Submission.Expired ? EXPIRED : UNKNOWN;
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        if (id.isEmpty()) {
            throw OperatorException.usage("tx: specify the ID of a transaction, or find one with quorate tx list");
        }
        IdPrefix prefix = ShortIds.parse(id);
        if (!prefix.isWhole() && expiry.isPresent()) {
            throw OperatorException.usage(
                    "--expiry needs the whole id, because only a final transaction can be found by its first digits");
        }
        Optional<BlockTime> time = expiry.map(ReceiptCommand.Selection::time);
        Duration limit = OperatorException.check("--wait: \"" + wait + "\" ", () -> Durations.parse(wait));
        if (limit.compareTo(MAX_WAIT) > 0) {
            throw OperatorException.usage("--wait " + wait + ": must be at most 1m");
        }
        RpcClient client = consistency.forRead(node.client());
        TransactionId transaction = new ShortIds(client).transaction(prefix);
        Submission found = await(client, transaction, time, limit);
        Optional<TransactionDetails> details =
                found instanceof Submission.Final ? inspect(client, transaction) : Optional.empty();
        ObjectNode answer = Json.object()
                .put("id", transaction.toString())
                .put("status", Status.of(found).name());
        if (found instanceof Submission.Final done) {
            answer.put("height", done.height().number()).put("ok", done.result() instanceof TransactionResult.Ok);
            if (done.result() instanceof TransactionResult.Failed failed) {
                answer.put("code", failed.code());
            }
        }
        found.leftOut().ifPresent(why -> answer.put("leftOut", why));
        details.ifPresent(known -> Json.of(known).forEachEntry(answer::putIfAbsent));
        if (!node.printed(answer, terminal)) {
            terminal.show(describe(found, details.flatMap(known -> TransactionText.caveat(known.summary()))));
            if (!prefix.isWhole()) {
                terminal.show(TransactionText.field("id", transaction.toString()));
            }
            details.ifPresent(known -> TransactionText.lines(known).forEach(terminal::print));
        }
        if (found instanceof Submission.Final done) {
            return Answer.of(done.result(), Applications.modules().schemas()).isYes() ? 0 : UNSUCCESSFUL;
        }
        return Status.of(found).exitStatus;
    }

    /** Scripts rely on the exit status, so a node that gives no details must not change it. */
    private Optional<TransactionDetails> inspect(RpcClient client, TransactionId transaction)
            throws InterruptedException {
        try {
            ObjectNode parameters =
                    Json.object().put("id", transaction.toString()).put("text", !node.isJson());
            return Optional.of(client.call("tx.inspect", parameters, TransactionDetails.class));
        } catch (OperatorException e) {
            terminal.messages().show("note: the node did not give the transaction's calls: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** The first call does not wait, so that a wrong address is an error and is not retried. */
    private static Submission await(RpcClient client, TransactionId id, Optional<BlockTime> expiry, Duration limit)
            throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        Submission first = client.typed("tx.wait", node -> node.await(id, expiry, Duration.ZERO));
        if (limit.isZero() || first instanceof Submission.Executed || first instanceof Submission.Expired) {
            return first;
        }
        while (true) {
            Duration left = Duration.ofNanos(Math.max(0, end - System.nanoTime()));
            String reason;
            try {
                return new QuorateClient(client.connection()).await(id, expiry, left);
            } catch (RpcErrorException e) {
                reason = client.reasonToRetry(e);
            } catch (IOException e) {
                reason = client.reasonToRetry(e);
            }
            if (end - System.nanoTime() <= 0) {
                throw OperatorException.failure("tx.wait: " + reason);
            }
            Thread.sleep(RETRY_PAUSE.toMillis());
        }
    }

    static String describe(Submission submission) {
        return describe(submission, Optional.empty());
    }

    private static String describe(Submission submission, Optional<String> caveat) {
        if (submission instanceof Submission.Final done) {
            return "EXECUTED: "
                    + (done.result() instanceof TransactionResult.Failed failed
                            ? "failed with " + failed.code()
                            : caveat.orElse("succeeded"))
                    + " in block " + done.height();
        }
        return Status.of(submission) + ": " + Status.of(submission).meaning
                + submission.leftOut().map("; "::concat).orElse("");
    }
}
