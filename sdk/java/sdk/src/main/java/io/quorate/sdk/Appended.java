package io.quorate.sdk;

/**
 * It is proven that an entry is in its log, in a final block.
 *
 * @param index the entry's place in the log, from 1
 * @param id the id that the caller gave the entry, or else the one that the client has chosen
 * @param status whether this call has appended it
 */
public record Appended(long index, String id, Status status) implements AppendOutcome {
    /** How an entry came to be in the log. It is there once in either case. */
    public enum Status {
        /** The last attempt of this call has appended it. */
        NEW,
        /** An earlier call or attempt has appended it, with the same id and data. */
        REPEATED
    }
}
