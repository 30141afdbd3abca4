package io.quorate.chain.builtin;

import io.quorate.chain.module.Table;
import java.util.Iterator;
import java.util.List;

/**
 * A built-in module that has {@linkplain SideTable side tables}, and says how snapshots carry them. It divides its records into
 * <i>groups</i>, which the proven entries determine. Each group has a key, and the keys of its records lie between that and the next group's.
 */
public interface RecordKeeper {
    /** A state that has all its proven entries. */
    interface WholeState extends SideReader {
        /** The keys of any table from one on, in the order of their bytes. */
        Iterator<String> keys(Table<?> table, String from);
    }

    /**
     * Consecutive groups, with a proof that anybody can check against the proven entries.
     *
     * @param key that of the last group
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Excerpt(byte[] key, byte[] value) {}

    /** The number of all groups. It reads only proven entries. */
    long countGroups(WholeState state);

    /** The keys of every so many groups, without the first. It reads only proven entries. */
    List<byte[]> divide(WholeState state, long groupsInEach);

    /**
     * Reads the groups from a key on, up to another key, which is excluded.
     *
     * @param bytes ends with the group that brings the values to this length
     */
    List<Excerpt> read(WholeState state, byte[] from, byte[] to, int bytes);

    /**
     * Checks an excerpt from an untrusted source, and writes the records of those groups that the state lacks.
     *
     * @return the number of these groups
     * @throws IllegalArgumentException if it is not proven
     */
    long restore(SideStore state, Excerpt excerpt);

    /** Writes all entries of the indexes, given the proven entries and the records. */
    void derive(WholeState state, SideWriter indexes);
}
