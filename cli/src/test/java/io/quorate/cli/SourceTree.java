package io.quorate.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The files of the repository, relative to its root. Does not ask git, which a source archive lacks. */
public final class SourceTree {
    public static final Path ROOT = Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
            .filter(directory -> Files.exists(directory.resolve("mvnw")))
            .findFirst()
            .orElseThrow();

    private static final Set<String> IGNORED = Set.of(".git", "target", "node_modules");
    private static final List<Path> FILES = below(ROOT);

    private SourceTree() {}

    /** The files whose whole path matches. There must be some, or a check of them could not fail. */
    public static List<Path> files(String regex) {
        List<Path> found =
                FILES.stream().filter(file -> file.toString().matches(regex)).toList();
        if (found.isEmpty()) {
            throw new AssertionError("no file in " + ROOT + " matches " + regex);
        }
        return found;
    }

    /** Also reads a binary file, with replacement characters. */
    public static String read(Path file) {
        try {
            return new String(Files.readAllBytes(ROOT.resolve(file)), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> below(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> !IGNORED.contains(entry.getFileName().toString()))
                    .sorted()
                    .flatMap(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                            ? below(entry).stream()
                            : Stream.of(ROOT.relativize(entry)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
