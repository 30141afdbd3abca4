package io.quorate.storage.rocks;

import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.CompactionJobInfo;
import org.rocksdb.RocksDB;
import org.rocksdb.Status;
import org.rocksdb.TableFileCreationInfo;
import org.rocksdb.TableFileCreationReason;

/**
 * Passes the errors of RocksDB's own threads to the {@link Database}. With paranoid checks, RocksDB would refuse all
 * writes once a compaction has read a damaged table. Without them it retries a failed job every second, indefinitely.
 * So an error before {@link #reportTo} is not lost: it recurs.
 */
final class BackgroundErrors extends AbstractEventListener {
    private volatile @Nullable Database database;

    BackgroundErrors() {
        super(EnabledEventCallback.ON_COMPACTION_COMPLETED, EnabledEventCallback.ON_TABLE_FILE_CREATED);
    }

    void reportTo(Database opened) {
        database = opened;
    }

    /** Whether a compaction would fail again. One that was cancelled or lacked space may succeed later. */
    static boolean isPermanent(@Nullable Status status) {
        return status != null
                && (status.getCode() == Status.Code.Corruption
                        || (status.getCode() == Status.Code.IOError && status.getSubCode() != Status.SubCode.NoSpace));
    }

    @Override
    public void onCompactionCompleted(RocksDB rocks, CompactionJobInfo job) {
        Database target = database;
        Status status = job.status();
        if (target != null && isPermanent(status)) {
            Stream.of(Column.values())
                    .filter(column -> Arrays.equals(column.label(), job.columnFamilyName()))
                    .forEach(column -> target.compactionFailed(column, status));
        }
    }

    /** Finds failed flushes. The Java binding of {@code onBackgroundError} throws for some of them. */
    @Override
    public void onTableFileCreated(TableFileCreationInfo table) {
        Status status = table.getStatus();
        boolean failed = status.getCode() == Status.Code.IOError || status.getCode() == Status.Code.Corruption;
        Database target = database;
        if (target != null && failed && table.getReason() == TableFileCreationReason.FLUSH) {
            target.writeFailed(status);
        }
    }
}
