package io.quorate.storage;

import io.quorate.crypto.file.FilePresence;
import io.quorate.protocol.port.StorageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory with all data of a node. It is locked while this object is open.
 *
 * <p>New directories get mode 0700; existing ones keep their mode. Thread-safe.
 */
public final class BasePath implements AutoCloseable {
    /** The file that identifies the signing journal. */
    public static final String JOURNAL_MARKER = "journal.id";

    /** The file that shows that {@link #DATABASE} has held a database. */
    static final String DATABASE_MARKER = "db.id";

    /** The file that says which modules the node is running at this moment. */
    public static final String EXECUTING = "executing";

    /** The directory in which a snapshot is restored. */
    public static final String STAGING = "restoring";

    /** The file in {@link #STAGING} that holds the height of a complete store. */
    public static final String SEAL = "sealed";

    /** The version of a new base path's layout. */
    static final int FORMAT = 4;

    /** The version once the database has side entries, of which 0.7.0 knows nothing. */
    private static final int FORMAT_WITH_SIDE_ENTRIES = 5;

    private static final String FORMAT_FILE = "format";
    private static final String FORMAT_PREFIX = "quorate data format ";
    private static final int FORMAT_MAX_BYTES = 64;
    public static final String DATABASE = "db";
    private static final String KEYSTORE = "keystore";
    public static final String SNAPSHOTS = "snapshots";
    static final String JOURNAL = "journal";
    static final String NETWORK = "net";
    private static final List<String> DIRECTORIES = List.of(DATABASE, JOURNAL, KEYSTORE, NETWORK);
    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private final Path root;
    private final Optional<BasePathLock> lock;
    private final boolean readOnly;

    private BasePath(Path root, Optional<BasePathLock> lock, boolean readOnly) {
        this.root = root;
        this.lock = lock;
        this.readOnly = readOnly;
    }

    public static boolean isIn(Path directory) {
        return exists(directory.resolve(FORMAT_FILE)) && Files.isRegularFile(directory.resolve(FORMAT_FILE));
    }

    /**
     * {@linkplain #lock Locks} a base path and {@linkplain #create creates} what it lacks.
     */
    public static BasePath open(Path path) {
        return lock(path).closedOnFailure(BasePath::create);
    }

    /**
     * Locks a base path for writing. Writes only the lock file, so that the caller can still refuse it unchanged.
     *
     * @throws StorageException if another process uses it, it is not writable, its format is unknown, or a file that
     *     would be written is a link
     */
    public static BasePath lock(Path path) {
        Path root = path.toAbsolutePath().normalize();
        makeDirectory(root);
        checkFormat(root); // before the lock file is written
        return new BasePath(root, Optional.of(BasePathLock.exclusive(root)), false).closedOnFailure(base -> {
            checkFormat(root); // another process may have created the base path meanwhile
            FileChecks.requireNoLinks(root);
        });
    }

    /**
     * Opens a base path, which may be another party's, for reading. Needs no write access, and keeps a node from
     * starting there.
     *
     * @throws StorageException if it is not a base path, a node uses it, or its format is unknown
     */
    public static BasePath openReadOnly(Path path) {
        Path root = path.toAbsolutePath().normalize();
        if (!isIn(root)) {
            throw new StorageException(root + " is not a node's base path: check the directory");
        }
        return new BasePath(root, BasePathLock.shared(root), true).closedOnFailure(base -> {
            checkFormat(root);
            FileChecks.requireNoSpecialFiles(root);
        });
    }

