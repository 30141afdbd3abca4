package io.quorate.sdk;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reports a file that the settings name, and that cannot be read, as the caller's mistake. */
final class SettingFiles {
    private SettingFiles() {}

    interface Reader<T> {
        T read(Path file) throws IOException;
    }

    static <T> T read(String what, Path file, Reader<T> reader) {
        try {
            return reader.read(file);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cannot read " + what + " " + file.toAbsolutePath() + ": "
                            + (e instanceof NoSuchFileException ? "there is no such file" : e),
                    e);
        }
    }
}
