package io.quorate.storage.state;

import io.quorate.protocol.checkpoint.StateDisk;
import io.quorate.protocol.types.Height;
import io.quorate.storage.Records;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;

/** Keeps checkpoints in {@link Column#STATE}, and their log in {@link Column#RECENT}. Thread-safe. */
final class RocksStateDisk implements StateDisk {
    /** The log is read in parts of about this size. */
    private static final int PART_BYTES = 1 << 19;

    private final Database database;

    /** Shared while the database is copied, and exclusive while the log is truncated. */
    private final ReadWriteLock truncation = new ReentrantReadWriteLock();

    RocksStateDisk(Database database) {
        this.database = database;
    }

    @Override
    public void sync() {
        database.sync();
    }

    @Override
    public void write(Iterator<Change> changes) {
        database.ingest(Column.STATE, changes);
    }

    @Override
    public void truncateLog(Height last) {
        truncation.writeLock().lock();
        try (Database.Changes changed = database.new Changes()) {
            changed.deleteBelow(Column.RECENT, Records.key(last.next()));
            changed.write();
        } finally {
            truncation.writeLock().unlock();
        }
    }

    @Override
    public void readLog(Height last, Consumer<byte[]> reader) {
        byte[] end = Records.key(last.next());
        List<Database.Entry> read = database.range(Column.RECENT, Records.key(Height.ZERO), end, PART_BYTES);
        while (!read.isEmpty()) {
            read.forEach(block -> reader.accept(block.value()));
            Height reached = Records.height(read.get(read.size() - 1).key());
            read = database.range(Column.RECENT, Records.key(reached.next()), end, PART_BYTES);
        }
    }

    /**
     * Runs a task that copies the database. The log is not truncated meanwhile: the copy could lack both a checkpoint
     * and the changes in it.
     */
    void keepingLog(Runnable task) {
        truncation.readLock().lock();
        try {
            task.run();
        } finally {
            truncation.readLock().unlock();
        }
    }
}
