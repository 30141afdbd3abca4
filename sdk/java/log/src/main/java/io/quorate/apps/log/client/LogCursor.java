package io.quorate.apps.log.client;

import io.quorate.apps.log.client.LogAnswers.EntryPage;
import io.quorate.client.RpcErrorException;
import io.quorate.protocol.types.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads a log page after page, and skips nothing once it has begun. A read that fails can be repeated. Not thread-safe. */
public final class LogCursor {
    private final String log;
    private final PageSize pages;
    private Optional<Bytes> key = Optional.empty();
    private boolean hasBegun;
    private LogPosition position;
    private boolean mayBeginLater;

    /** While the log is known to have more, a read need not ask the node to wait, which saves a verifying reader a round trip. */
    private boolean isBehind;

    /**
     * Creates a cursor. Sends nothing yet.
     *
     * @param mayBeginLater whether the caller wants the oldest entries that there are, so that it is no error if the first ones are gone
     */
    public LogCursor(String log, LogPosition after, boolean mayBeginLater, PageSize pages) {
        this.log = log;
        this.position = after;
        this.mayBeginLater = mayBeginLater;
        this.pages = pages;
    }

    /** Makes the cursor pass over the entries that lack this key. Only its first position is checked against the log's history. */
    public LogCursor selecting(Optional<Bytes> wanted) {
        key = wanted;
        return this;
    }

    /** The position after the last entry that was read, or passed over. */
    public LogPosition position() {
        return position;
    }

    /** Reads the next page, of at most {@code wanted} entries. It fails like {@link LogClient#read(String, LogPosition, int, Duration)}. */
    public EntryPage next(LogClient logs, long wanted, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        EntryPage page = pages.read(
                wanted,
                limit -> key.isPresent()
                        ? select(logs, key.get(), limit, isBehind ? Duration.ZERO : wait)
                        : readOrBeginLater(logs, limit, isBehind ? Duration.ZERO : wait));
        mayBeginLater = false;
        hasBegun = true;
        isBehind = page.next() <= page.newest();
        List<LogEntry> entries = page.entries();
        if (!entries.isEmpty()) {
            position = page.positionAfter(entries.getLast());
        } else if (page.next() > position.index() + 1) {
            position = LogPosition.before(page.next());
        }
        return page;
    }

    private EntryPage select(LogClient logs, Bytes wanted, int limit, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        if (!hasBegun) {
            readOrBeginLater(logs, 1, Duration.ZERO);
        }
        return logs.readByKey(log, wanted, Optional.of(position.index() + 1), limit, wait);
    }

    private EntryPage readOrBeginLater(LogClient logs, int limit, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        try {
            return logs.read(log, position, limit, wait);
        } catch (RpcErrorException e) {
            if (!mayBeginLater || e.data("oldest").isEmpty()) {
                throw e;
            }
        }
        EntryPage page = logs.readOldest(log, limit);
        position = LogPosition.before(page.next() - page.entries().size());
        return page;
    }
}
