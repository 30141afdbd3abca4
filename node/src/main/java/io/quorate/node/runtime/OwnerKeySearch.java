package io.quorate.node.runtime;

import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.node.health.Finding;
import io.quorate.node.health.FindingCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Looks for an owner key beside a node's files, where the node's intruder would find it (findings.md, An owner key beside the
 * node). One thread searches; any thread may read.
 */
final class OwnerKeySearch {
    private static final int MAX_ENTRIES = 1_000;

    /** More than a key file of any scheme has. */
    private static final int MAX_BYTES = 1 << 16;

    private final List<Path> directories;
    private volatile Optional<Path> found = Optional.empty();

    /** Searches these directories, and those directly in them. */
    OwnerKeySearch(Collection<Path> directories) {
        this.directories = List.copyOf(directories);
    }

    /** Reads the disk. Only the log may name a path. */
    void search() {
        Optional<Path> now = directories.stream()
                .flatMap(directory -> find(directory, 1).stream())
                .findFirst();
        if (now.isPresent() && !now.equals(found)) {
            LoggerFactory.getLogger("quorate.node")
                    .warn("{} holds an owner key, which no node needs: move it off this machine", now.get());
        }
        found = now;
    }

    /** The result of the last search. */
    List<Finding> findings() {
        return found.stream()
                .map(
                        file -> new Finding(
                                FindingCode.OWNER_KEY,
                                "an owner key lies beside this node's files, so whoever breaks into this machine may take over its member",
                                Optional.of(
                                        "move the file that this node's log names, and its passphrase, off this machine, and keep them offline")))
                .toList();
    }

    private static Optional<Path> find(Path directory, int depth) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.limit(MAX_ENTRIES)
                    .flatMap(entry ->
                            (depth > 0 && Files.isDirectory(entry) ? find(entry, depth - 1) : key(entry)).stream())
                    .findFirst();
        } catch (IOException | UncheckedIOException e) {
            return byName(directory, "owner", e);
        }
    }

    private static Optional<Path> key(Path file) {
        if (!file.toString().endsWith(".json") || !Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            return Keystore.purposeOf(SmallFile.read(file, MAX_BYTES))
                    .filter(KeyPurpose.OWNER::equals)
                    .map(owner -> file);
        } catch (IOException e) {
            return byName(file, "owner.json", e);
        }
    }

    /** What belongs to another user is judged by the name that {@code quorate member new} gives it. */
    private static Optional<Path> byName(Path path, String name, Exception failure) {
        return failure instanceof AccessDeniedException && path.endsWith(name) ? Optional.of(path) : Optional.empty();
    }
}
