package io.quorate.apps.log.client;

import com.google.protobuf.ByteString;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.ProducerNames;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;

/**
 * A producer of one log, as its process knows it (log.md, Producers). The chain keeps the order of its entries by their numbers, so that many
 * calls can be under way. Thread-safe, but the caller must send the entries in the order in which it has numbered them.
 */
public final class LogProducer {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int RANDOM_BYTES_OF_NAME = 12;

    /** A temporary producer is replaced long before the chain could forget it. */
    private static final Duration MAX_AGE = Duration.ofHours(1);

    /** A chain that has refused producers is not asked again before this time has passed. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final String name;
    private final ByteString session;
    private long usableUntilMillis = System.currentTimeMillis() + MAX_AGE.toMillis();
    private long lastGiven;
    private long lastAppended;
    private boolean isRetired;

    private LogProducer(String name, ByteString session, long last) {
        this.name = name;
        this.session = session;
        this.lastGiven = last;
        this.lastAppended = last;
    }

    /** A new producer whose entries have ids too, with which any process of the member can repeat them. It needs no opening. */
    public static LogProducer temporary() {
        return new LogProducer(
                ProducerNames.temporary(System.currentTimeMillis(), random(RANDOM_BYTES_OF_NAME)), ByteString.EMPTY, 0);
    }

    /** A named producer that was opened with a {@linkplain #newSession session}, and has reached a number. */
    public static LogProducer opened(String name, ByteString session, long last) {
        return new LogProducer(ProducerNames.requireNamed(name), session, last);
    }

    /** This producer as it was before its first entry, for repeating the entries that the log has. */
    public LogProducer rewound() {
        return new LogProducer(name, session, 0);
    }

    public static ByteString newSession() {
        return ByteString.copyFrom(random(ProducerNames.SESSION_BYTES));
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    public String name() {
        return name;
    }

    ByteString session() {
        return session;
    }

    public boolean isTemporary() {
        return ProducerNames.isTemporary(name);
    }

    /** Whether further entries should get a new temporary producer. */
    public synchronized boolean isWornOut() {
        return System.currentTimeMillis() > usableUntilMillis;
    }

    /** Gives an entry the next number. Its id is replaced. */
    public synchronized NewEntry number(NewEntry entry) {
        return number(entry, lastGiven + 1);
    }

    /**
     * Gives an entry a number. Its id is replaced. For a named producer, that id is not stored.
     *
     * @throws IllegalArgumentException unless the number is above the last one
     */
    public synchronized NewEntry number(NewEntry entry, long sequence) {
        if (sequence <= lastGiven || sequence > BatchCalls.MAX_SEQUENCE) {
            throw new IllegalArgumentException("the producer " + name + " has reached the number " + lastGiven
                    + ", and the next must be above it, with at most 18 digits, unlike " + sequence);
        }
        lastGiven = sequence;
        return entry.numbered(new ProducerNames.Numbered(name, sequence).id(), new NewEntry.Place(this, sequence));
    }

    /** The number of the last entry that is known to be in the log. */
    public synchronized long lastAppended() {
        return lastAppended;
    }

    /** Tells the producer of the first entries, if they have one, which of them are in the log. */
    public static void confirm(List<NewEntry> entries, List<Appended> outcomes) {
        int count = (int) outcomes.stream()
                .takeWhile(outcome -> outcome.index().isPresent())
                .count();
        if (count > 0) {
            entries.get(count - 1).place().ifPresent(last -> last.producer().reach(last.sequence()));
        }
    }

    private synchronized void reach(long sequence) {
        lastAppended = sequence;
    }

    /** Sends no further numbers, since one may be missing. A temporary producer's entries go on under their ids. */
    public synchronized void retire() {
        isRetired = true;
        usableUntilMillis = Math.min(usableUntilMillis, System.currentTimeMillis() + PAUSE.toMillis());
    }

    public synchronized boolean isRetired() {
        return isRetired;
    }
}
