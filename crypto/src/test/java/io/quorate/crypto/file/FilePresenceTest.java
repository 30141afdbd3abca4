package io.quorate.crypto.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilePresenceTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void aFileIsAbsentIfNothingHasItsNameOrThatOfItsDirectory() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        assertThat(FilePresence.exists(file)).isTrue();
        assertThat(FilePresence.exists(directory.resolve("no/such/file"))).isFalse();
        assertThat(FilePresence.exists(file.resolve("below"))).isFalse();
    }

    @Test
    void nothingIsKnownOfAFileBehindALinkWithoutATarget() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("db"), directory.resolve("disk/db"));

        for (Path path : List.of(link, link.resolve("a/b"))) {
            assertThatThrownBy(() -> FilePresence.exists(path))
                    .hasMessageContaining(link + " is a link to", "mount its disk");
        }
    }

    @Test
    void nothingIsKnownOfAFileThatCannotBeLookedUp() throws IOException {
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), directory.resolve("loop"));

        assertThatThrownBy(() -> FilePresence.exists(loop.resolve("file"))).isInstanceOf(IOException.class);
    }
}
