package io.quorate.storage;

import io.quorate.protocol.port.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the files of a base path that are unsafe to use: see storage.md, Links and read-only access. They are
 * checked in advance, since RocksDB follows every link.
 */
final class FileChecks {
    /** The files written at the top level of a base path, which may also contain the operator's own files. */
    private static final List<String> WRITTEN =
            List.of("lock", "format.new", BasePath.JOURNAL_MARKER + ".new", BasePath.SEAL + ".new");

    /** The store never writes into such a file of an earlier process, and shares them with snapshots by hard links. */
    private static final Pattern IMMUTABLE = Pattern.compile("[0-9]+\\.(sst|log)|OPTIONS-[0-9]+|ingested|tree-.*");

    private FileChecks() {}

    /** Refuses a base path in which a file that a node writes is a link. Its directories may be links to other volumes. */
    static void requireNoLinks(Path root) {
        try {
            for (Path file : entries(root)) {
                if (WRITTEN.contains(name(file))) {
                    requireNoLink(file);
                }
            }
            for (String directory : List.of(BasePath.DATABASE, BasePath.JOURNAL, BasePath.NETWORK)) {
                for (Path file : entries(root.resolve(directory))) {
                    requireNoLink(file);
                }
            }
        } catch (IOException e) {
            throw new StorageException("cannot read base path " + root + BasePath.advised(e), e);
        }
        Path staging = root.resolve(BasePath.STAGING);
        for (Path directory : List.of(staging, staging.resolve(BasePath.DATABASE))) {
            if (Files.isSymbolicLink(directory)) {
                throw linked(directory);
            }
        }
        if (Files.isDirectory(staging)) {
            requireNoLinks(staging);
        }
    }

    /** Refuses pipes and devices among the files that are read, since reading one may never end. */
    static void requireNoSpecialFiles(Path root) {
        List<Path> files = new ArrayList<>(List.of(root.resolve(BasePath.JOURNAL_MARKER)));
        try {
            files.addAll(entries(root.resolve(BasePath.DATABASE)));
            files.addAll(entries(root.resolve(BasePath.JOURNAL)));
        } catch (IOException e) {
            throw new StorageException(
                    "cannot read base path " + root + " (" + BasePath.reason(e) + "): give this user read access", e);
        }
        for (Path file : files) {
            if (Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file)) {
                throw new StorageException(file + " is not a regular file, so no node wrote it: remove it");
            }
        }
    }

    private static void requireNoLink(Path file) throws IOException {
        if (Files.isSymbolicLink(file) || (!IMMUTABLE.matcher(name(file)).matches() && isHardLink(file))) {
            throw linked(file);
        }
    }

    static boolean isHardLink(Path file) throws IOException {
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                && (int) Files.getAttribute(file, "unix:nlink", LinkOption.NOFOLLOW_LINKS) > 1;
    }

    static StorageException linked(Path file) {
        return new StorageException(file + " is a " + (Files.isSymbolicLink(file) ? "symbolic" : "hard")
                + " link, and writing it would change another file: replace it with a copy");
    }

    private static List<Path> entries(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
