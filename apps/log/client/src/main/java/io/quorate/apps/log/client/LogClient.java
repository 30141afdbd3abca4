package io.quorate.apps.log.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.AsOf;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.apps.log.client.LogAnswers.EntryPage;
import io.quorate.apps.log.client.LogAnswers.LogDetails;
import io.quorate.apps.log.client.LogAnswers.Trimmed;
import io.quorate.client.BehindPositionException;
import io.quorate.client.HistoryChangedException;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.client.UnprovenException;
import io.quorate.client.VerifyingReader;
import io.quorate.modules.log.LogNames;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Appends to logs and reads them, with the errors and thread-safety of {@link QuorateClient}. The node signs the
 * writes. To sign them yourself, put the operations of {@code LogCalls} into a transaction. This loop follows a log:
 *
 * <pre>{@code
 * for (LogPosition position = LogPosition.before(1); ; ) {
 *     EntryPage page = logs.read("@shared", position, 1_000, Duration.ofSeconds(5));
 *     for (LogEntry entry : page.entries()) {
 *         position = page.positionAfter(entry);
 *         apply(entry, position);
 *     }
 * }
 * }</pre>
 *
 * @param verifier proves every page that is read, over the same connection; without one, the node is trusted
 */
public record LogClient(QuorateClient client, Optional<VerifyingReader> verifier) {
    /**
     * Appends an entry, and waits until the outcome is final.
     *
     * @param id makes it safe to repeat the call at any node of the same member, which the connection does after a failure
     * @param ifIndex appends nothing unless the entry gets this index
     */
    public Appended append(String log, Bytes data, Optional<String> id, Optional<Long> ifIndex)
            throws RpcErrorException, IOException, InterruptedException {
        return append(log, data, id, ifIndex, Optional.empty());
    }

    /**
     * Like {@link #append(String, Bytes, Optional, Optional)}.
     *
     * @param ifRevision fails with the code {@code TERMS_CHANGED} unless the log's terms have this revision of {@link #get}
     */
    public Appended append(
            String log, Bytes data, Optional<String> id, Optional<Long> ifIndex, Optional<Long> ifRevision)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode parameters = Json.object().put("log", log).put("dataHex", data.toString());
        id.ifPresent(given -> parameters.put("id", given));
        ifIndex.ifPresent(given -> parameters.put("ifIndex", given));
        ifRevision.ifPresent(given -> parameters.put("ifRevision", given));
        return client.call("log.append", parameters, Appended.class);
    }

    /** A log's bounds, members and retention time. They are the node's word, even if there is a verifier. */
    public LogDetails get(String log) throws RpcErrorException, IOException, InterruptedException {
        return client.call("log.get", Json.object().put("log", log), LogDetails.class);
    }

    /** Deletes a bounded number of the entries below an index. Call it again while the result says {@code more}. */
    public Trimmed trim(String log, long before) throws RpcErrorException, IOException, InterruptedException {
        return client.call("log.trim", Json.object().put("log", log).put("before", before), Trimmed.class);
    }

    /**
     * Reads the entries after a position, and otherwise is like {@link #read(String, long, int, Duration)}.
     *
     * @throws HistoryChangedException if the node is on another chain, or the log had other entries up to the position
     * @throws BehindPositionException if the node's log ends before the position. The next call goes to another node, if there is one
     */
    public EntryPage read(String log, LogPosition after, int limit, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        EntryPage page = read(log, after.index() + 1, limit, wait);
        try {
            after.requireContinuedBy(page);
        } catch (BehindPositionException e) {
            client.connection().failOver();
            throw e;
        }
        return page;
    }

    /**
     * Reads consecutive entries. The page is empty only if the log ends before {@code from}. In a verified page, the
     * verifier's maximum age takes the place of {@link AsOf#stale}, which is false.
     *
     * @param from at least 1. If that entry was trimmed, the error's {@code data("oldest")} is the oldest index. With a
     *     verifier, it is proven that all entries before that were deleted
     * @param limit 1 to {@link LogAnswers#MAX_PAGE}
     * @param wait how long to wait for the first entry, at most {@link LogAnswers#MAX_WAIT_MILLIS} milliseconds
     * @throws IllegalArgumentException if there is a verifier, and the name is not a full one
     * @throws IOException also if the node's answer has other entries than were asked for, or fails verification
     */
    public EntryPage read(String log, long from, int limit, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        if (verifier.isEmpty()) {
            return ask(log, from, limit, wait);
        }
        AboutLog about = new AboutLog(LogNames.require(log), from, limit);
        Outcome.Proven proven;
        try {
            if (!wait.isZero()) {
                // The answer only ends the wait. A node that hides an entry here must still prove where the log ends.
                ask(log, from, 1, wait);
            }
            proven = verifier.get().prove(about);
        } catch (RpcErrorException e) {
            if (reportsDeletion(e)) {
                proveDeletion(log, from, e.data("oldest").orElse(""));
            }
            throw e;
        }
        LogRange range = LogRange.of(proven.claim()).orElseThrow();
        return new EntryPage(
                log,
                range.entries(),
                from + range.entries().size(),
                range.oldest(),
                range.newest(),
                range.newest() >= from - 1 ? Optional.of(range.previousHash()) : Optional.empty(),
                AsOf.of(proven.under(), false));
    }

    private static boolean reportsDeletion(RpcErrorException error) {
        return error.data("oldest").isPresent() || error.data("code").equals(Optional.of("TRIMMED"));
    }

    /** A reader may go on at the index that the node names, so a false one would make it skip entries. */
    private void proveDeletion(String log, long from, String named)
            throws RpcErrorException, IOException, InterruptedException {
        String claim = "the node says that entries of " + log + " were deleted, but ";
        Outcome.Proven bounds;
        try {
            bounds = verifier.orElseThrow().prove(new AboutLog(log, Long.MAX_VALUE, 1));
        } catch (RpcErrorException e) {
            if (reportsDeletion(e)) {
                throw new UnprovenException(claim + "does not prove it: try another node");
            }
            throw e;
        }
        long oldest = LogRange.of(bounds.claim()).orElseThrow().oldest();
        if (oldest <= from || !named.matches("[0-9]{1,18}") || oldest < Long.parseLong(named)) {
            throw new UnprovenException(claim + "proves that it begins at index " + oldest + ": try another node");
        }
    }

    private EntryPage ask(String log, long from, int limit, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode parameters = Json.object()
                .put("log", log)
                .put("from", from)
                .put("limit", limit)
                .put("waitMillis", wait.toMillis());
        // Of several nodes, the first gets only half of the call's time.
        EntryPage page = client.call("log.read", parameters, wait.multipliedBy(2), EntryPage.class);
        List<LogEntry> entries = page.entries();
        boolean isOtherLog = !LogNames.isShort(log) && !page.log().equals(log);
        if (isOtherLog
                || !LogRange.areConsecutive(entries, from)
                || entries.size() > limit
                || page.next() != from + entries.size()) {
            throw new IOException("the node's entries do not match the request: try another node");
        }
        return page;
    }
}
