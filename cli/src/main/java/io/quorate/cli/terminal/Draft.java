package io.quorate.cli.terminal;

import io.quorate.crypto.file.FilePresence;
import io.quorate.crypto.keystore.PrivateFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A file or directory that a command writes. It gets its name only by {@link #publish}, so a command that fails or is
 * killed leaves no part that the next one would take for the whole.
 */
public final class Draft implements AutoCloseable {
    private final Path target;
    private final boolean replaces;
    /** Empty if the target is written directly. */
    private final Optional<Scratch> scratch;

    private Draft(Path target, boolean replaces, Optional<Scratch> scratch) {
        this.target = target;
        this.replaces = replaces;
        this.scratch = scratch;
    }

    /**
     * Begins a file or directory that must not exist.
     *
     * @throws FileAlreadyExistsException if the name is taken; {@link #publish} checks that again
     */
    public static Draft ofNew(Path target) throws IOException {
        if (FilePresence.exists(target)) {
            throw new FileAlreadyExistsException(target.toString());
        }
        return new Draft(target, false, Optional.of(Scratch.beside(target)));
    }

    /** An existing file keeps its mode, and a link stays one. A pipe, device or descriptor is written directly. */
    public static Draft replacing(Path target) throws IOException {
        if (!FilePresence.exists(target)) {
            return new Draft(target, true, Optional.of(Scratch.beside(target)));
        }
        if (!Files.isRegularFile(target) || target.toString().matches("/dev/(std|fd/).*|/proc/.*")) {
            return new Draft(target, true, Optional.empty());
        }
        if (!Files.isWritable(target)) {
            throw new AccessDeniedException(target.toString());
        }
        Path file = target.toRealPath();
        return new Draft(file, true, Optional.of(Scratch.beside(file)));
    }

    /** Writes a file that must not exist, and returns it. */
    public static Path create(Path file, byte[] content) throws IOException {
        return ofNew(file).complete(content);
    }

    /** Writes a file that may exist, and returns it. */
    public static Path replace(Path file, byte[] content) throws IOException {
        return replacing(file).complete(content);
    }

    private Path complete(byte[] content) throws IOException {
        try (this) {
            Files.write(path(), content);
            return publish();
        }
    }

    /** Where to create the file or directory. */
    public Path path() {
        return scratch.map(directory -> directory.path().resolve("draft")).orElse(target);
    }

    /** Gives it its name, and returns that. */
    public Path publish() throws IOException {
        if (scratch.isEmpty()) {
            return target;
        }
        // Otherwise the name could survive a loss of power without the content.
        try (FileChannel content = FileChannel.open(path(), StandardOpenOption.READ)) {
            content.force(true);
        }
        return scratch.get().whileIntact(this::rename);
    }

    private Path rename() throws IOException {
        if (!replaces) {
            PrivateFile.publish(path(), target);
            return target;
        }
        if (Files.isRegularFile(target)) {
            Files.setPosixFilePermissions(path(), Files.getPosixFilePermissions(target));
        }
        return Files.move(path(), target, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() {
        scratch.ifPresent(Scratch::close);
    }
}
