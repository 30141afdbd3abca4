package io.quorate.node.metrics;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the volumes that a node writes to: any directory of its base path may be a link or a mount point. */
final class Volumes {
    private Volumes() {}

    /** The base path, and one of its directories for each further volume. */
    static List<Path> of(Path basePath) {
        List<Path> directories = new ArrayList<>(List.of(basePath));
        try (Stream<Path> children = Files.list(basePath)) {
            children.filter(Files::isDirectory).sorted().forEach(directories::add);
        } catch (IOException e) {
            return directories;
        }
        List<FileStore> seen = new ArrayList<>();
        return directories.stream().filter(directory -> isNew(directory, seen)).toList();
    }

    private static boolean isNew(Path directory, List<FileStore> seen) {
        try {
            FileStore volume = Files.getFileStore(directory);
            return !seen.contains(volume) && seen.add(volume);
        } catch (IOException e) {
            return true; // a volume that is reported twice is better than one that is missed
        }
    }
}
