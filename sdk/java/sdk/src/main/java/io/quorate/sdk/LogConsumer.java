package io.quorate.sdk;

import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.LogAnswers.EntryPage;
import io.quorate.apps.log.client.LogCursor;
import io.quorate.apps.log.client.LogPosition;
import io.quorate.apps.log.client.PageSize;
import io.quorate.client.RpcErrorException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Follows a log. It returns each entry once, in order and proven, also if it has to change to another node. Between polls it holds no thread and
 * no socket, so it needs no closing. Only one thread at a time may use it, but any may call {@link #wakeup} and {@link #lag}.
 *
 * <p>The chain does not know how far a consumer has come. To process each entry once across restarts, store its
 * {@linkplain ProvenEntry#position position} in the same transaction as its effects, and pass that to {@link Log#follow(LogPosition)}.
 */
public final class LogConsumer {
    private final ChainAccess chain;
    private final String log;
    private final LogCursor cursor;
    private final WakeablePoll polls = new WakeablePoll();
    private volatile LastRead lastRead = new LastRead(0, OptionalLong.empty(), System.nanoTime());

    /**
     * What the latest successful read has left.
     *
     * @param entries how many all reads have returned
     * @param nanos the {@link System#nanoTime} of that read, or else of the consumer's creation
     */
    record LastRead(long entries, OptionalLong lag, long nanos) {}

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
     * @throws WakeupException if {@link #wakeup} was called
     */
    public List<ProvenEntry> poll(Duration wait) {
        return polls.run(() -> next(wait, AboutLog.MAX_ENTRIES));
    }

    /**
     * Makes the current poll throw a {@link WakeupException}, even during an outage. If there is none, or it already has its result, the next poll
     * throws. Several calls before that count as one. No entry is lost, and no thread of the program is interrupted.
     */
    public void wakeup() {
        polls.wakeup();
    }

    /**
     * How many entries the log had after this consumer's position when a poll last read it. It sends nothing, so it stands still while nobody
     * polls, and is empty before the first read.
     */
    public OptionalLong lag() {
        return lastRead.lag();
    }

    LastRead lastRead() {
        return lastRead;
    }

    String log() {
        return log;
    }

    List<ProvenEntry> next(Duration wait, int limit) {
        return Polls.until(wait, left -> {
            EntryPage page = read(limit, left);
            lastRead = new LastRead(
                    lastRead.entries() + page.entries().size(),
                    OptionalLong.of(Math.max(0, page.newest() - position().index())),
                    System.nanoTime());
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

    /** The position after the last entry that {@link #poll} has returned, or else that at which the consumer begins. Store its {@code toString()}. */
    public LogPosition position() {
        return cursor.position();
    }
}
