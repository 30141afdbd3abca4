package io.quorate.crypto.keystore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFileTest {
    @TempDir
    private Path directory = Path.of("");

    private Path file(String mode) throws IOException {
        Path file = Files.writeString(directory.resolve("secret"), "secret");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    @Test
    void aFileThatOthersCanReadIsRefusedWithTheCommandThatFixesIt() throws IOException {
        Path file = file("rw-r-----");

        assertThatThrownBy(() -> PrivateFile.read(file, 10)).hasMessageContaining("run chmod 600 " + file);
        assertThat(PrivateFile.read(file("rw-------"), 10)).hasSize(6);
    }

    /** {@code root:quorate}, mode 0640: the usual way to give a service its secret. */
    @Test
    void aGroupReadableFileOfAnotherOwnerIsAllowed() throws IOException {
        Path file = file("rw-r-----");
        changeOwner(file);

        assertThat(PrivateFile.read(file, 10)).hasSize(6);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> PrivateFile.read(file, 10)).hasMessageContaining("open to others");
    }

    @Test
    void aVolumeOfAGroupAllowsNoOtherModeThanThatOfKubernetes() throws IOException {
        Path file = file("rw-rw----");
        assertThatThrownBy(() -> PrivateFile.read(file, 10)).hasMessageContaining("open to others");

        Files.setAttribute(directory, "unix:mode", Integer.parseInt("2770", 8));

        assertThat(PrivateFile.read(file, 10)).hasSize(6);
        for (String mode : List.of("rw-rw-r--", "rw-rw--w-", "rw-r-----")) {
            assertThatThrownBy(() -> PrivateFile.read(file(mode), 10)).hasMessageContaining("open to others");
        }
    }

    @Test
    void theDirectoryOfALinkedFileCountsAndNotThatOfTheLink() throws IOException {
        Path volume = Files.createDirectory(directory.resolve("volume"));
        Files.setAttribute(volume, "unix:mode", Integer.parseInt("2770", 8));
        Path link = Files.createSymbolicLink(volume.resolve("link"), file("rw-rw----"));

        assertThatThrownBy(() -> PrivateFile.read(link, 10)).hasMessageContaining("open to others");
    }

    private static void changeOwner(Path file) throws IOException {
        try {
            Files.setOwner(
                    file, file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        } catch (FileSystemException e) {
            Assumptions.abort("only root can give a file away: " + e);
        }
    }

    @Test
    void aFileAboveTheSizeLimitIsRefused() throws IOException {
        Path file = file("rw-------");

        assertThatThrownBy(() -> PrivateFile.read(file, 5)).hasMessageContaining("longer than 5 bytes");
    }
}