    private BasePath closedOnFailure(Consumer<BasePath> step) {
        try {
            step.accept(this);
            return this;
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Creates the format file and the directories, where they are missing. Whatever opens a part for writing calls it
     * first.
     */
    public void create() {
        if (readOnly) {
            throw new IllegalStateException("base path " + root + " is open read-only");
        }
        if (!isIn(root)) {
            mark(root);
        }
        if (!exists(database())) {
            // The operator has moved the database away, which a disk that is not mounted cannot do.
            unmarkDatabase();
        }
        DIRECTORIES.forEach(directory -> makeDirectory(root.resolve(directory)));
    }

    /** Records that the database is missing on purpose, for {@link #requireDisks}. */
    public void unmarkDatabase() {
        try {
            if (Files.deleteIfExists(root.resolve(DATABASE_MARKER))) {
                syncNames(root);
            }
        } catch (IOException e) {
            throw new StorageException("cannot delete " + root.resolve(DATABASE_MARKER) + advised(e), e);
        }
    }

    /** Records that a database has been created here, for {@link #requireDisks}. */
    public void markDatabase() {
        if (!exists(root.resolve(DATABASE_MARKER))) {
            writeDurably(root, DATABASE_MARKER, "The directory db has held a database.\n");
        }
    }

    /**
     * Checks that no directory of the base path is on a disk that seems not to be mounted.
     *
     * @throws StorageException if one is a link without a target, or if the directory of the database has lost it
     */
    public void requireDisks() {
        Stream.concat(DIRECTORIES.stream(), Stream.of(SNAPSHOTS)).forEach(name -> exists(root.resolve(name)));
        Path marker = root.resolve(DATABASE_MARKER);
        if (exists(marker) && exists(database()) && !hasDatabase()) {
            throw new StorageException(database() + " has no database, although this node had one there: mount its"
                    + " disk; if the database is lost, delete " + marker + ", and the node fetches the blocks again");
        }
    }

    public static void mark(Path directory) {
        makeDirectory(directory);
        writeDurably(directory, FORMAT_FILE, FORMAT_PREFIX + FORMAT + "\n");
    }

    /** Makes older releases refuse a base path. Call it before its database gets a side entry. */
    public static void markSideEntries(Path directory) {
        if (!hasSideEntries(directory)) {
            makeDirectory(directory);
            writeDurably(directory, FORMAT_FILE, FORMAT_PREFIX + FORMAT_WITH_SIDE_ENTRIES + "\n");
        }
    }

    /** Whether {@link #markSideEntries} was called. */
    public static boolean hasSideEntries(Path directory) {
        Path file = directory.resolve(FORMAT_FILE);
        try {
            return exists(file) && readSmall(file).strip().equals(FORMAT_PREFIX + FORMAT_WITH_SIDE_ENTRIES);
        } catch (IOException e) {
            throw new StorageException("cannot read " + file + advised(e), e);
        }
    }

    public Path root() {
        return root;
    }

    public Path database() {
        return root.resolve(DATABASE);
    }

    /** Whether a database has been created here. If not, a snapshot can be restored. */
    public boolean hasDatabase() {
        return exists(database().resolve("CURRENT"));
    }

    public Path journal() {
        return root.resolve(JOURNAL);
    }

    /** The directory of the node's keys. Static, because keys are also used while the base path is not open. */
    public static Path keystore(Path root) {
        return root.resolve(KEYSTORE);
    }

    public Path network() {
        return root.resolve(NETWORK);
    }

    public Path snapshots() {
        return root.resolve(SNAPSHOTS);
    }

    /**
     * Where to unpack a native library if the temporary directory fails. No code is loaded from another party's
     * directory.
     */
    public Path libraryFallback() {
        return readOnly ? Path.of(System.getProperty("user.home")) : root;
    }

    /** Unlocks the directory. Close everything that uses files in it first. */
    @Override
    public void close() {
        lock.ifPresent(BasePathLock::close);
    }

    private static void makeDirectory(Path directory) {
        try {
            if (Files.isDirectory(directory)) {
                return;
            }
            boolean posix =
                    directory.getFileSystem().supportedFileAttributeViews().contains("posix");
            List<Path> missing = new ArrayList<>();
            for (Path above = directory; above != null && !exists(above); above = above.getParent()) {
                missing.add(above);
            }
            Files.createDirectories(directory, posix ? new FileAttribute<?>[] {OWNER_ONLY} : new FileAttribute<?>[0]);
            for (Path made : missing) {
                // sync the parent, or a power loss could remove the new directory with the journal in it
                syncNames(made.resolveSibling(""));
            }
        } catch (FileAlreadyExistsException e) {
            throw new StorageException(
                    "base path: " + e.getFile() + " is a file, not a directory: choose another --base-path", e);
        } catch (IOException e) {
            throw new StorageException(
                    "cannot create directory " + directory + " (" + reason(e)
                            + "): choose a --base-path you can write to",
                    e);
        }
    }

    /**
     * Whether a file or directory exists.
     *
     * @throws StorageException if that is unknown; see {@link FilePresence}
     */
    public static boolean exists(Path path) {
        try {
            return FilePresence.exists(path);
        } catch (FilePresence.MissingTargetException e) {
            throw new StorageException(reason(e), e);
        } catch (IOException e) {
            throw new StorageException("cannot reach " + path + advised(e), e);
        }
    }

    public static void syncNames(Path directory) throws IOException {
        try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    /**
     * Checks that a directory has this program's format, or no data yet. Writes nothing, and needs no lock.
     *
     * @throws StorageException if not
     */
    public static void checkFormat(Path root) {
        Path file = root.resolve(FORMAT_FILE);
        String known = FORMAT_PREFIX + FORMAT;
        try {
            String found = readSmall(file).strip();
            if (!found.matches("quorate [a-z ]+ [0-9]+")) {
                // The text is not shown: another party's file may be a link to a secret.
                throw new StorageException(file + " names no format: restore that file (\"" + known
                        + "\" in this version) or check the directory");
            }
            if (!found.equals(known) && !found.equals(FORMAT_PREFIX + FORMAT_WITH_SIDE_ENTRIES)) {
                throw new StorageException("base path " + root + " has format '" + found + "' but this program knows '"
                        + known + "' and " + FORMAT_WITH_SIDE_ENTRIES
                        + ": use the version of quorate that wrote it, or choose another --base-path");
            }
        } catch (NoSuchFileException e) {
            refuseUnmarkedData(root);

        } catch (IOException e) {
            throw new StorageException("cannot read " + file + advised(e), e);
        }
    }

    private static String readSmall(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(FORMAT_MAX_BYTES), StandardCharsets.UTF_8);
        }
    }

    /** Refuses a directory that has data but no format file, since the format of the data is unknown. */
    private static void refuseUnmarkedData(Path root) {
        for (Path data : List.of(root.resolve(DATABASE), root.resolve(JOURNAL))) {
            if (!Files.isDirectory(data)) {
                continue;
            }
            try (Stream<Path> entries = Files.list(data)) {
                if (entries.findAny().isPresent()) {
                    throw new StorageException("base path " + root + " holds data but its '" + FORMAT_FILE
                            + "' file is missing: restore that file (\"" + FORMAT_PREFIX + FORMAT
                            + "\") or choose another --base-path");
                }
            } catch (IOException e) {
                throw new StorageException("cannot read " + data + advised(e), e);
            }
        }
    }

    /** Writes a small file atomically and durably. */
    public static void writeDurably(Path directory, String name, String text) {
        Path temporary = directory.resolve(name + ".new");
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
            Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            syncNames(directory);
        } catch (IOException e) {
            throw new StorageException(
                    "cannot write " + directory.resolve(name) + " (" + reason(e)
                            + "): free disk space or choose another --base-path",
                    e);
        }
    }

    /** The cause and the remedy of a file error, for the end of a message. */
    public static String advised(@Nullable String reason) {
        String words = String.valueOf(reason).toLowerCase(Locale.ROOT);
        String advice = "check the disk and its free space";
        if (words.contains("permission denied")) {
            advice = "give all files of the base path to the user who runs the node (chown -R)";
        } else if (words.contains("read-only file system")) {
            advice = "check the disk and how it is mounted; under systemd, add its mount point to ReadWritePaths= with"
                    + " systemctl edit";
        }
        return " (" + reason + "): " + advice;
    }

    public static String advised(IOException e) {
        return advised(reason(e));
    }

    /** The reason of an exception in words. The message of a file system exception may be only a path. */
    public static String reason(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "permission denied";
        }
        String message = e.getMessage();
        if (e instanceof FileSystemException files && files.getReason() != null) {
            return files.getReason();
        }
        return message == null ? e.getClass().getSimpleName() : message;
    }
}
