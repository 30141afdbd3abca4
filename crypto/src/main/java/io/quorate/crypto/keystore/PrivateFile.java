package io.quorate.crypto.keystore;

import io.quorate.crypto.file.TextFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/** Reads and writes files that only their owner may read: keys, tokens, ballots. */
public final class PrivateFile {
    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY_DIRECTORY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
    private static final Set<PosixFilePermission> OTHERS = EnumSet.of(
            PosixFilePermission.GROUP_READ,
            PosixFilePermission.GROUP_WRITE,
            PosixFilePermission.GROUP_EXECUTE,
            PosixFilePermission.OTHERS_READ,
            PosixFilePermission.OTHERS_WRITE,
            PosixFilePermission.OTHERS_EXECUTE);

    private static final int SET_GROUP_ID = 1 << 10;

    private PrivateFile() {}

    /** Creates a directory and its missing parents, accessible to their owner only. */
    public static void createDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory, OWNER_ONLY_DIRECTORY);
        }
    }

    /**
     * Reads a {@linkplain TextFile text file}.
     *
     * @throws FileSystemException with a reason in words, if other users may access it or it has more than {@code
     *     limit} bytes
     */
    public static byte[] read(Path file, int limit) throws IOException {
        if (isOpenToOthers(file)) {
            throw new FileSystemException(
                    file.toString(),
                    null,
                    "it is open to others, who may have read it: run chmod 600 " + file
                            + ", or mount it with mode 0400");
        }
        return TextFile.read(file, limit);
    }

    /**
     * Whether other users of this machine may access a file. Three usual ways to keep a service's secret are allowed:
     * a file of another owner, mostly root, that the service's group may read; a file on a volume of a pod's group;
     * and a file on a read-only mount, as in containers, whose mode cannot be changed.
     */
    private static boolean isOpenToOthers(Path file) throws IOException {
        Set<PosixFilePermission> open = EnumSet.copyOf(OTHERS);
        open.retainAll(Files.getPosixFilePermissions(file));
        boolean passedByOwner = open.equals(Set.of(PosixFilePermission.GROUP_READ)) && !isOwn(file);
        return Files.isRegularFile(file)
                && !open.isEmpty()
                && !passedByOwner
                && !Files.getFileStore(file).isReadOnly()
                && !isOnGroupVolume(file);
    }

    /**
     * Whether a file is as Kubernetes leaves it whenever it mounts a volume for a pod with an {@code fsGroup}: of mode
     * 0660, in a directory that passes on its group.
     */
    private static boolean isOnGroupVolume(Path file) throws IOException {
        return Files.getPosixFilePermissions(file).equals(PosixFilePermissions.fromString("rw-rw----"))
                && ((int) Files.getAttribute(file.toRealPath().resolveSibling("."), "unix:mode") & SET_GROUP_ID) != 0;
    }

    /** Whether the user of this process owns a file. Returns true where {@code /proc} is missing. */
    private static boolean isOwn(Path file) throws IOException {
        Path self = Path.of("/proc/self");
        return Files.notExists(self) || Files.getOwner(self).equals(Files.getOwner(file));
    }

    /**
     * Creates a file atomically and durably. It never exists with another mode or partial content.
     *
     * @return the file
     * @throws FileAlreadyExistsException if the file exists, even if another process creates it at the same time
     */
    public static Path write(Path file, byte[] content) throws IOException {
        return store(file, content, false);
    }

    /** Replaces a file atomically and durably, so that a crash leaves either its old or its new content. */
    public static void replace(Path file, byte[] content) throws IOException {
        store(file, content, true);
    }

    private static Path store(Path file, byte[] content, boolean replace) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null) {
            throw new IllegalStateException("the path has no parent directory");
        }
        Path temporary = Files.createTempFile(directory, ".tmp-", "", OWNER_ONLY);
        try {
            try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                ByteBuffer buffer = ByteBuffer.wrap(content);
                while (buffer.hasRemaining()) {
                    channel.write(buffer);
                }
                channel.force(true);
            }
            if (replace) {
                Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            } else {
                publish(temporary, file);
            }
        } finally {
            Files.deleteIfExists(temporary);
        }
        syncDirectory(directory);
        return file;
    }

    /** Makes the names of a directory's files durable. */
    public static void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /**
     * Gives a complete file or directory a name that is not taken. The caller deletes what remains of the old name.
     *
     * @throws FileAlreadyExistsException if it is taken
     */
    public static void publish(Path temporary, Path file) throws IOException {
        try {
            // A rename would overwrite a file that another process has just created.
            Files.createLink(file, temporary);
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (FileSystemException | UnsupportedOperationException e) {
            // A directory, or a file system without links, as on most memory sticks.
            Files.move(temporary, file);
        }
    }
}
