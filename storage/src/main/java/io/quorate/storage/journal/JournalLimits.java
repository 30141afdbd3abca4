package io.quorate.storage.journal;

/**
 * The size limits of the signing journal's file.
 *
 * @param fullBytes length at which the file should be replaced
 * @param aheadBytes space preallocated after the last entry; also the initial length of a new file
 */
public record JournalLimits(long fullBytes, long aheadBytes) {
    /** The limits of a node: 16 MiB, since each start reads it all, with 4 MiB preallocated. */
    public static final JournalLimits DEFAULT = new JournalLimits(16L << 20, 4L << 20);

    /**
     * Checks the range.
     *
     * @throws IllegalArgumentException if {@code aheadBytes} is not a multiple of 4096 and at least 8192, or {@code
     *     fullBytes} is less than 4096
     */
    public JournalLimits {
        if (aheadBytes < 2L * SegmentHeader.BYTES
                || aheadBytes % SegmentHeader.BYTES != 0
                || fullBytes < SegmentHeader.BYTES) {
            throw new IllegalArgumentException("a journal of " + fullBytes + " bytes, " + aheadBytes + " ahead");
        }
    }
}
