package io.quorate.cli.status;

import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.AccessException;
import io.quorate.client.RpcErrorException;
import java.io.IOException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The live view of {@code quorate status --watch} and {@code quorate devnet}. On a terminal it redraws a node's status
 * every second. Otherwise it prints one line every ten seconds.
 */
public final class LiveStatus {
    private static final int SECONDS_PER_LINE = 10;

    private final Terminal terminal;
    private final RpcClient client;
    private final List<LedgerSource> sources;
    private final LiveScreen screen;
    private final boolean detailed;
    private Optional<Sample> last = Optional.empty();

    private record Sample(long nanos, long height) {}

    /** Creates a view of the first of the client's nodes that answers. */
    LiveStatus(Terminal terminal, RpcClient client, List<LedgerSource> sources) {
        this(terminal, client, sources, terminal.interactive());
    }

    /** Creates a view that has only one line on a terminal too, so that earlier output stays in sight. */
    public static LiveStatus inOneLine(Terminal terminal, RpcClient client) {
        return new LiveStatus(terminal, client, List.of(), false);
    }

    private LiveStatus(Terminal terminal, RpcClient client, List<LedgerSource> sources, boolean detailed) {
        this.sources = sources;
        this.detailed = detailed;
        this.terminal = terminal;
        this.client = client;
        this.screen = new LiveScreen(terminal);
    }

    /**
     * Shows the status, and keeps trying while no node answers.
     *
     * @param goOn is asked every second, between reading the status and showing it; false ends the view
     * @throws OperatorException if the nodes refuse the client's credentials from the start
     */
    public void run(BooleanSupplier goOn) throws InterruptedException {
        for (long second = 0; ; second++) {
            List<String> lines = terminal.interactive() || second % SECONDS_PER_LINE == 0 ? read() : List.of();
            if (!goOn.getAsBoolean()) {
                return;
            }
            if (terminal.interactive()) {
                screen.draw(lines);
            } else {
                String time = String.format(Locale.ROOT, "%tT  ", LocalTime.now(ZoneId.systemDefault()));
                lines.forEach(line -> terminal.show(time + line));
            }
            TimeUnit.SECONDS.sleep(1);
            terminal.requireReader();
        }
    }

    /** Prints a line that stays above the view. */
    public void announce(String line) {
        screen.clear();
        terminal.show(line);
    }

    private List<String> read() throws InterruptedException {
        try {
            StatusText text = StatusText.of(client, sources);
            return detailed ? text.lines(blocksPerSecond(text.all())) : List.of(text.summary());
        } catch (AccessException e) {
            return List.of(client.reasonToRetry(e) + "; retrying");
        } catch (IOException | RpcErrorException e) {
            return List.of("no answer from " + client.shown() + "; retrying");
        }
    }

    private OptionalDouble blocksPerSecond(StatusText.Answers answers) {
        Optional<Sample> before = last;
        Sample now = new Sample(
                System.nanoTime(), answers.consensus().finalizedHeight().number());
        last = Optional.of(now);
        // After a failover, the height may be that of a node that is further behind.
        if (before.isEmpty() || now.height() < before.get().height()) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of((now.height() - before.get().height())
                * 1e9
                / (now.nanos() - before.get().nanos()));
    }
}
