package io.quorate.storage.rocks;

/**
 * Limits for the memory and the open files of the database.
 *
 * @param cacheBytes total memory for cached blocks, indexes, filters and write buffers
 * @param writeBufferBytes memory for changes that are not in a table file yet, for all columns together
 * @param openFiles maximum number of open table files
 */
public record RocksLimits(long cacheBytes, long writeBufferBytes, int openFiles) {
    /** The limits of a node: 48 MiB, of which 24 MiB for writes, and 256 files. */
    public static final RocksLimits DEFAULT = new RocksLimits(48L << 20, 24L << 20, 256);

    /** The limits for short inspections: 8 MiB, of which 4 MiB for writes, and 64 files. */
    public static final RocksLimits SMALL = new RocksLimits(8L << 20, 4L << 20, 64);

    /** The limits of a store that may take this many bytes outside the heap, up to half of them as direct buffers. */
    public static RocksLimits within(long bytes) {
        return new RocksLimits(bytes / 2, bytes / 4, DEFAULT.openFiles());
    }

    public RocksLimits {
        if (writeBufferBytes < 1 << 20 || cacheBytes < writeBufferBytes || openFiles < 32) {
            throw new IllegalArgumentException("a database with a cache of " + cacheBytes + " bytes, write buffers of "
                    + writeBufferBytes + " and " + openFiles + " files");
        }
    }
}
