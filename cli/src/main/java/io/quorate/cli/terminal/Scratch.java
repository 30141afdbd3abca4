package io.quorate.cli.terminal;

import io.quorate.node.errors.FileErrors;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A private, hidden directory. It is deleted when it is closed, or when a signal such as Ctrl-C ends the process. */
public final class Scratch implements AutoCloseable {
    private static final int MAX_ATTEMPTS = 100;

    /** Guarded by the class. A command has only a few at a time. */
    private static final List<Scratch> OPEN = new ArrayList<>();

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(Scratch::closeAll, "delete-scratch"));
        } catch (IllegalStateException e) {
            // The signal has come, and a command that waits for it, such as bench, writes its last result.
        }
    }

    private final Path path;

    private Scratch(Path path) {
        this.path = path;
    }

    /** Creates one on the file system of a file, in its directory. */
    public static synchronized Scratch beside(Path file) throws IOException {
        Scratch scratch =
                new Scratch(Files.createTempDirectory(file.toAbsolutePath().resolveSibling(""), ".quorate-"));
        OPEN.add(scratch);
        return scratch;
    }

    /** Creates one in the system's temporary directory. */
    public static Scratch temporary() {
        return FileErrors.explain(
                "cannot create a temporary directory",
                () -> beside(Path.of(System.getProperty("java.io.tmpdir"), "any")));
    }

    public Path path() {
        return path;
    }

    /** Runs work on the whole content. The command's thread goes on during a shutdown, when files are deleted. */
    <T> T whileIntact(FileErrors.FileWork<T> work) throws IOException {
        synchronized (Scratch.class) {
            if (!OPEN.contains(this)) {
                throw new IOException("interrupted");
            }
            return work.run();
        }
    }

    private static synchronized void closeAll() {
        OPEN.forEach(Scratch::block);
        OPEN.clear();
    }

    /** Puts a file in place of the directory, which the command's thread may still be filling, or would create again. */
    private void block() {
        path.toFile().deleteOnExit(); // after all shutdown hooks
        for (int attempt = 0; attempt < MAX_ATTEMPTS && !Files.isRegularFile(path); attempt++) {
            delete(path);
            try {
                Files.createFile(path);
            } catch (IOException e) {
                // The directory has got a new entry meanwhile.
            }
        }
    }

    @Override
    public void close() {
        synchronized (Scratch.class) {
            OPEN.remove(this);
            delete(path);
        }
    }

    /** Deletes a file or a directory with its content, as far as it can. It follows no link. */
    public static void delete(Path path) {
        File[] entries = Files.isSymbolicLink(path) ? null : path.toFile().listFiles();
        if (entries != null) {
            List.of(entries).forEach(entry -> delete(entry.toPath()));
        }
        var _ = path.toFile().delete();
    }
}
