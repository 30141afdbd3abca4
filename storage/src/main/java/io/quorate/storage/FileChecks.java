package io.quorate.storage;

import io.quorate.protocol.port.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the files of a base path that are unsafe to use: see storage.md, Links and read-only access. They are
 * checked in advance, since RocksDB follows every link.
 */
final class FileChecks {
    /** The files written at the top level of a base path, which may also contain the operator's own files. */
    private static final List<String> WRITTEN = List.of(
            "lock",
            "format.new",
            BasePath.EXECUTING,
            BasePath.JOURNAL_MARKER + ".new",
            BasePath.DATABASE_MARKER + ".new",
            BasePath.SEAL + ".new");

    /** The store never writes into such a file of an earlier process, and shares them with snapshots by hard links. */
    private static final Pattern IMMUTABLE = Pattern.compile("[0-9]+\\.(sst|log)|OPTIONS-[0-9]+|ingested|tree-.*");

    private FileChecks() {}

    /**
     * Refuses a base path in which a file that a node writes is a link. Its directories may be links to other volumes.
     */
    static void requireNoLinks(Path root) {
        StringJoiner found = new StringJoiner(", ");
        try {
            for (Path link : links(root)) {
                found.add(root.relativize(link) + " is a " + (Files.isSymbolicLink(link) ? "symbolic" : "hard")
                        + " link");
            }
        } catch (IOException e) {
            throw new StorageException("cannot read base path " + root + BasePath.advised(e), e);
        }
        if (found.length() > 0) {
            throw new StorageException("in base path " + root + ", " + found
                    + ": replace each link with a copy, because writing it would change another file");
        }
    }

    private static List<Path> links(Path root) throws IOException {
        List<Path> written = new ArrayList<>(entries(root).stream()
                .filter(file -> WRITTEN.contains(name(file)))
                .toList());
        for (String directory : List.of(BasePath.DATABASE, BasePath.JOURNAL, BasePath.NETWORK)) {
            written.addAll(entries(root.resolve(directory)));
        }
        List<Path> links = new ArrayList<>();
        for (Path file : written) {
            if (Files.isSymbolicLink(file) || (!IMMUTABLE.matcher(name(file)).matches() && isHardLink(file))) {
                links.add(file);
            }
        }
        Path staging = root.resolve(BasePath.STAGING);
        if (Files.isSymbolicLink(staging)) {
            links.add(staging);
        } else if (Files.isDirectory(staging)) {
            if (Files.isSymbolicLink(staging.resolve(BasePath.DATABASE))) {
                links.add(staging.resolve(BasePath.DATABASE));
            }
            links.addAll(links(staging));
        }
        return links;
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
        String found = files.stream()
                .filter(file -> Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file))
                .map(file -> file + " is not a regular file")
                .collect(Collectors.joining(", "));
        if (!found.isEmpty()) {
            throw new StorageException(found + ": remove each such file, because no node wrote it");
        }
    }

    static boolean isHardLink(Path file) throws IOException {
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                && (int) Files.getAttribute(file, "unix:nlink", LinkOption.NOFOLLOW_LINKS) > 1;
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
