package io.quorate.storage.files;

import io.quorate.storage.BasePath;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A directory on the file system. If {@code readOnly}, it opens files without write access. */
public record DiskDirectory(Path path, boolean readOnly) implements FileDirectory {
    @Override
    public boolean exists(String name) {
        return BasePath.exists(path.resolve(name));
    }

    @Override
    public List<String> list() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.map(file -> String.valueOf(file.getFileName())).toList();
        }
    }

    @Override
    @SuppressWarnings("MustBeClosedChecker") // the mapping closes the arena
    public Mapping map(String name) throws IOException {
        try (FileChannel file = FileChannel.open(path.resolve(name), StandardOpenOption.READ)) {
            // A deleted file takes disk space while it is mapped, so the garbage collector must not decide when that
            // ends.
            Arena arena = Arena.ofShared();
            MemorySegment bytes =
                    file.map(FileChannel.MapMode.READ_ONLY, 0, Math.min(file.size(), Integer.MAX_VALUE - 8), arena);
            return new Mapping(bytes.asByteBuffer(), arena::close);
        }
    }

    @Override
    public FileIdentity identity(String name) throws IOException {
        Path file = path.resolve(name);
        FileTime created = (FileTime) Files.getAttribute(file, "creationTime");
        return new FileIdentity((long) Files.getAttribute(file, "unix:ino"), created.to(TimeUnit.NANOSECONDS));
    }

    @Override
    public boolean isOtherThan(FileIdentity original, String name) throws IOException {
        FileIdentity found = identity(name);
        // Where the file system keeps no time of creation, Java gives that of the last change.
        boolean isCreationKnown = found.createdNanos()
                != Files.getLastModifiedTime(path.resolve(name)).to(TimeUnit.NANOSECONDS);
        return !original.equals(FileIdentity.UNKNOWN)
                && (isCreationKnown ? !found.equals(original) : found.inode() != original.inode());
    }

    @Override
    public Handle open(String name) throws IOException {
        Path file = path.resolve(name);
        return new DiskFile(
                readOnly
                        ? FileChannel.open(file, StandardOpenOption.READ)
                        : FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    @Override
    public Handle create(String name) throws IOException {
        return new DiskFile(FileChannel.open(
                path.resolve(name),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(path.resolve(from), path.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(path.resolve(name));
    }

    @Override
    public void sync() throws IOException {
        try (FileChannel entries = FileChannel.open(path, StandardOpenOption.READ)) {
            entries.force(true);
        }
    }

    @Override
    public String describe(String name) {
        return path.resolve(name).toString();
    }

    private record DiskFile(FileChannel channel) implements Handle {
        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void read(ByteBuffer into, long offset) throws IOException {
            long position = offset;
            while (into.hasRemaining()) {
                int count = channel.read(into, position);
                if (count < 0) {
                    return;
                }
                position += count;
            }
        }

        @Override
        public void write(ByteBuffer from, long offset) throws IOException {
            long position = offset;
            while (from.hasRemaining()) {
                position += channel.write(from, position);
            }
        }

        @Override
        public void force() throws IOException {
            // fdatasync: syncs the content and a changed length, but no other metadata
            channel.force(false);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
