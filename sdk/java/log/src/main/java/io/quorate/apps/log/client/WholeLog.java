package io.quorate.apps.log.client;

import io.quorate.api.text.Quoted;
import io.quorate.protocol.types.Bytes;
import java.util.List;
import java.util.Optional;

/** Checks that the ranges of an export are a whole log, without holding their entries (log.md, Export). Not thread-safe. */
public final class WholeLog {
    private final String name;
    private final long first;

    /** The log's newest index in the state of the first range. */
    private final long newest;

    private final long oldest;
    private final long end;
    private long next;
    private Bytes hash;

    /** Begins with the first range, which must also be {@linkplain #add added}. */
    public WholeLog(LogRange range) {
        this(range, Optional.empty(), Optional.empty());
    }

    /**
     * Like {@link #WholeLog(LogRange)}, for a caller that needs only a part.
     *
     * @param from if present, the ranges may begin at any index. The caller must check {@link #first}
     * @param to if present, they may end at this index
     */
    public WholeLog(LogRange range, Optional<Long> from, Optional<Long> to) {
        this.name = range.log();
        this.oldest = range.oldest();
        this.first = from.isPresent() && !range.entries().isEmpty()
                ? range.entries().getFirst().index()
                : oldest;
        this.newest = range.newest();
        this.end = Math.min(newest, to.orElse(newest));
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
        return next > end;
    }

    /** Whether the entries so far are all that the log had in the state of the first range. */
    public boolean isWhole() {
        return first == oldest && next > newest;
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

    /** How many entries make it complete. */
    public long size() {
        return end - first + 1;
    }

    /** Says which entries there are, as the object of a sentence. */
    public String describe() {
        return (last() < first ? "no entries" : "entries " + first + " to " + last()) + " of log " + Quoted.of(name)
                + (first > 1 && first == oldest ? ", whose earlier entries were deleted" : "");
    }
}
