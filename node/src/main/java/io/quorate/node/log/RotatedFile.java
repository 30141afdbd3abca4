package io.quorate.node.log;

import io.quorate.crypto.file.FilePresence;
import io.quorate.crypto.keystore.PrivateFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A private file of lines that becomes {@code NAME.1} when it is full, and so on up to {@code NAME.9}. It is opened for
 * each write, so anybody may move or delete it meanwhile. Logback's appender is not used, because it hides failed writes.
 */
record RotatedFile(Path directory, String name, long maxBytes) {
    private static final int OLDER_FILES = 9;

    void append(byte[] lines) throws IOException {
        Path file = numbered(0);
        if (FilePresence.exists(file) && Files.size(file) + lines.length > maxBytes) {
            for (int number = OLDER_FILES; number > 0; number--) {
                if (FilePresence.exists(numbered(number - 1))) {
                    Files.move(numbered(number - 1), numbered(number), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        if (!FilePresence.exists(file)) {
            PrivateFile.createDirectories(directory);
            PrivateFile.write(file, new byte[0]);
        }
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            if (out.length() > 0) {
                // A crash or a full disk may have cut the last line, which must not spoil the next.
                out.seek(out.length() - 1);
                if (out.read() != '\n') {
                    out.write('\n');
                }
            }
            out.write(lines);
        }
    }

    private Path numbered(int number) {
        return directory.resolve(number == 0 ? name : name + "." + number);
    }
}
