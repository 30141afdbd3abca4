package io.quorate.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Compares encodings with golden files, so that they don't change by accident. Each file holds hexadecimal digits. To
 * record a new encoding, run the tests with {@code -Dgolden.write=true}. An existing file is never written again.
 */
final class Golden {
    private static final Path DIRECTORY = Path.of("src", "test", "resources", "golden");
    private static final int DIGITS_PER_LINE = 64;

    private Golden() {}

    /** Compares the bytes with the golden file. Creates a missing file if {@code golden.write} is set. */
    static void check(String name, byte[] bytes) {
        Path file = DIRECTORY.resolve(name + ".hex");
        try {
            if (Boolean.getBoolean("golden.write") && Files.notExists(file)) {
                Files.createDirectories(DIRECTORY);
                Files.writeString(file, text(bytes), StandardCharsets.US_ASCII);
            }
            assertThat(file).as("golden file of %s", name).exists();
            assertThat(text(bytes)).as(name).isEqualTo(Files.readString(file, StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The bytes of a golden file. */
    static byte[] read(String name) {
        try {
            String text = Files.readString(DIRECTORY.resolve(name + ".hex"), StandardCharsets.US_ASCII);
            return HexFormat.of().parseHex(text.replace("\n", ""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(byte[] bytes) {
        String digits = HexFormat.of().formatHex(bytes);
        StringBuilder lines = new StringBuilder();
        for (int at = 0; at < digits.length(); at += DIGITS_PER_LINE) {
            lines.append(digits, at, Math.min(digits.length(), at + DIGITS_PER_LINE))
                    .append('\n');
        }
        return lines.toString();
    }
}
