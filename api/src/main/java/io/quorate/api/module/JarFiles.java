package io.quorate.api.module;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Unpacks a jar in memory, so that a node runs the bytes that it hashed even if the file is rebuilt. Stateless. */
final class JarFiles {
    private static final int MAX_MEBIBYTES = 256;
    private static final int MAX_FILES = 100_000;

    private JarFiles() {}

    /**
     * Reads the files of a jar, by name.
     *
     * @throws IOException if it is no jar, or too large once it is unpacked
     */
    static Map<String, byte[]> unpack(byte[] jar) throws IOException {
        checkSize(jar);
        Map<String, byte[]> entries = new HashMap<>();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                entries.put(entry.getName(), in.readAllBytes());
            }
        }
        if (entries.isEmpty()) {
            throw new IOException("it is not a jar");
        }
        return Collections.unmodifiableMap(entries);
    }

    /** A jar's own sizes may be wrong, so this inflates it without keeping anything. */
    private static void checkSize(byte[] jar) throws IOException {
        long left = (long) MAX_MEBIBYTES << 20;
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (int files = 1; in.getNextEntry() != null; files++) {
                left -= in.skip(left + 1);
                if (left < 0 || files > MAX_FILES) {
                    throw new IOException("it unpacks to more than " + MAX_MEBIBYTES + " MiB or " + MAX_FILES
                            + " files: leave out what the module does not need");
                }
            }
        }
    }
}
