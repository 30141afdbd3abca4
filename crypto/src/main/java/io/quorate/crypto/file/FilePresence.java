package io.quorate.crypto.file;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Tells a file that is absent from one that cannot be reached. {@link Files#exists} and {@link Files#notExists} do
 * not, so their caller would take a directory without permission, or a disk that is not mounted, for an empty one.
 */
public final class FilePresence {
    private FilePresence() {}

    /**
     * Returns whether a file or directory exists. Follows symbolic links.
     *
     * @throws IOException if that is unknown: this user may not look, the disk fails, or the path leads through a link
     *     whose target is missing
     */
    public static boolean exists(Path path) throws IOException {
        try {
            Files.readAttributes(path, BasicFileAttributes.class);
            return true;
        } catch (AccessDeniedException e) {
            throw e;
        } catch (FileSystemException e) {
            Path parent = path.toAbsolutePath().getParent();
            boolean isInDirectory = parent != null && exists(parent) && Files.isDirectory(parent);
            if (isInDirectory && !(e instanceof NoSuchFileException)) {
                throw e;
            }
            if (isInDirectory && Files.isSymbolicLink(path)) {
                throw new MissingTargetException(path, Files.readSymbolicLink(path));
            }
            return false;
        }
    }

    /** A symbolic link leads nowhere. The reason names the link, and says what to do. */
    public static final class MissingTargetException extends FileSystemException {
        private MissingTargetException(Path link, Path target) {
            super(
                    link.toString(),
                    null,
                    link + " is a link to " + target + ", which does not exist: mount its disk, or remove the link");
        }
    }
}
