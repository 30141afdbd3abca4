package io.quorate.storage.blocks;

import io.quorate.protocol.port.StorageException;
import io.quorate.storage.BasePath;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/** Adds up the files below a directory that is being written to. */
final class DirectorySize extends SimpleFileVisitor<Path> {
    private long bytes;

    private DirectorySize() {}

    /** In bytes. The directory itself may be a link. */
    static long of(Path directory) {
        DirectorySize size = new DirectorySize();
        try {
            Files.walkFileTree(directory.toRealPath(), size);
        } catch (IOException e) {
            throw new StorageException("cannot measure " + directory + BasePath.advised(e), e);
        }
        return size.bytes;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        bytes += attributes.size();
        return FileVisitResult.CONTINUE;
    }

    /** A compaction may delete a file at any time, and a volume's {@code lost+found} belongs to root. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        if (failure instanceof NoSuchFileException || failure instanceof AccessDeniedException) {
            return FileVisitResult.CONTINUE;
        }
        throw failure;
    }
}
