package io.quorate.sdk;

import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.LogAnswers.EntryPage;
import io.quorate.apps.log.client.LogCursor;
import io.quorate.apps.log.client.LogPosition;
import io.quorate.apps.log.client.PageSize;
import io.quorate.client.RpcErrorException;
import java.time.Duration;
import java.util.List;

/**
 * Follows a log. It returns each entry once, in order and proven, also if it has to change to another node. It holds no thread and no socket
 * of its own, so it needs no closing. Only one thread at a time may use it.
 *
 * <p>The chain does not know how far a consumer has come. To process each entry once across restarts, store its
 * {@linkplain ProvenEntry#position position} in the same transaction as its effects, and pass that to {@link Log#follow(LogPosition)}.
 */
public final class LogConsumer {
    private final ChainAccess chain;
    private final String log;
    private final LogCursor cursor;

    LogConsumer(ChainAccess chain, String log, LogPosition after, boolean mayBeginLater) {
        this.chain = chain;
        this.log = log;
        this.cursor = new LogCursor(
                log,
                after,
                mayBeginLater,
                new PageSize(AboutLog.MAX_ENTRIES, chain.client().connection().timeout()));
    }

    /**
     * Returns the next entries, up to 8,192 or about 2 MiB. If there are none, it waits for one, and returns an empty list after that time. During an
     * outage it takes up to the client's timeout longer. After an exception, the next poll continues at the same position.
     *
     * @throws GapException if the next entry was deleted
     */
    public List<ProvenEntry> poll(Duration wait) {
        return poll(wait, AboutLog.MAX_ENTRIES);
    }

    List<ProvenEntry> poll(Duration wait, int limit) {
        return Polls.until(wait, left -> {
            EntryPage page = read(limit, left);
            return page.entries().stream()
                    .map(entry -> new ProvenEntry(entry, page.positionAfter(entry)))
                    .toList();
        });
    }

    private EntryPage read(int limit, Duration wait) {
        try {
            return chain.retries().read(() -> cursor.next(chain.logs(), limit, wait));
        } catch (QuorateException e) {
            if (e.reason() == QuorateException.Reason.GAP && e.getCause() instanceof RpcErrorException deleted) {
                throw new GapException(
                        e,
                        log,
                        position().index() + 1,
                        Long.parseLong(deleted.data("oldest").orElseThrow()));
            }
            throw e;
        }
    }

    /** The position after the last entry that {@link #poll} has returned. */
    public LogPosition position() {
        return cursor.position();
    }
}
