package io.quorate.cli.keys;

import io.quorate.crypto.file.SmallFile;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.Settings;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.access.Tokens;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The files of a node that a backup holds, as they are now, and the settings that name them. */
record NodeFiles(NodeConfig node, BackupArchive archive) {
    static NodeFiles of(Path config, Map<String, String> environment) {
        // Paths are not normalized, so exactly those that the settings give as relative ones begin with this directory.
        Path directory = config.toAbsolutePath().resolveSibling(".");
        Path settingsFile = directory.resolve(String.valueOf(config.getFileName()));
        Settings settings = Settings.of(Optional.of(settingsFile), environment, Map.of());
        NodeConfig node = NodeConfig.of(settings, environment);
        Path basePath = node.storage().basePath();
        List<Path> files = new ArrayList<>(List.of(settingsFile));
        files.addAll(settings.files());
        files.addAll(files(NodeKeys.directory(basePath), file -> file.toString().endsWith(".json")));
        files.addAll(files(Tokens.directory(basePath), Tokens::isTokenFile));
        return new NodeFiles(
                node,
                new BackupArchive(
                        Instant.now().truncatedTo(ChronoUnit.SECONDS),
                        name(settingsFile, directory),
                        name(basePath, directory),
                        read(files, directory)));
    }

    private static List<Path> files(Path directory, Predicate<Path> isWanted) {
        if (!FileErrors.exists(directory)) {
            return List.of();
        }
        return FileErrors.explain("cannot list " + directory, () -> {
            try (Stream<Path> all = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
                return all.filter(file -> isWanted.test(file) && Files.isRegularFile(file))
                        .toList();
            } catch (UncheckedIOException e) {
                throw new IOException(e.getCause());
            }
        });
    }

    private static SortedMap<String, byte[]> read(List<Path> files, Path directory) {
        SortedMap<String, byte[]> contents = new TreeMap<>();
        long total = 0;
        for (Path file : files) {
            byte[] content = FileErrors.explain(
                    "cannot read " + file.normalize(), () -> SmallFile.read(file, BackupArchive.MAX_BYTES));
            total += content.length;
            if (total > BackupArchive.MAX_BYTES) {
                throw OperatorException.failure(
                        "the node's files exceed " + (BackupArchive.MAX_BYTES >> 20)
                                + " MiB: back up a copy of the settings without the largest module jars, and save those beside it");
            }
            contents.put(name(file, directory), content);
        }
        return contents;
    }

    private static String name(Path file, Path directory) {
        return file.startsWith(directory)
                ? directory.normalize().relativize(file.normalize()).toString()
                : file.toAbsolutePath().toString();
    }
}
