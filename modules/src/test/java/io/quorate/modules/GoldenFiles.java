package io.quorate.modules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Compares lines with a golden file, which {@code -Dgolden.write=true} rewrites. */
final class GoldenFiles {
    private GoldenFiles() {}

    static void check(String name, List<String> lines) {
        Path file = Path.of("src/test/resources/io/quorate/modules", name);
        try {
            if (Boolean.getBoolean("golden.write")) {
                Files.write(file, lines);
            }
            assertThat(lines).containsExactlyElementsOf(Files.readAllLines(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
