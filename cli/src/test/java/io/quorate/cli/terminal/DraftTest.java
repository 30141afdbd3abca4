package io.quorate.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DraftTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void aDirectoryGetsItsNameOnlyWhenItIsWhole() throws IOException {
        Path target = directory.resolve("network");
        try (Draft draft = Draft.ofNew(target)) {
            Files.writeString(Files.createDirectory(draft.path()).resolve("key"), "secret");
            assertThat(target).doesNotExist();
            draft.publish();
        }

        assertThat(target.resolve("key")).hasContent("secret");
        assertThat(directory.toFile().list()).containsExactly("network");
    }

    @Test
    void aFileThatAppearsMeanwhileIsKept() throws IOException {
        Path target = directory.resolve("file");
        try (Draft draft = Draft.ofNew(target)) {
            Files.writeString(draft.path(), "mine");
            Files.writeString(target, "theirs");
            assertThatThrownBy(draft::publish).isInstanceOf(FileAlreadyExistsException.class);
        }

        assertThat(target).hasContent("theirs");
        assertThat(directory.toFile().list()).containsExactly("file");
    }

    @Test
    void replacingKeepsLinksModesAndDevices() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), file);

        Draft.replace(link, "new".getBytes(UTF_8));

        assertThat(link).isSymbolicLink();
        assertThat(file).hasContent("new");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
        try (Draft draft = Draft.replacing(Path.of("/dev/null"))) {
            assertThat(draft.path()).hasToString("/dev/null");
        }
    }

    @Test
    void aSignalLeavesNothing() throws Exception {
        Process process =
                ChildMain.start(Unfinished.class, directory.resolve("file").toString());
        try {
            assertThat(process.inputReader(UTF_8).readLine()).isEqualTo("begun");
            assertThat(directory).isNotEmptyDirectory();
            process.toHandle().destroy();
            process.waitFor();
        } finally {
            process.destroyForcibly();
        }

        assertThat(directory).isEmptyDirectory();
    }

    /** Writes a part, and waits. */
    static final class Unfinished {
        private Unfinished() {}

        public static void main(String[] arguments) throws IOException {
            Files.writeString(Draft.ofNew(Path.of(arguments[0])).path(), "part");
            System.out.println("begun");
            System.in.read();
        }
    }
}
