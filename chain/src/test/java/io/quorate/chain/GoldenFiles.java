package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.store.TableKeys;
import io.quorate.protocol.port.StateKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;

/** Compares lines with a golden file, which {@code -Dgolden.write=true} creates or adds lines to. */
public final class GoldenFiles {
    private GoldenFiles() {}

    /** The file is a resource in the package of the test. */
    public static void check(Class<?> test, String name, List<String> lines) {
        Path file = Path.of("src/test/resources", test.getPackageName().replace('.', '/'), name);
        try {
            if (Boolean.getBoolean("golden.write")
                    && (Files.notExists(file) || onlyAdds(lines, Files.readAllLines(file)))) {
                Files.write(file, lines);
            }
            assertThat(lines).containsExactlyElementsOf(Files.readAllLines(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean onlyAdds(List<String> lines, List<String> recorded) {
        return lines.stream().filter(recorded::contains).toList().equals(recorded);
    }

    /** A line for each proven entry of a state, with its key and its value in hex. */
    public static List<String> lines(SortedMap<StateKey, byte[]> state) {
        return state.entrySet().stream()
                .filter(entry -> entry.getKey().isProven())
                .map(entry ->
                        TableKeys.path(entry.getKey()).orElse(entry.getKey().toString()) + " "
                                + HexFormat.of().formatHex(entry.getValue()))
                .toList();
    }
}
