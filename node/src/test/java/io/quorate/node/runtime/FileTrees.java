package io.quorate.node.runtime;

import io.quorate.crypto.hash.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Copies and compares directories, and fills base paths with links. */
public final class FileTrees {
    /** Names that a node or RocksDB writes, or deletes as obsolete. */
    public static final List<String> WRITTEN = List.of(
            "lock",
            "format.new",
            "journal.id.new",
            "journal/next",
            "net/peers.new",
            "db/LOCK",
            "db/LOG",
            "db/synced-height",
            "db/damaged-tables",
            "db/000000.dbtmp",
            "db/MANIFEST-000999",
            "db/000998.sst.trash",
            "db/000997.log.trash",
            "restoring/lock");

    private FileTrees() {}

    /** How the files of a base path lead to others. */
    public enum Links {
        NONE,
        HARD,
        SYMBOLIC,
        DANGLING,
        DIRECTORIES;

        /** Makes {@code base} a copy of {@code original} that leads into {@code outside} wherever it can. */
        public void copy(Path original, Path base, Path outside) throws IOException {
            FileTrees.copy(original, base);
            Files.createDirectories(outside);
            if (this == NONE) {
                return;
            }
            if (this == DIRECTORIES) {
                for (String name : List.of("db", "journal", "net", "keystore")) {
                    Files.createSymbolicLink(base.resolve(name), Files.move(base.resolve(name), outside.resolve(name)));
                }
                return;
            }
            for (Path file : below(base)) {
                if (Files.isRegularFile(file)) {
                    link(
                            file,
                            Files.move(
                                    file,
                                    outside.resolve(
                                            base.relativize(file).toString().replace('/', '-'))));
                }
            }
            for (String name : WRITTEN) {
                plant(base.resolve(name), outside.resolve("key-" + name.replace('/', '-')));
            }
        }

        /** Replaces one file by a link to a new victim. */
        public void plant(Path file, Path victim) throws IOException {
            if (this != DANGLING) {
                Files.writeString(victim, "the examiner's secret key");
            }
            Files.createDirectories(file.resolveSibling(""));
            Files.deleteIfExists(file);
            link(file, victim);
        }

        private void link(Path file, Path target) throws IOException {
            if (this == HARD) {
                Files.createLink(file, target);
            } else {
                Files.createSymbolicLink(file, target);
            }
        }
    }

    public static void copy(Path from, Path to) throws IOException {
        for (Path file : below(from)) {
            Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /** Changes the modes as the kubelet does when it mounts a volume for a pod with an {@code fsGroup}. */
    public static void applyFsGroup(Path volume) throws IOException {
        for (Path file : below(volume)) {
            int added = Integer.parseInt(Files.isDirectory(file) ? "2770" : "660", 8);
            Files.setAttribute(file, "unix:mode", (int) Files.getAttribute(file, "unix:mode") | added);
        }
    }

    /** One line for each name, with its inode, its time of modification and its content. */
    public static List<String> describe(Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path file : below(directory)) {
            BasicFileAttributes attributes =
                    Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            lines.add(directory.relativize(file) + " " + attributes.fileKey() + " " + attributes.lastModifiedTime()
                    + (attributes.isRegularFile() ? " " + Sha256.hash(Files.readAllBytes(file)) : ""));
        }
        return lines;
    }

    public static List<Path> below(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted().toList();
        }
    }
}
