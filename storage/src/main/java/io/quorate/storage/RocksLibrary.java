package io.quorate.storage;

import io.quorate.protocol.port.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.rocksdb.NativeLibraryLoader;

/** Loads RocksDB's native library. This must precede any use of RocksDB, which would choose a directory itself. */
final class RocksLibrary {
    private RocksLibrary() {}

    /** Unpacks the library into this directory. Uses a temporary one if the system runs no code from there. */
    static void load(Path directory) {
        try {
            NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
        } catch (IOException e) {
            throw new StorageException(
                    "cannot unpack the database library into " + directory + " (" + BasePath.reason(e)
                            + "): free disk space or choose another --base-path",
                    e);
        } catch (UnsatisfiedLinkError refused) {
            try {
                loadFromTemporaryDirectory();
            } catch (IOException | UnsatisfiedLinkError e) {
                throw new StorageException(
                        "the database library loads neither from the base path nor from "
                                + System.getProperty("java.io.tmpdir") + " (" + refused.getMessage()
                                + "): mount one of them writable and without noexec, or name such a directory in"
                                + " QUORATE_JAVA_OPTS=-Djava.io.tmpdir=DIR",
                        e);
            }
        }
    }

    /** A loaded library needs no file, so a killed process leaves none. */
    private static void loadFromTemporaryDirectory() throws IOException {
        Path directory = Files.createTempDirectory("quorate-native-");
        try {
            NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
        } finally {
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(directory);
        }
    }
}
