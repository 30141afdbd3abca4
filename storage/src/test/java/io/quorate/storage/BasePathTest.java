package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.port.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BasePathTest {
    @TempDir
    Path directory;

    @Test
    void createsMissingDirectoriesForTheOwnerOnly() throws IOException {
        Path path = directory.resolve("a/b");
        try (BasePath base = BasePath.open(path)) {
            for (Path made : new Path[] {
                base.root(), base.database(), base.journal(), BasePath.keystore(base.root()), base.network()
            }) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(made)))
                        .as(made.toString())
                        .isEqualTo("rwx------");
            }
            assertThat(Files.readString(path.resolve("format"))).isEqualTo("quorate data format 4\n");
        }
        BasePath.open(path).close();
    }

    @Test
    void theDiskIsNotBlamedForAFileOfAnotherUser() {
        assertThat(BasePath.advised("While opening db/CURRENT: Permission denied"))
                .contains("chown")
                .doesNotContain("disk");
        assertThat(BasePath.advised("While open a file for appending: db/LOG: Read-only file system"))
                .contains("ReadWritePaths=");
        assertThat(BasePath.advised("No space left on device")).contains("free space");
    }

    @Test
    void keepsTheModeOfAnExistingDirectory() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        BasePath.open(directory).close();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                .isEqualTo("rwxr-xr-x");
    }

    @Test
    void aSecondProcessIsRefusedWithThePidOfTheFirst() throws Exception {
        try (ChildProcess child = ChildProcess.start("hold", directory)) {
            assertThat(child.readLine()).isEqualTo("ready");
            assertThatThrownBy(() -> BasePath.open(directory))
                    .isInstanceOf(StorageException.class)
                    .hasMessage("base path " + directory + " is in use by another process (pid " + child.pid()
                            + "): stop it first. For a second node, choose another --base-path");
        }
        // the lock is released when the process dies
        BasePath.open(directory).close();
    }

    @Test
    void aSecondLockInTheSameProcessIsRefused() {
        try (BasePath first = BasePath.open(directory)) {
            assertThatThrownBy(() -> BasePath.open(directory))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("is in use by this process (pid "
                            + ProcessHandle.current().pid() + ")");
            assertThat(first.root()).isEqualTo(directory);
        }
        BasePath.open(directory).close();
    }

    @Test
    void aFileInPlaceOfTheDirectoryIsRefused() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "text");
        assertThatThrownBy(() -> BasePath.open(file))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(file + " is a file, not a directory: choose another --base-path");
        assertThatThrownBy(() -> BasePath.open(file.resolve("below/it")))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("choose");
    }

    @Test
    void anotherFormatIsRefused() throws IOException {
        BasePath.open(directory).close();
        for (String text : new String[] {"quorate base path 1\n", "", "something else", "x".repeat(10_000)}) {
            Files.writeString(directory.resolve("format"), text);
            assertThatThrownBy(() -> BasePath.open(directory))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining(
                            text.startsWith("quorate") ? "has format 'quorate base path 1'" : "names no format")
                    .hasMessageContaining("quorate data format 4");
        }
        Files.writeString(directory.resolve("format"), "quorate data format 4\n");
        BasePath.open(directory).close();
    }

    @Test
    void aLinkInPlaceOfTheFormatFileDoesNotDiscloseItsTarget() throws IOException {
        Files.createSymbolicLink(directory.resolve("format"), Files.writeString(directory.resolve("key"), "secret"));
        assertThatThrownBy(() -> BasePath.openReadOnly(directory))
                .isInstanceOf(StorageException.class)
                .hasMessageNotContaining("secret");
    }

    @Test
    void dataWithoutAFormatFileIsRefused() throws IOException {
        try (BasePath base = BasePath.open(directory)) {
            Files.writeString(base.journal().resolve("current"), "x");
        }
        Files.delete(directory.resolve("format"));
        assertThatThrownBy(() -> BasePath.open(directory))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("holds data but its 'format' file is missing");
    }

    @Test
    void keysMayExistBeforeTheFirstStart() throws IOException {
        Files.createDirectory(directory.resolve("keystore"));
        Files.writeString(directory.resolve("keystore/consensus.json"), "{}");
        BasePath.open(directory).close();
    }

    /** Unreleased builds wrote "quorate base path" with the numbers 1 to 8. */
    @Test
    void basePathOfAnotherFormatIsLeftUntouched() throws IOException {
        for (String format : new String[] {"quorate base path 1", "quorate base path 8", "quorate data format 3"}) {
            Files.writeString(directory.resolve("format"), format + "\n");

            assertThatThrownBy(() -> BasePath.open(directory)).hasMessageContaining(format);
            assertThatThrownBy(() -> BasePath.openReadOnly(directory)).hasMessageContaining(format);
            assertThat(directory.toFile().list()).containsExactly("format");
        }
    }

    @Test
    void aReaderIsToldOfAllSpecialFiles() throws IOException {
        BasePath.open(directory).close();
        Files.createSymbolicLink(directory.resolve("db/1.log"), Path.of("/dev/null"));
        Files.createSymbolicLink(directory.resolve("journal/current"), Path.of("/dev/null"));

        assertThatThrownBy(() -> BasePath.openReadOnly(directory))
                .hasMessageContainingAll("db/1.log is not a regular file", "journal/current is not a regular file");
    }
}
