package io.quorate.storage.rocks;

import io.quorate.protocol.port.StorageException;
import io.quorate.storage.BasePath;
import io.quorate.storage.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;

/** Loads RocksDB's native library. This must precede any use of RocksDB, which would choose a directory itself. */
public final class RocksLibrary {
    private static final String PREFIX = "quorate-native-";

    private static boolean loaded;

    private RocksLibrary() {}

    /**
     * Loads it from the system's temporary directory, or from {@code fallback} if that is read-only or mounted noexec.
     */
    public static synchronized void load(Path fallback) {
        if (loaded) {
            return;
        }
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        try {
            loadBelow(temporary);
        } catch (IOException | RuntimeException | UnsatisfiedLinkError first) {
            try {
                loadBelow(fallback);
            } catch (IOException | RuntimeException | UnsatisfiedLinkError e) {
                throw new StorageException(
                        "the database library loads neither from " + temporary + " nor from " + fallback + " ("
                                + (e instanceof IOException io ? BasePath.reason(io) : withoutFile(e))
                                + "): mount one of them writable and without noexec, or name such a directory in"
                                + " QUORATE_JAVA_OPTS=-Djava.io.tmpdir=DIR",
                        e);
            }
        }
        loaded = true;
    }

    /** The file is deleted by now, and its random name would make two attempts look like two problems. */
    private static String withoutFile(Throwable failure) {
        return String.valueOf(failure.getMessage()).replaceAll("[^:]*" + PREFIX + "[^:]*: ", "");
    }

    /** A new directory holds no link. A loaded library needs no file, so it is deleted at once. */
    private static void loadBelow(Path parent) throws IOException {
        Path directory = Files.createTempDirectory(parent, PREFIX);
        try {
            NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
        } finally {
            Directories.delete(directory);
        }
    }
}
