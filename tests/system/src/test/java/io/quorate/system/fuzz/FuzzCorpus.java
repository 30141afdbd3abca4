package io.quorate.system.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The stored inputs of a target, a line of hexadecimal digits each. {@code TARGET.hex.gz} holds those that add
 * coverage, and each run replaces it. {@code TARGET.findings} holds those that once failed, and is written by hand.
 */
record FuzzCorpus(String target) {
    private static final Path DIRECTORY = Path.of("src/test/fuzz");

    List<byte[]> read() throws IOException {
        List<String> lines = new ArrayList<>();
        Path findings = DIRECTORY.resolve(target + ".findings");
        if (Files.exists(findings)) {
            lines.addAll(Files.readAllLines(findings));
        }
        if (Files.exists(file())) {
            try (InputStream in = new GZIPInputStream(Files.newInputStream(file()))) {
                new String(in.readAllBytes(), UTF_8).lines().forEach(lines::add);
            }
        }
        return lines.stream()
                .filter(line -> !line.startsWith("#"))
                .map(HexFormat.of()::parseHex)
                .toList();
    }

    /** Replaces the corpus by the files of a directory, and returns their number. */
    int replaceBy(Path directory) throws IOException {
        // Sorted, so that similar inputs are neighbours and compress well.
        Set<String> lines = new TreeSet<>();
        try (var inputs = Files.newDirectoryStream(directory)) {
            for (Path input : inputs) {
                lines.add(HexFormat.of().formatHex(Files.readAllBytes(input)) + "\n");
            }
        }
        if (lines.isEmpty()) {
            throw new IOException(directory + " has no inputs: see merge.log beside it");
        }
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file()))) {
            out.write(String.join("", lines).getBytes(UTF_8));
        }
        return lines.size();
    }

    private Path file() {
        return DIRECTORY.resolve(target + ".hex.gz");
    }
}
