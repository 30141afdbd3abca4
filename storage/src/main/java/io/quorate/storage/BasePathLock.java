package io.quorate.storage;

import io.quorate.protocol.port.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** The lock on the file {@code lock} of a base path: exclusive for a writer, shared among readers. */
public final class BasePathLock implements AutoCloseable {
    private static final String NAME = "lock";
    private static final int PID_BYTES = 24;

    private final Path root;
    private final FileChannel file;

    private BasePathLock(Path root, FileChannel file) {
        this.root = root;
        this.file = file;
    }

    /** Creates the file if it is missing, and records this process's id in it unless it is a hard link. */
    public static BasePathLock exclusive(Path root) {
        Path path = root.resolve(NAME);
        if (Files.isSymbolicLink(path)) {
            FileChecks.requireNoLinks(root); // names the other links too
        }
        try {
            FileChannel file = FileChannel.open(
                    path,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    LinkOption.NOFOLLOW_LINKS);
            return new BasePathLock(root, file).acquire(false);
        } catch (IOException e) {
            throw new StorageException(
                    "base path " + root + " cannot be written (" + BasePath.reason(e)
                            + "): give this user access or choose another --base-path",
                    e);
        }
    }

    /** Writes nothing. Empty if there is no regular file to lock: then no node runs there. */
    static Optional<BasePathLock> shared(Path root) {
        Path path = root.resolve(NAME);
        if (!Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        try {
            FileChannel file = FileChannel.open(path, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
            return Optional.of(new BasePathLock(root, file).acquire(true));
        } catch (IOException e) {
            throw new StorageException(
                    "cannot read " + path + " (" + BasePath.reason(e) + "): give this user read access", e);
        }
    }

    private BasePathLock acquire(boolean shared) {
        long pid = ProcessHandle.current().pid();
        boolean locked = false;
        try {
            if (!tryLock(shared)) {
                throw new StorageException("base path " + root + " is in use by another process (" + holder()
                        + "): stop it first" + (shared ? "" : ". For a second node, choose another --base-path"));
            }
            if (!shared && !FileChecks.isHardLink(root.resolve(NAME))) {
                file.truncate(0);
                file.write(ByteBuffer.wrap((pid + "\n").getBytes(StandardCharsets.US_ASCII)), 0);
            }
            locked = true;
            return this;
        } catch (OverlappingFileLockException e) {
            throw new StorageException(
                    "base path " + root + " is in use by this process (pid " + pid + "): choose another --base-path",
                    e);
        } catch (IOException e) {
            throw new StorageException(
                    "cannot lock base path " + root + " (" + BasePath.reason(e)
                            + "): choose a --base-path on a local disk with free space",
                    e);
        } finally {
            if (!locked) {
                close();
            }
        }
    }

    private boolean tryLock(boolean shared) throws IOException {
        return file.tryLock(0, Long.MAX_VALUE, shared) != null;
    }

    /** Readers do not record their pid, so the one in the file may be stale. */
    private String holder() throws IOException {
        if (tryLock(true)) {
            return "a reader, such as quorate inspect";
        }
        ByteBuffer bytes = ByteBuffer.allocate(PID_BYTES);
        file.read(bytes, 0);
        String pid = new String(bytes.array(), 0, bytes.position(), StandardCharsets.US_ASCII).strip();
        return "pid " + (pid.matches("[0-9]+") ? pid : "unknown");
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new StorageException("cannot unlock base path " + root + ": " + BasePath.reason(e), e);
        }
    }
}
