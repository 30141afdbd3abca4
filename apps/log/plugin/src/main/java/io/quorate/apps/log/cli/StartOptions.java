package io.quorate.apps.log.cli;

import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.LogAnswers.EntryPage;
import io.quorate.apps.log.client.LogClient;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.LogPosition;
import io.quorate.cli.options.When;
import io.quorate.client.BehindPositionException;
import io.quorate.client.RpcErrorException;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockTime;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code quorate log read} and {@code follow} that choose the first entry. */
final class StartOptions {
    private static final String NOW = "now";

    @Option(names = "--from", paramLabel = "INDEX", description = "The first entry. Default: the oldest.")
    private Optional<Long> from = Optional.empty();

    @Option(
            names = "--after",
            paramLabel = "POSITION",
            description =
                    "Resume after the entry with this position of --json. Unlike --from, this fails if the chain or"
                            + " the log's history has changed.")
    private Optional<String> after = Optional.empty();

    @Option(names = "--last", paramLabel = "N", description = "Begin with the last N entries.")
    private Optional<Long> last = Optional.empty();

    @Option(
            names = "--since",
            paramLabel = "WHEN",
            description = "Begin at a timestamp such as 2030-01-01T12:00:00Z, at a time ago such as 2h, or now.")
    private Optional<String> since = Optional.empty();

    boolean isGiven() {
        return count() > 0;
    }

    /** Whether the caller has named the first entry. */
    boolean isExact() {
        return from.isPresent() || after.isPresent();
    }

    boolean countsFromEnd() {
        return last.isPresent();
    }

    private long count() {
        return Stream.of(from, after, last, since).filter(Optional::isPresent).count();
    }

    void check() {
        if (count() > 1) {
            throw OperatorException.usage("give only one of --from, --after, --last and --since");
        }
        from.ifPresent(given -> LogCommand.requirePositive("--from", given));
        last.ifPresent(given -> LogCommand.requirePositive("--last", given));
        var _ = resumed();
        var _ = since.filter(text -> !text.equals(NOW)).map(StartOptions::millis);
    }

    private Optional<LogPosition> resumed() {
        return OperatorException.check("--after: ", () -> after.map(LogPosition::parse));
    }

    /** @param bounds a page that was read just now */
    LogPosition position(LogClient logs, EntryPage bounds) throws RpcErrorException, IOException, InterruptedException {
        if (after.isPresent()) {
            return resumed().orElseThrow();
        }
        if (last.isPresent()) {
            return LogPosition.before(Math.max(bounds.oldest(), bounds.newest() - last.get() + 1));
        }
        if (since.isPresent()) {
            return LogPosition.before(
                    since.get().equals(NOW) ? bounds.newest() + 1 : firstSince(millis(since.get()), logs, bounds));
        }
        return LogPosition.before(from.orElse(bounds.oldest()));
    }

    /** The first index from this time on. A binary search, since the times of entries never decrease. */
    static long firstSince(long millis, LogClient logs, EntryPage bounds)
            throws RpcErrorException, IOException, InterruptedException {
        long low = bounds.oldest();
        long high = bounds.newest() + 1;
        while (low < high) {
            long middle = low + (high - low) / 2;
            try {
                LogEntry entry = logs.read(new AboutLog(bounds.log(), middle, 1), Duration.ZERO).entries().stream()
                        .findFirst()
                        .orElseThrow(() -> new BehindPositionException(
                                "the node no longer has entry " + middle + ": try another node"));
                if (entry.timeMillis().millis() >= millis) {
                    high = middle;
                } else {
                    low = middle + 1;
                }
            } catch (RpcErrorException e) {
                low = LogClient.oldestAfter(middle, e);
            }
        }
        return low;
    }

    private static long millis(String text) {
        long now = System.currentTimeMillis();
        long named = When.parse("--since", text, new BlockTime(now)).millis();
        return text.contains("T") ? named : now - (named - now);
    }
}
