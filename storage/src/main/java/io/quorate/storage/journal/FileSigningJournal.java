package io.quorate.storage.journal;

import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.ChainId;
import io.quorate.storage.BasePath;
import io.quorate.storage.files.DiskDirectory;
import io.quorate.storage.files.FileDirectory;
import io.quorate.storage.journal.SegmentHeader.Damage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the signing journal in one append-only file, {@code journal/current}. The file is filled with zeros in advance
 * and then overwritten, so that an append does not change its length.
 *
 * <p>Entries are buffered in memory. {@link #sync} writes them as one batch with one write and one fdatasync. {@link
 * SegmentReader} describes the possible states after a crash. {@link #replace} writes a new file, syncs it and renames
 * it over the old one. A background thread prepares zeros and the next file.
 *
 * <p>If the file is a copy, its entries end with a {@linkplain Entry.Doubt doubt} until it is replaced.
 *
 * <p>Only the replica thread may call the methods, except {@link #close}. Never interrupt that thread: an interrupt
 * closes the file, which counts as a failed write. After a failed write or sync every call throws {@link
 * StorageException}, because it is unknown what reached the disk.
 */
public final class FileSigningJournal implements SigningJournal, AutoCloseable {
    private static final long STOP_SECONDS = 30;

    private final JournalFiles files;
    private final JournalLimits limits;
    private final Executor maintenance;
    private final Runnable stopMaintenance;
    private final AtomicReference<@Nullable StorageException> failure = new AtomicReference<>();
    private final AtomicBoolean extending = new AtomicBoolean();
    private final JournalBatch pending;
    private boolean appended;
    /** The size after the last replacement. If that is large, the journal must not be rewritten again at once. */
    private long liveBytes;

    private Segment segment;
    private @Nullable CompletableFuture<FileDirectory.Handle> next;

    private FileSigningJournal(
            JournalFiles files, JournalLimits limits, Executor maintenance, Runnable stopMaintenance, Segment segment) {
        this.files = files;
        this.limits = limits;
        this.pending = new JournalBatch(limits);
        this.maintenance = maintenance;
        this.stopMaintenance = stopMaintenance;
        this.segment = segment;
    }

    /**
     * Opens the journal of a base path, or creates a new one if there is none.
     *
     * @throws StorageException if the journal is damaged, belongs to another chain or base path, or cannot be read or
     *     written
     */
    public static FileSigningJournal open(BasePath base, ChainId chain, JournalLimits limits) {
        base.create();
        ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
            Thread worker = new Thread(task, "journal");
            worker.setDaemon(true);
            return worker;
        });
        try {
            return open(files(base, chain, false), JournalId.random(), limits, thread, () -> stop(thread));
        } catch (StorageException e) {
            stop(thread);
            throw e;
        }
    }

    /**
     * Opens or creates a journal without a thread or randomness, for a simulation. Its marker is in the same directory.
     *
     * @param maintenance runs the work of the background thread
     * @throws StorageException if the journal is damaged, belongs to another chain, or cannot be read or written
     */
    public static FileSigningJournal open(
            FileDirectory directory, ChainId chain, JournalLimits limits, Executor maintenance) {
        JournalFiles files = new JournalFiles(directory, new JournalMarker(directory), chain);
        return open(files, new JournalId(0, 1), limits, maintenance, () -> {});
    }

    private static JournalFiles files(BasePath base, ChainId chain, boolean readOnly) {
        return new JournalFiles(
                new DiskDirectory(base.journal(), readOnly),
                new JournalMarker(new DiskDirectory(base.root(), readOnly)),
                chain);
    }

    /**
     * Reads the journal of a base path, if there is one, and changes nothing.
     *
     * @throws StorageException if a node would refuse it
     */
    public static void verify(BasePath base, ChainId chain) {
        files(base, chain, true).check(entry -> {});
    }

    /**
     * Passes the entries of a journal to a reader, in order, and changes nothing.
     *
     * @throws StorageException if it is missing, or a node would refuse it
     */
    public static void read(BasePath base, ChainId chain, Consumer<Entry> reader) {
        JournalFiles files = files(base, chain, true);
        if (!files.directory().exists(JournalFiles.CURRENT)) {
            throw new StorageException(
                    "the signing journal " + files.describe()
                            + " is missing, so what this validator signed is unknown: see docs/operate/recovery.md#a-disk-is-lost");
        }
        files.check(reader);
    }

    /** Whether {@link #open} would find a journal, and not create one. */
    public static boolean exists(BasePath base) {
        return BasePath.exists(base.journal().resolve(JournalFiles.CURRENT));
    }

    /** Whether opening or reading failed because the content of the journal or its marker is damaged. */
    public static boolean isDamage(StorageException failure) {
        return failure.getCause() instanceof Damage;
    }

    /** Whether opening or reading failed because the journal belongs to another chain or base path. */
    public static boolean isMismatch(StorageException failure) {
        return failure.getCause() instanceof JournalFiles.Mismatch;
    }

    public static boolean isIn(Path basePath) {
        return BasePath.exists(basePath.resolve(BasePath.JOURNAL_MARKER));
    }

    static FileSigningJournal open(
            JournalFiles files, JournalId fresh, JournalLimits limits, Executor maintenance, Runnable stop) {
        return new FileSigningJournal(files, limits, maintenance, stop, files.open(fresh, limits));
    }

    /** Whether the file was copied to its place, as from a backup or from another machine. */
    public boolean isCopy() {
        try {
            return files.isCopy(segment.header());
        } catch (IOException e) {
            throw failed("read", e);
        }
    }

    @Override
    public void recover(Consumer<Entry> reader) {
        check();
        if (appended) {
            throw new IllegalStateException("the journal must be read before the first append");
        }
        try {
            files.read(segment, reader);
        } catch (IOException e) {
            throw failed("read", e);
        }
    }

    @Override
    public void append(Entry entry) {
        check();
        appended = true;
        pending.add(entry);
        if (pending.isFull()) {
            // flushed before the next sync, to bound the memory
            writeBatch();
        }
    }

    @Override
    public void sync() {
        check();
        if (!pending.isEmpty()) {
            writeBatch();
        }
    }

    @Override
    public boolean isFull() {
        return segment.end() >= Math.max(limits.fullBytes(), 2 * liveBytes);
    }

    /** {@inheritDoc} Unsynced entries are discarded, too. */
    @Override
    public void replace(List<Entry> live) {
        check();
        appended = true;
        pending.clear();
        Segment old = segment;
        try {
            Segment fresh = old.beginNext(
                    nextFile(),
                    files.header(old.header().journal(), old.header().number() + 1, limits));
            for (Entry entry : live) {
                pending.add(entry);
                if (pending.isFull()) {
                    writeTo(fresh);
                }
            }
            if (!pending.isEmpty()) {
                writeTo(fresh);
            }
            fresh.force();
            files.adopt();
            segment = fresh;
            liveBytes = fresh.end();
        } catch (IOException e) {
            throw failed("replace", e);
        }
        next = null;
        maintenance.execute(() -> background("close", old::close));
        prepare();
    }

    /** Waits for the background thread and closes the file. Unsynced entries are lost. */
    @Override
    public void close() {
        stopMaintenance.run();
        try {
            CompletableFuture<FileDirectory.Handle> prepared = next;
            if (prepared != null && prepared.isDone() && !prepared.isCompletedExceptionally()) {
                prepared.join().close();
            }
            segment.close();
        } catch (IOException e) {
            throw failed("close", e);
        } finally {
            failure.compareAndSet(null, new StorageException("the signing journal is closed"));
        }
    }

    private void writeBatch() {
        try {
            writeTo(segment);
            segment.force();
        } catch (IOException e) {
            throw failed("write", e);
        }
        prepare();
    }

    private void writeTo(Segment to) throws IOException {
        to.write(pending.bytes(), pending.size());
        pending.clear();
    }

    /** Asks the background thread to preallocate more space, or the next file, if that will be needed soon. */
    private void prepare() {
        Segment current = segment;
        long ahead = current.end() + limits.aheadBytes();
        if (current.zeroedTo() - current.end() < limits.aheadBytes() / 2 && extending.compareAndSet(false, true)) {
            maintenance.execute(() -> {
                background("extend", () -> current.reserve(ahead));
                extending.set(false);
            });
        }
        if (next == null && current.end() >= limits.fullBytes() / 2) {
            CompletableFuture<FileDirectory.Handle> promise = new CompletableFuture<>();
            next = promise;
            maintenance.execute(() -> {
                try {
                    promise.complete(files.prepare(limits));
                } catch (IOException | RuntimeException | Error e) {
                    // Pass on every failure, or the thread that waits for the file would hang.
                    promise.completeExceptionally(e);
                }
            });
        }
    }

    private FileDirectory.Handle nextFile() throws IOException {
        CompletableFuture<FileDirectory.Handle> prepared = next;
        if (prepared == null) {
            return files.prepare(limits);
        }
        try {
            return prepared.join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause());
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private void background(String what, Work work) {
        try {
            work.run();
        } catch (IOException e) {
            // the next call reports the failure
            failed(what, e);
        }
    }

    private StorageException failed(String what, IOException e) {
        StorageException failed = new StorageException(
                "cannot " + what + " the signing journal " + files.describe() + BasePath.advised(e)
                        + ", then restart the node; nothing more is signed",
                e);
        failure.compareAndSet(null, failed);
        return failed;
    }

    private void check() {
        StorageException failed = failure.get();
        if (failed != null) {
            throw new StorageException("after an earlier failure: " + failed.getMessage(), failed);
        }
    }

    private static void stop(ExecutorService thread) {
        // not shutdownNow: an interrupt during a write would close the file
        thread.shutdown();
        try {
            if (!thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                throw new StorageException("the disk did not finish writing the signing journal within " + STOP_SECONDS
                        + " s: check the disk");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
