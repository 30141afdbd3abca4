package io.quorate.sdk;

import io.quorate.apps.log.client.EntryHeader;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.LogPosition;
import io.quorate.protocol.types.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An entry of a log, which a receipt has proven. Immutable. */
public final class ProvenEntry {
    private final LogEntry entry;
    private final LogPosition position;

    ProvenEntry(LogEntry entry, LogPosition position) {
        this.entry = entry;
        this.position = position;
    }

    /** Its place in the log, from 1. */
    public long index() {
        return entry.index();
    }

    /**
     * False if it is an entry of a private log that its writer has not encrypted properly, which is the node's word. {@link #data}, {@link #text}, {@link #key}
     * and {@link #headers} then throw an {@link IllegalStateException}. A consumer can report it, and go on.
     */
    public boolean isReadable() {
        return !entry.isSealed();
    }

    private LogEntry readable() {
        if (entry.isSealed()) {
            throw new IllegalStateException("entry " + index() + " cannot be decrypted: check isReadable(), and ask "
                    + member() + " what it has appended");
        }
        return entry;
    }

    /** A copy of its data. */
    public byte[] data() {
        return readable().dataHex().toBytes();
    }

    /** Its data as UTF-8, with U+FFFD in place of bytes that are not. */
    public String text() {
        return readable().data().orElseGet(entry.dataHex()::toText);
    }

    /** The id with which it was appended, if any. */
    public Optional<String> id() {
        return entry.id();
    }

    /** A copy of its key, if it has one. */
    public Optional<byte[]> key() {
        return readable().entryKeyHex().map(Bytes::toBytes);
    }

    /** Its headers, in their order. */
    public List<EntryHeader> headers() {
        return readable().headers().orElse(List.of());
    }

    /** The producer that has numbered it, if any. */
    public Optional<String> producer() {
        return entry.producer();
    }

    /** The number that its producer has given it. */
    public Optional<Long> sequence() {
        return entry.sequence();
    }

    /** The member that has appended it. */
    public String member() {
        return entry.member();
    }

    /** The height of the block that has appended it. */
    public long height() {
        return entry.height().number();
    }

    /** The time of that block. */
    public Instant time() {
        return Instant.ofEpochMilli(entry.timeMillis().millis());
    }

    /** The position of a reader that has processed it. Store its {@code toString()}, which {@link LogPosition#parse} reads. */
    public LogPosition position() {
        return position;
    }

    /** Two entries are equal if they are the same entry of the same history. */
    @Override
    public boolean equals(Object other) {
        return other instanceof ProvenEntry that && position.equals(that.position);
    }

    @Override
    public int hashCode() {
        return position.hashCode();
    }

    /** Leaves out the data, which may be long or secret. */
    @Override
    public String toString() {
        return "entry " + index() + " by " + member() + ", " + entry.dataHex().length() + " bytes";
    }
}
