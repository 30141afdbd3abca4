package io.quorate.storage.snapshot;

import io.quorate.protocol.port.BlockStore.Head;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import io.quorate.storage.BasePathLock;
import io.quorate.storage.Directories;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.rocks.RocksLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Creates snapshots of a running node's store. Each snapshot is a separate base path, named by the height of its head.
 * Only the newest few are kept. A snapshot in which a node was started belongs to that node and is never deleted.
 * One that is open, as during an export, is deleted later.
 *
 * <p>A snapshot contains the chain and its state, but neither keys nor signing journal. Immutable files are
 * hard-linked, so a snapshot is created quickly and takes space only as the store changes. Not thread-safe.
 */
public record Snapshots(BasePath base, RocksBlockStore store, ChainId chain) {
    public static final int KEPT = 3;

    private static final Pattern NAME = Pattern.compile("[0-9]{1,19}");
    private static final String UNFINISHED = "unfinished";
    private static final int MAX_ATTEMPTS = 5;

    /** A new copy has only a few blocks to replay, and must not take the direct memory of the running store. */
    private static final RocksLimits CHECK_LIMITS = new RocksLimits(8L << 20, 4L << 20, 1 << 10, 64);

    /** A new snapshot with its newest block. */
    public record Taken(Path path, Head head) {}

    /** A snapshot on disk, with the height of its newest block and the time at which its directory was written. */
    public record Copy(Path path, Height height, Instant created) {}

    /**
     * Creates a snapshot, checks that it can be opened, and deletes the oldest surplus ones.
     *
     * @throws StorageException if it fails; the store remains usable
     */
    public Taken take() {
        Path directory = base.snapshots();
        Path unfinished = directory.resolve(UNFINISHED);
        try {
            Head head = checkpoint(unfinished);
            Path named = directory.resolve(head.block().height().toString());
            if (isUsed(named)) {
                throw new StorageException(
                        "a node was started in " + named + ", where this snapshot belongs: take one at a later height");
            }
            if (!deleteUnlessOpen(named)) {
                throw new StorageException(named + " is in use: take a snapshot at a later height");
            }
            Files.move(unfinished, named);
            List<Path> known =
                    known(directory).stream().filter(path -> !isUsed(path)).toList();
            for (Path old : known.subList(0, Math.max(0, known.size() - KEPT))) {
                deleteUnlessOpen(old);
            }
            return new Taken(named, head);
        } catch (IOException e) {
            throw new StorageException("cannot create a snapshot in " + directory + BasePath.advised(e), e);
        }
    }

    /**
     * Deletes the oldest snapshot that is neither open nor a node's base path, to free the files that only it still holds.
     *
     * @return its path; empty if there is none
     * @throws StorageException if it fails
     */
    public Optional<Path> deleteOldest() {
        try {
            for (Path old : in(base.root())) {
                if (!isUsed(old) && deleteUnlessOpen(old)) {
                    return Optional.of(old);
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new StorageException("cannot delete a snapshot in " + base.snapshots() + BasePath.advised(e), e);
        }
    }

    /** Whether the snapshots take space on the database's disk, as they do unless one of the two directories is a link to another volume. */
    public boolean shareTheDatabasesDisk() {
        try {
            Path directory = BasePath.exists(base.snapshots()) ? base.snapshots() : base.root();
            return Files.getFileStore(directory).equals(Files.getFileStore(base.database()));
        } catch (IOException e) {
            return true;
        }
    }

    /** Whether a node was started in a snapshot. A node always creates a journal. */
    private static boolean isUsed(Path snapshot) {
        return FileSigningJournal.isIn(snapshot);
    }

    /**
     * Creates a checkpoint whose newest block has its own finalization certificate. If all validators started from
     * another one, they could not continue, because none would have the certificate that the next block refers to. A
     * block without its own finalization is normally followed at once by the block that finalized it, so a retry
     * usually succeeds.
     */
    private Head checkpoint(Path target) throws IOException {
        for (int attempts = 0; attempts < MAX_ATTEMPTS; attempts++) {
            Directories.delete(target);
            store.writeState();
            store.checkpoint(target);
            try (BasePath opened = BasePath.open(target);
                    RocksBlockStore copy = RocksBlockStore.open(opened, chain, CHECK_LIMITS)) {
                Head head = copy.head()
                        .orElseThrow(
                                () -> new StorageException("cannot create a snapshot: the chain has no blocks yet"));
                Height height = head.block().height();
                if (height.equals(Height.ZERO) || copy.finalization(height).isPresent()) {
                    return head;
                }
            }
        }
        throw new StorageException(
                "the newest block was finalized by the certificate of a later one, which is not in the store "
                        + "yet: take the snapshot again once it is");
    }

    /** The snapshots of a base path, which may be in use, the oldest first. */
    public static List<Path> in(Path basePath) throws IOException {
        Path directory = basePath.resolve(BasePath.SNAPSHOTS);
        return Files.isDirectory(directory) ? known(directory) : List.of();
    }

    /**
     * Describes the snapshots of a base path, which may be in use, the oldest first.
     *
     * @throws StorageException if they cannot be read
     */
    public static List<Copy> list(Path basePath) {
        List<Copy> copies = new ArrayList<>();
        try {
            for (Path path : in(basePath)) {
                long millis = path.toFile().lastModified();
                if (millis != 0) { // otherwise the node has just deleted it
                    Height height = new Height(Long.parseLong(String.valueOf(path.getFileName())));
                    copies.add(new Copy(path, height, Instant.ofEpochMilli(millis)));
                }
            }
        } catch (IOException e) {
            throw new StorageException("cannot read " + basePath + BasePath.advised(e), e);
        }
        return copies;
    }

    /** The existing snapshots, the oldest first. */
    private static List<Path> known(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(path ->
                            NAME.matcher(String.valueOf(path.getFileName())).matches())
                    .sorted(Comparator.comparingLong(path -> Long.parseLong(String.valueOf(path.getFileName()))))
                    .toList();
        }
    }

    /** Deletes a snapshot; false if it is open, as during an export. */
    private static boolean deleteUnlessOpen(Path snapshot) throws IOException {
        if (!BasePath.isIn(snapshot)) {
            Directories.delete(snapshot); // left by an interrupted deletion
            return true;
        }
        try {
            BasePathLock lock = BasePathLock.exclusive(snapshot);
            try (lock) {
                Directories.delete(snapshot);
            }
            return true;
        } catch (StorageException e) {
            return false;
        }
    }
}
