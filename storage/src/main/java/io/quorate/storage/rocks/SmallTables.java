package io.quorate.storage.rocks;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.rocksdb.SstFileMetaData;

/**
 * Adjacent tables that are worth merging. Each flush and each snapshot adds a table to the columns of blocks, and RocksDB never merges tables
 * that do not overlap. So an archive would have millions of files after some years.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record SmallTables(byte[] firstKey, byte[] lastKey) {

    /** Half the size of the tables that a compaction writes. */
    private static final long SMALL_BYTES = 32 << 20;

    private static final int MAX_TABLES = 64;
    private static final long MAX_BYTES = 8 * SMALL_BYTES;

    /** Returns the first run of small tables that has reached one of the two limits. */
    static Optional<SmallTables> find(List<SstFileMetaData> column) {
        List<SstFileMetaData> tables = column.stream()
                .sorted(Comparator.comparing(SstFileMetaData::smallestKey, Arrays::compareUnsigned))
                .toList();
        int first = 0;
        long bytes = 0;
        for (int last = 0; last < tables.size(); last++) {
            long size = tables.get(last).size();
            bytes += size;
            if (size >= SMALL_BYTES) {
                first = last + 1;
                bytes = 0;
            } else if (last + 1 - first == MAX_TABLES || bytes >= MAX_BYTES) {
                return Optional.of(new SmallTables(
                        tables.get(first).smallestKey(), tables.get(last).largestKey()));
            }
        }
        return Optional.empty();
    }
}
