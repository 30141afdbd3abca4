package io.quorate.apps.log.client;

import io.quorate.api.text.Quoted;
import io.quorate.protocol.types.Bytes;
import java.util.List;

/** Checks that the ranges of an export are a whole log, without holding their entries (log.md, Export). Not thread-safe. */
public final class WholeLog {
    private final String name;
    private final long first;

    /** The log's newest index in the state of the first range. */
    private final long newest;

    private long next;
    private Bytes hash;

    /** Begins with the first range, which must also be {@linkplain #add added}. */
    public WholeLog(LogRange range) {
        this.name = range.log();
        this.first = range.oldest();
        this.newest = range.newest();
        this.next = first;
        this.hash = range.previousHash();
    }

    /**
     * Adds the next range.
     *
     * @throws IllegalArgumentException if it does not continue the earlier ones
     */
    public void add(LogRange range) {
        List<LogEntry> entries = range.entries();
        if (!range.log().equals(name)
                || (entries.isEmpty() ? !isComplete() : entries.getFirst().index() != next)) {
            throw new IllegalArgumentException("entry " + next + " of " + name + " is missing");
        }
        if (!range.previousHash().equals(hash)) {
            throw new IllegalArgumentException(
                    "the entries of " + name + " before index " + next + " are of another history");
        }
        if (!entries.isEmpty()) {
            next += entries.size();
            hash = Bytes.of(entries.getLast().hash().toBytes());
        }
    }

    public boolean isComplete() {
        return next > newest;
    }

    public String name() {
        return name;
    }

    public long first() {
        return first;
    }

    /** The index of the last entry so far; below {@link #first} if there is none. */
    public long last() {
        return next - 1;
    }

    /** How many entries the log had in the state of the first range. */
    public long size() {
        return newest - first + 1;
    }

    /** Says which entries there are, as the object of a sentence. */
    public String describe() {
        return (last() < first ? "no entries" : "entries " + first + " to " + last()) + " of log " + Quoted.of(name)
                + (first > 1 ? ", whose earlier entries were deleted" : "");
    }
}
