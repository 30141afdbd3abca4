package io.quorate.storage.rocks;

/**
 * Limits for the memory and the open files of the store.
 *
 * @param cacheBytes RocksDB's native memory: cached blocks, indexes, filters and write buffers
 * @param writeBufferBytes the part of that for changes that are not in a table file yet, for all columns together
 * @param checkpointBytes the direct memory of changed state at which a checkpoint begins; half as much again is used
 *     while it is written
 * @param openFiles maximum number of open table files
 */
public record RocksLimits(long cacheBytes, long writeBufferBytes, long checkpointBytes, int openFiles) {

    /** More would save few writes, and lengthen the log that a restart replays. */
    private static final long MAX_BUFFER_BYTES = 192L << 20;

    /** The limits of commands that write a store. */
    public static final RocksLimits DEFAULT = new RocksLimits(48L << 20, 24L << 20, 96L << 20, 256);

    /** The limits for short inspections. These, too, replay the state that a node had in memory. */
    public static final RocksLimits SMALL = new RocksLimits(8L << 20, 4L << 20, 96L << 20, 64);

    public RocksLimits {
        if (writeBufferBytes < 1 << 20
                || cacheBytes < writeBufferBytes
                || checkpointBytes < 1 << 10
                || openFiles < 32) {
            throw new IllegalArgumentException("a database with a cache of " + cacheBytes + " bytes, write buffers of "
                    + writeBufferBytes + ", checkpoints at " + checkpointBytes + " and " + openFiles + " files");
        }
    }

    /** The limits of a store that is being restored in this many bytes outside the heap. It takes no checkpoints. */
    public static RocksLimits forRestoring(long bytes) {
        return new RocksLimits(bytes, bytes / 2, DEFAULT.checkpointBytes, DEFAULT.openFiles);
    }

    /** The limits of a store that may take this many bytes outside the heap. At most half of them are direct memory. */
    public static RocksLimits within(long bytes) {
        long checkpoint = Math.min(bytes / 3, MAX_BUFFER_BYTES);
        long cache = bytes - checkpoint - checkpoint / 2;
        return new RocksLimits(cache, Math.min(cache / 2, MAX_BUFFER_BYTES), checkpoint, DEFAULT.openFiles);
    }
}
