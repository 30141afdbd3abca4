package io.quorate.apps.log.client;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.text.Quoted;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.apps.log.client.LogAnswers.EntryPage;
import io.quorate.apps.log.client.LogAnswers.FoundEntry;
import io.quorate.apps.log.client.LogAnswers.LogDetails;
import io.quorate.apps.log.client.LogAnswers.Trimmed;
import io.quorate.client.About;
import io.quorate.client.BehindPositionException;
import io.quorate.client.HistoryChangedException;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.client.UnprovenException;
import io.quorate.client.VerifyingReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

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
        return append(log, data, id, ifIndex, AppendConditions.NONE);
    }

    /** Like {@link #append(String, Bytes, Optional, Optional)}, under conditions. */
    public Appended append(
            String log, Bytes data, Optional<String> id, Optional<Long> ifIndex, AppendConditions conditions)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode parameters = Json.object().put("log", log).set("dataHex", Json.parameter(data.toBytes()));
        id.ifPresent(given -> parameters.put("id", given));
        return append(parameters, ifIndex, conditions);
    }

    /** Like {@link #append(String, Bytes, Optional, Optional, AppendConditions)}, for an entry that may have a key and headers. */
    public Appended append(String log, NewEntry entry, Optional<Long> ifIndex, AppendConditions conditions)
            throws RpcErrorException, IOException, InterruptedException {
        return append(entry.addContentTo(Json.object().put("log", log).put("id", entry.id())), ifIndex, conditions);
    }

    private Appended append(ObjectNode parameters, Optional<Long> ifIndex, AppendConditions conditions)
            throws RpcErrorException, IOException, InterruptedException {
        ifIndex.ifPresent(given -> parameters.put("ifIndex", given));
        return client.call("log.append", conditions.addTo(parameters), Appended.class);
    }

    /**
     * Appends entries in their order, in batches of up to {@link LogAnswers#MAX_BATCH}, each of which has the connection's timeout.
     * Entries of other writers may come between two batches.
     *
     * <p>After an exception, the entries whose outcome {@code each} has not got may or may not be in the log, but none is without all
     * before it. To resume, repeat the call with these or with all entries, at a node of the same member.
     *
     * @param each gets the outcomes in the order of the entries, as they become final
     * @return false if the call has stopped because an id was used with other data
     * @throws IllegalArgumentException if two entries have the same id. Nothing was sent then
     */
    public boolean appendAll(String log, List<NewEntry> entries, AppendConditions conditions, Consumer<Appended> each)
            throws RpcErrorException, IOException, InterruptedException {
        requireDistinctIds(entries);
        BatchAppender batches = new BatchAppender(client, log, conditions, Optional.empty());
        for (int done = 0; done < entries.size(); ) {
            List<Appended> outcomes = batches.appendFirst(entries.subList(done, entries.size()));
            LogProducer.confirm(entries.subList(done, entries.size()), outcomes);
            outcomes.forEach(each);
            if (outcomes.stream().anyMatch(outcome -> outcome.index().isEmpty())) {
                return false;
            }
            done += outcomes.size();
        }
        return true;
    }

    private static void requireDistinctIds(List<NewEntry> entries) {
        Set<String> ids = new HashSet<>();
        for (NewEntry entry : entries) {
            if (!ids.add(entry.id())) {
                throw new IllegalArgumentException("two entries have the id " + Quoted.of(entry.id()));
            }
        }
    }

    /**
     * The index of the entry that a member has appended with an id; empty if there is none. Read the entry or fetch its receipt by
     * that index, unless it was trimmed. With a verifier, an index is proven if the log still has that entry. Once version 3 of the module has appended to the log, anything else is the node's word.
     *
     * @throws IllegalArgumentException if there is a verifier, and the name is not a full one
     */
    public Optional<Long> find(String log, String member, String id)
            throws RpcErrorException, IOException, InterruptedException {
        if (verifier.isPresent()) {
            About row = new About.TableEntry(LogTables.IDS, LogTables.idKey(LogNames.require(log), member, id));
            Optional<byte[]> proven = ((Receipt.Entry) verifier.get().prove(row).claim()).value();
            if (proven.isPresent()) {
                return proven.map(value -> LogTables.IDS.decode(value).getIndex());
            }
        }
        // Even after a proof of absence, because the node refuses a misspelt log or member.
        ObjectNode parameters = Json.object().put("log", log).put("id", id).put("member", member);
        Optional<Long> index =
                client.call("log.find", parameters, FoundEntry.class).index();
        return verifier.isEmpty() || index.isEmpty() || provesId(log, index.get(), member, id)
                ? index
                : Optional.empty();
    }

    /** Only the entry itself proves the id of an entry in the log's tree. */
    private boolean provesId(String log, long index, String member, String id)
            throws RpcErrorException, IOException, InterruptedException {
        Optional<LogProto.Log> head = ((Receipt.Entry) verifier.orElseThrow()
                        .prove(new About.TableEntry(LogTables.LOGS, log))
                        .claim())
                .value()
                .map(LogTables.LOGS::decode);
        if (head.filter(row -> row.hasTree() && index >= row.getTree().getFirst())
                .isEmpty()) {
            return false;
        }
        if (index >= head.orElseThrow().getOldest()
                && read(new AboutLog(log, index, 1), Duration.ZERO).entries().stream()
                        .noneMatch(entry ->
                                entry.member().equals(member) && entry.id().equals(Optional.of(id)))) {
            throw new UnprovenException(
                    "entry " + index + " of " + log + " lacks the id that the node has found there: try another node");
        }
        return true;
    }

    /** The outcome of repeating an entry, if a member has one with its id in the log. A transaction would learn the same, but spend storage budget. */
    public Optional<Appended> earlier(String log, String member, NewEntry entry)
            throws RpcErrorException, IOException, InterruptedException {
        Optional<Long> index = find(log, member, entry.id());
        if (index.isEmpty()) {
            return Optional.empty();
        }
        try {
            EntryPage page = read(log, index.get(), 1, Duration.ZERO);
            Height height = page.asOf().height();
            return page.entries().stream()
                    .findFirst()
                    .map(found -> entry.hasContentOf(found)
                            ? Appended.found(log, found.index(), height)
                            : Appended.conflicting(log, found.index(), height));
        } catch (RpcErrorException e) {
            var _ = oldestAfter(index.get(), e);
            return Optional.empty(); // the entry is deleted, so only the chain can compare its content
        }
    }

    /** A log's bounds, members and retention time. They are the node's word, even if there is a verifier. */
    public LogDetails get(String log) throws RpcErrorException, IOException, InterruptedException {
        return client.call("log.get", Json.object().put("log", log), LogDetails.class);
    }

    /**
     * The proven position after a log's newest entry, even if that was deleted.
     *
     * @throws IllegalStateException if there is no verifier
     */
    public LogPosition end(String log) throws RpcErrorException, IOException, InterruptedException {
        Outcome.Proven proven = verifier.orElseThrow(() -> new IllegalStateException("this needs a verifier"))
                .prove(new AboutLog(LogNames.require(log), Long.MAX_VALUE, 1));
        LogRange range = LogRange.of(proven.claim()).orElseThrow();
        return range.newest() == 0
                ? LogPosition.before(1)
                : new LogPosition(
                        Optional.of(AsOf.of(proven.under(), false).chainId()),
                        range.newest(),
                        Optional.of(Hash.of(range.previousHash().toBytes())));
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
     * Reads consecutive entries, in plain text if the log is private. The page is empty only if the log ends before {@code from}. In a verified page, the
     * verifier's maximum age takes the place of {@link AsOf#stale}, which is false.
     *
     * @param from at least 1. If that entry was trimmed, the error's {@code data("oldest")} is the oldest index. With a
     *     verifier, it is proven that all entries before that were deleted
     * @param limit 1 to {@link LogAnswers#MAX_PAGE}, or with a verifier to {@link AboutLog#MAX_ENTRIES}
     * @param wait how long to wait for the first entry, at most {@link LogAnswers#MAX_WAIT_MILLIS} milliseconds
     * @throws IllegalArgumentException if there is a verifier, and the name is not a full one
     * @throws IOException also if the node's answer has other entries than were asked for, or fails verification
     */
    public EntryPage read(String log, long from, int limit, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        return read(new AboutLog(log, from, limit).disclosed(), wait);
    }

    /**
     * Like {@link #read(String, long, int, Duration)}, for the entries with a key, of which a page has at most {@link LogAnswers#MAX_PAGE}. A verifier proves each,
     * but not that none was left out. The wait ends with any new entry of the log. Go on from the page's {@code next}.
     *
     * @param from empty for the oldest entry
     */
    public EntryPage readByKey(String log, Bytes key, Optional<Long> from, int limit, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        BatchCalls.requireKey(key.length());
        return read(
                new AboutLog(log, from, Math.min(limit, LogAnswers.MAX_PAGE), Optional.of(key), false).disclosed(),
                wait);
    }

    /** Like {@link #read(String, long, int, Duration)}, from the oldest entry that the log has when the request arrives. It does not wait. */
    public EntryPage readOldest(String log, int limit) throws RpcErrorException, IOException, InterruptedException {
        return read(new AboutLog(log, Optional.empty(), limit).disclosed(), Duration.ZERO);
    }

    /**
     * Returns the oldest index of a log, from the error of a read whose entry at this index was trimmed.
     *
     * @throws RpcErrorException the given one, unless it says so
     */
    public static long oldestAfter(long index, RpcErrorException error) throws RpcErrorException {
        return error.data("oldest")
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::parseLong)
                .filter(oldest -> oldest > index)
                .orElseThrow(() -> error);
    }

    /** Like {@link #read(String, long, int, Duration)}, for any selection. A private log stays encrypted, unless that asks for its plain text. */
    public EntryPage read(AboutLog about, Duration wait) throws RpcErrorException, IOException, InterruptedException {
        if (verifier.isEmpty()) {
            return ask(about, wait);
        }
        LogNames.require(about.log());
        Outcome.Proven proven = client.atAnyNode(() -> prove(about, wait), LogClient::reportsDeletion);
        LogRange range = LogRange.selection(proven.claim()).orElseThrow();
        List<LogEntry> entries = List.copyOf(range.entries());
        long first = about.from().orElse(range.oldest());
        return new EntryPage(
                about.log(),
                entries,
                entries.isEmpty()
                        ? Math.max(first, range.newest() + 1)
                        : entries.getLast().index() + 1,
                range.oldest(),
                range.newest(),
                about.key().isEmpty() && range.newest() >= first - 1
                        ? Optional.of(range.previousHash())
                        : Optional.empty(),
                AsOf.of(proven.under(), false));
    }

    private record Unread() {}

    private Outcome.Proven prove(AboutLog about, Duration wait)
            throws RpcErrorException, IOException, InterruptedException {
        try {
            if (!wait.isZero()) {
                // The answer only ends the wait. A node that hides an entry here must still prove where the log ends.
                ObjectNode parameters = readParameters(new AboutLog(about.log(), about.from(), 1), wait);
                client.call("log.read", parameters, wait.multipliedBy(2), Unread.class);
            }
            return verifier.orElseThrow().prove(about, LogClient::reportsDeletion);
        } catch (RpcErrorException e) {
            if (reportsDeletion(e)) {
                // The oldest entry is never deleted, so without an index the claim is false.
                try {
                    proveDeletion(
                            about.log(),
                            about.from().orElse(Long.MAX_VALUE),
                            e.data("oldest").orElse(""));
                } catch (UnprovenException refuted) {
                    throw (IOException) new UnprovenException(String.valueOf(refuted.getMessage())).initCause(e);
                }
            }
            throw e;
        }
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

    private static ObjectNode readParameters(AboutLog about, Duration wait) {
        ObjectNode parameters = Json.object()
                .put("log", about.log())
                .put("limit", about.limit())
                .put("waitMillis", wait.toMillis());
        about.from().ifPresent(index -> parameters.put("from", index));
        about.key().ifPresent(key -> parameters.set("entryKeyHex", Json.parameter(key.toBytes())));
        return LogNames.isPrivate(about.log()) ? parameters.put("disclose", about.disclose()) : parameters;
    }

    private EntryPage ask(AboutLog about, Duration wait) throws RpcErrorException, IOException, InterruptedException {
        String log = about.log();
        // Of several nodes, the first gets only half of the call's time.
        EntryPage page = client.call("log.read", readParameters(about, wait), wait.multipliedBy(2), EntryPage.class);
        List<LogEntry> entries = page.entries();
        long first = about.from().orElse(page.oldest());
        boolean isOtherLog = !LogNames.isShort(log) && !page.log().equals(log);
        if (isOtherLog
                || entries.size() > about.limit()
                || !(about.key().isPresent()
                        ? isSelection(page, first, about)
                        : LogRange.areConsecutive(entries, LogEntry::index, first)
                                && page.next() == first + entries.size())) {
            throw new IOException("the node's entries do not match the request: try another node");
        }
        return page;
    }

    private static boolean isSelection(EntryPage page, long first, AboutLog about) {
        long next = first;
        for (LogEntry entry : page.entries()) {
            if (entry.index() < next || !about.mayHaveTheKey(entry)) {
                return false;
            }
            next = entry.index() + 1;
        }
        return page.next() >= next;
    }
}
