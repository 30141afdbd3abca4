package io.quorate.storage.snapshot;

import io.quorate.protocol.port.StagingStore;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import io.quorate.storage.Directories;
import io.quorate.storage.rocks.RocksLimits;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory {@code restoring} of a base path, in which a {@link StoreRestorer} builds a store. Once that is sealed,
 * {@link #install} moves it to its place. A crash at any point leaves the old store or the sealed one. Not thread-safe.
 *
 * @param limits those of the store while it is being restored
 */
public record StagingDirectory(BasePath base, ChainId chain, RocksLimits limits) implements StagingStore.Area {
    private static final String CURRENT = "CURRENT";

    /** The directory for a command, or for a caller that does not open the store. */
    public StagingDirectory(BasePath base, ChainId chain) {
        this(base, chain, RocksLimits.DEFAULT);
    }

    static Path in(BasePath base) {
        return base.root().resolve(BasePath.STAGING);
    }

    @Override
    public boolean exists() {
        return BasePath.exists(in(base));
    }

    @Override
    public StoreRestorer open() {
        return StoreRestorer.open(base, chain, limits);
    }

    @Override
    public void discard() {
        try {
            // The seal is deleted first, so that a store that is half deleted at a crash is never installed.
            if (Files.deleteIfExists(in(base).resolve(BasePath.SEAL))) {
                BasePath.syncNames(in(base));
            }
            Directories.delete(in(base));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** The height of the store that waits to be installed, if there is one. */
    public Optional<Height> sealed() {
        Path seal = in(base).resolve(BasePath.SEAL);
        if (!BasePath.exists(seal)
                || !BasePath.exists(in(base).resolve(BasePath.DATABASE).resolve(CURRENT))) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Height(Long.parseLong(Files.readString(seal).strip())));
        } catch (IOException | IllegalArgumentException e) {
            throw new StorageException(
                    "cannot read " + seal + ": delete " + in(base) + " to fetch the snapshot again", e);
        }
    }

    /** Replaces the base path's store, which must be closed, by the sealed one. Journal and keys are not touched. */
    public void install() {
        Path sealed = in(base).resolve(BasePath.DATABASE);
        if (BasePath.hasSideEntries(in(base))) {
            BasePath.markSideEntries(base.root());
        }
        try {
            if (moveAway(base.database())) {
                Files.move(sealed, base.database(), StandardCopyOption.ATOMIC_MOVE);
                BasePath.syncNames(base.root());
            } else {
                copyToOtherVolume(sealed, base.database());
            }
        } catch (IOException e) {
            throw new StorageException("cannot write " + base.database() + BasePath.advised(e), e);
        }
        discard();
    }

    /** Returns false for a link or a mount point, which must stay where the operator has put it. */
    private boolean moveAway(Path database) throws IOException {
        Path replaced = in(base).resolve("replaced");
        Directories.delete(replaced);
        if (Files.isSymbolicLink(database)) {
            return false;
        }
        try {
            if (BasePath.exists(database)) {
                Files.move(database, replaced, StandardCopyOption.ATOMIC_MOVE);
            }
            return true;
        } catch (FileSystemException e) {
            return false;
        }
    }

    /** A database exists only with its file {@code CURRENT}, so that is deleted first and written last. */
    private void copyToOtherVolume(Path sealed, Path database) throws IOException {
        base.unmarkDatabase();
        Files.deleteIfExists(database.resolve(CURRENT));
        BasePath.syncNames(database);
        for (Path old : filesIn(database)) {
            Files.delete(old);
        }
        for (Path file : filesIn(sealed)) {
            if (!file.endsWith(CURRENT)) {
                Path copy = Files.copy(file, database.resolve(sealed.relativize(file)));
                try (FileChannel content = FileChannel.open(copy, StandardOpenOption.READ)) {
                    content.force(true);
                }
            }
        }
        BasePath.syncNames(database);
        BasePath.writeDurably(database, CURRENT, Files.readString(sealed.resolve(CURRENT)));
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(Files::isRegularFile).toList();
        }
    }

    private StorageException failed(IOException e) {
        return new StorageException("cannot write " + in(base) + BasePath.advised(e), e);
    }
}
