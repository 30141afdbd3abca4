package io.quorate.benchmarks.system;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A new directory that is deleted at the end. */
record TemporaryDirectory(Path path) implements AutoCloseable {
    static TemporaryDirectory create() throws IOException {
        return new TemporaryDirectory(Files.createTempDirectory("quorate-benchmark-"));
    }

    /** All files and directories in it, and itself last. */
    private List<Path> content() throws IOException {
        if (!Files.exists(path)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(path)) {
            return files.sorted(Comparator.reverseOrder()).toList();
        }
    }

    /** Size of all files. Those that vanish meanwhile count nothing. */
    long bytes() {
        return bytes(path.toFile());
    }

    /** Files that the database deletes meanwhile count as empty. */
    private static long bytes(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(TemporaryDirectory::bytes).sum();
    }

    @Override
    public void close() throws IOException {
        for (Path file : content()) {
            Files.deleteIfExists(file);
        }
    }
}
