package io.quorate.cli.rpc;

import io.quorate.cli.terminal.Terminal;
import io.quorate.client.HistoryChangedException;
import io.quorate.client.RpcErrorException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Repeats a poll for the option {@code --follow}, also while no node answers. It fails if the chain changes. */
public final class Following {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private Following() {}

    /** Asks a node, and prints what is new. */
    public interface Poll {
        void run() throws RpcErrorException, IOException, InterruptedException;
    }

    /** Fails once nobody reads the output, and never returns. */
    public static void run(RpcClient client, Terminal terminal, Poll poll) throws InterruptedException {
        run(client, terminal, INTERVAL, () -> false, poll);
    }

    /**
     * Returns once it is done, and fails once nobody reads the output.
     *
     * @param pause the least time from the beginning of one poll to that of the next, while they succeed
     */
    public static void run(RpcClient client, Terminal terminal, Duration pause, BooleanSupplier done, Poll poll)
            throws InterruptedException {
        client.connection().stayOnChain();
        String previous = "";
        long began = System.nanoTime();
        while (!done.getAsBoolean()) {
            terminal.requireReader();
            TimeUnit.NANOSECONDS.sleep(
                    previous.isEmpty() ? began + pause.toNanos() - System.nanoTime() : INTERVAL.toNanos());
            began = System.nanoTime();
            String problem = "";
            try {
                poll.run();
            } catch (RpcErrorException e) {
                problem = RpcClient.describe(e);
            } catch (HistoryChangedException e) {
                throw client.unreachable(e);
            } catch (IOException e) {
                problem = client.reasonToRetry(e);
            }
            if (!problem.equals(previous)) {
                terminal.messages().show(problem.isEmpty() ? "following again" : "retrying: " + problem);
            }
            previous = problem;
        }
    }
}
