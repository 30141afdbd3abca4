package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.log.client.LogAnswers.Trimmed;
import io.quorate.apps.log.client.LogClient;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.LastWords;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.client.RpcErrorException;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.proto.LogProto;
import io.quorate.node.errors.OperatorException;
import java.time.Duration;
import java.util.Optional;

/** The transactions of one {@code quorate log trim}. However it ends, it says what they have deleted. */
final class Trimming {
    private final Terminal terminal;
    private final ClientOptions output;
    private final RpcClient client;
    private final Optional<SigningClient> local;
    private final String log;
    private final long before;

    /** The last outcome, with the count of all. The thread of a signal reads it. */
    private volatile Optional<Trimmed> total = Optional.empty();

    Trimming(
            Terminal terminal,
            ClientOptions output,
            RpcClient client,
            Optional<SigningClient> local,
            String log,
            long before) {
        this.terminal = terminal;
        this.output = output;
        this.client = client;
        this.local = local;
        this.log = log;
        this.before = before;
    }

    void run() throws InterruptedException {
        Trimmed all;
        try {
            all = new LastWords(() -> terminal.messages().show("interrupted: " + reportPart(true)))
                    .during(this::trimAll);
        } catch (OperatorException e) {
            throw total.isEmpty() && !e.isInDoubt()
                    ? e
                    : OperatorException.failure(e.getMessage() + "; " + reportPart(e.isInDoubt()), e);
        }
        if (!output.printed(all, terminal)) {
            terminal.show(describe(all)
                    + (all.oldest() < before ? "; the log has no further entry that may be deleted" : ""));
        }
    }

    private Trimmed trimAll() throws InterruptedException {
        while (total.map(Trimmed::more).orElse(true)) {
            Trimmed last = trimWhenAffordable();
            long count = last.count() + total.map(Trimmed::count).orElse(0L);
            total = Optional.of(new Trimmed(log, count, last.oldest(), last.more(), last.height(), last.txId()));
        }
        return total.orElseThrow();
    }

    /** Waits, for up to the timeout, as long as a node that refuses the call says. */
    private Trimmed trimWhenAffordable() throws InterruptedException {
        long deadline = System.nanoTime() + client.connection().timeout().toNanos();
        while (true) {
            try {
                return trimOnce();
            } catch (OperatorException e) {
                Optional<Duration> wait = e.getCause() instanceof RpcErrorException refusal && !e.isInDoubt()
                        ? refusal.retryAfter()
                        : Optional.empty();
                Duration left = Duration.ofNanos(deadline - System.nanoTime());
                // The balance refills in the time of blocks, which lags.
                Thread.sleep(wait.map(time -> Math.max(time.toMillis(), 100))
                        .filter(millis -> millis < left.toMillis())
                        .orElseThrow(() -> e));
            }
        }
    }

    private Trimmed trimOnce() throws InterruptedException {
        if (local.isEmpty()) {
            return client.typed("log.trim", typed -> new LogClient(typed, Optional.empty()).trim(log, before));
        }
        SigningClient.Done done = local.get().perform(LogCalls.trim(log, before));
        return Trimmed.of(log, done.result(LogModule.SCHEMA, LogProto.Result::hasTrimmed), done.height(), done.id());
    }

    /** Prints the JSON of an unfinished trim, and returns its text. */
    private String reportPart(boolean isInDoubt) {
        Optional<Trimmed> part = total;
        part.ifPresent(done -> output.printed(Json.of(done).put("inDoubt", isInDoubt), terminal));
        return part.map(done -> "the command has " + describe(done))
                        .orElse("no entry of " + log + " is known to be deleted")
                + (isInDoubt ? ", but its last transaction may delete " + (part.isPresent() ? "more" : "some") : "")
                + ": repeat it to delete the rest before index " + before;
    }

    private String describe(Trimmed done) {
        return "deleted " + done.count() + (done.count() == 1 ? " entry" : " entries") + " of " + log
                + ", which now begins at index " + done.oldest();
    }
}
