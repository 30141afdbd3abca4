package io.quorate.sdk;

import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogAnswers.ListedLog;
import io.quorate.apps.log.client.LogCursor;
import io.quorate.apps.log.client.LogPosition;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.apps.log.client.PageSize;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Identifiers;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogNames;
import io.quorate.protocol.types.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A sequence of entries with the indexes 1, 2, 3 and so on, which all members see alike. Thread-safe.
 *
 * <p><b>Appends</b> return at once, unless the client's {@linkplain QuorateBuilder#bufferBytes buffer} is full, for which there is a
 * {@linkplain QuorateBuilder#maxBlock time limit}. The client sends them in
 * batches, in the order of the calls, and each gets into the log once, whatever nodes fail meanwhile. A future completes when its entry is
 * proven to be in the log, or fails with an {@link AppendException}. Cancelling it, or giving it a timeout, does not withdraw the entry. The callbacks of one log run
 * in the order of the entries, on a thread of the client. If one of them waits, for example for another append, the later ones go on without it.
 *
 * <p>A <b>private log</b>, {@code MEMBER/+NAME}, is used like any other. Your member's node encrypts and decrypts, and the client proves the plain text.
 * It needs a token that names the log, and no key of the client's own.
 *
 * <p>If an append fails, those that wait behind it fail too, unless the reason is a conflict of ids. Append them again with their ids, in their
 * order. Otherwise the next append that would overtake them throws a {@link QuorateException}, and so does the next {@link Quorate#flush} or
 * {@link Quorate#close}, whatever the program has done with the futures. Each throws once in the first thread that calls it, and once in each
 * thread that has lost an entry.
 */
public final class Log {
    private final ChainAccess chain;
    private final Producer producer;
    private final String name;
    private final AppendConditions conditions;

    Log(ChainAccess chain, Producer producer, String name, AppendConditions conditions) {
        this.chain = chain;
        this.producer = producer;
        this.name = name;
        this.conditions = conditions;
    }

    /** The log's full name. */
    public String name() {
        return name;
    }

    /** A view whose appends fail with the code {@code NO_SUCH_LOG} instead of creating the log, so that a misspelt name is noticed. */
    public Log ifExists() {
        return new Log(chain, producer, name, new AppendConditions(conditions.ifRevision(), true));
    }

    /** A view whose appends fail with the code {@code TERMS_CHANGED} unless the log's terms have this revision of {@link #details}. */
    public Log ifRevision(long revision) {
        if (LogNames.isShared(name) || revision < 1) {
            throw new IllegalArgumentException(
                    "only a log that is named MEMBER/NAME has a revision, which is at least 1");
        }
        return new Log(chain, producer, name, new AppendConditions(Optional.of(revision), conditions.ifExists()));
    }

    /** Appends up to 60 KiB under a new id. */
    public CompletableFuture<Appended> append(byte[] data) {
        return append(Event.of(data));
    }

    /** Like {@link #append(byte[])}, for an entry that may have a key and headers. */
    public CompletableFuture<Appended> append(Event event) {
        NewEntry entry = event.unnumbered();
        return add(name, () -> producer.temporaryOf(name).number(entry), entry);
    }

    /** Like {@link #append(String, byte[])}, for an entry that may have a key and headers. */
    public CompletableFuture<Appended> append(String id, Event event) {
        return add(event.withId(id), Optional.empty(), Appended.class);
    }

    /**
     * Opens a named producer of this member, and waits until that is final. It needs version 3 of the module.
     *
     * @param producerName 1 to 256 of the characters {@code A-Z a-z 0-9 . _ -}
     */
    public NamedProducer producer(String producerName) {
        return new NamedProducer(this, producer.open(name, producerName), () -> producer.newLane(name, producerName));
    }

    /** Like {@link #append(byte[])}, for text, which is stored as UTF-8. */
    public CompletableFuture<Appended> append(String text) {
        return append(utf8(text));
    }

    /**
     * Appends an entry unless this member has done so before. Derive the id from the event, and a program that restarts can repeat its appends.
     *
     * @param id 1 to 256 bytes of UTF-8
     */
    public CompletableFuture<Appended> append(String id, byte[] data) {
        return append(id, Event.of(data));
    }

    /** Like {@link #append(String, byte[])}, for text, which is stored as UTF-8. */
    public CompletableFuture<Appended> append(String id, String text) {
        return append(id, utf8(text));
    }

    /** Like {@link #append(String, byte[])}, but only if the entry gets this index. Of several writers that ask for one index, one succeeds. */
    public CompletableFuture<AppendOutcome> appendAt(long index, String id, byte[] data) {
        return add(Event.of(data).withId(id), Optional.of(requireIndex(index)), AppendOutcome.class);
    }

    private static byte[] utf8(String text) {
        return Encoding.utf8(Objects.requireNonNull(text, "text"));
    }

    private <T extends AppendOutcome> CompletableFuture<T> add(NewEntry entry, Optional<Long> ifIndex, Class<T> type) {
        CompletableFuture<T> future = new CompletableFuture<>();
        producer.add(name, new PendingAppend<>(name, conditions, entry, true, ifIndex, type, future), () -> entry);
        return future;
    }

    /** @param numbered numbers the entry once it has its place among the others */
    CompletableFuture<Appended> add(String lane, Supplier<NewEntry> numbered, NewEntry entry) {
        CompletableFuture<Appended> future = new CompletableFuture<>();
        producer.add(
                lane,
                new PendingAppend<>(name, conditions, entry, false, Optional.empty(), Appended.class, future),
                numbered);
        return future;
    }

    /**
     * Reads one entry. The result is empty if it is proven that the log ends before it.
     *
     * @throws GapException if the entry was deleted
     */
    public Optional<ProvenEntry> get(long index) {
        return read(index, 1).stream().findFirst();
    }

    /**
     * Reads consecutive entries. There may be fewer than the limit, but none only if it is proven that the log ends before {@code from}.
     *
     * @throws GapException if the first entry was deleted
     */
    public List<ProvenEntry> read(long from, int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("the limit is at least 1, not " + limit);
        }
        return followFrom(from).next(Duration.ZERO, Math.min(limit, AboutLog.MAX_ENTRIES));
    }

    /**
     * Reads the entries with a key, in their order. Each is proven, but not that the node has left none out. There may be fewer than the limit,
     * so go on after the last one until the result is empty.
     *
     * @param from the lowest index to look at. Deleted entries are passed over
     */
    public List<ProvenEntry> readByKey(byte[] key, long from, int limit) {
        requireIndex(from);
        if (limit < 1) {
            throw new IllegalArgumentException("the limit is at least 1, not " + limit);
        }
        LogCursor cursor = new LogCursor(
                        name,
                        LogPosition.before(from),
                        true,
                        new PageSize(
                                LogAnswers.MAX_PAGE, chain.client().connection().timeout()))
                .selecting(Optional.of(Bytes.of(key)));
        LogAnswers.EntryPage page = chain.retries().read(() -> cursor.next(chain.logs(), limit, Duration.ZERO));
        return page.entries().stream()
                .map(entry -> new ProvenEntry(entry, page.positionAfter(entry)))
                .toList();
    }

    /** Like {@link #readByKey(byte[], long, int)}, for a key that is text. */
    public List<ProvenEntry> readByKey(String key, long from, int limit) {
        return readByKey(utf8(key), from, limit);
    }

    private static long requireIndex(long index) {
        if (index < 1) {
            throw new IllegalArgumentException("an index is at least 1, not " + index);
        }
        return index;
    }

    /** The index of the entry that a member has appended with an id. It is proven if the log still has that entry. That there is none is the node's word. */
    public Optional<Long> find(String member, String id) {
        Identifiers.require("the name of a member", member);
        BatchCalls.requireId(id);
        return chain.retries().read(() -> chain.logs().find(name, member, id));
    }

    /** The log's oldest and newest index, its writers and its terms. They are the node's word. */
    public ListedLog details() {
        return chain.retries().read(() -> chain.logs().get(name)).log();
    }

    /** A consumer that begins with the oldest entry that the log has at its first poll. */
    public LogConsumer follow() {
        return new LogConsumer(chain, name, LogPosition.before(1), true);
    }

    /** A consumer that begins after a position: that of an {@linkplain ProvenEntry#position entry}, or {@link LogPosition#before} an index. */
    public LogConsumer follow(LogPosition after) {
        return new LogConsumer(chain, name, Objects.requireNonNull(after, "after"), false);
    }

    /**
     * A consumer that begins with the entry at an index, and waits for it if the log is shorter. If it was deleted, the first poll throws a {@link
     * GapException}. An index says nothing about the history before it, so resume from a {@linkplain #follow(LogPosition) position}.
     */
    public LogConsumer followFrom(long index) {
        return follow(LogPosition.before(requireIndex(index)));
    }

    /**
     * A consumer that begins after the log's newest entry. Unlike the other consumers, it asks a node at once. It thus gets every entry that is
     * appended after this call, and its {@linkplain LogConsumer#position position} can be stored before the first poll. The end is proven, but
     * a node that lags may show an earlier one, so the consumer may also get some entries that other clients have appended just before.
     */
    public LogConsumer followFromEnd() {
        return follow(chain.retries().read(() -> chain.logs().end(name)));
    }
}
