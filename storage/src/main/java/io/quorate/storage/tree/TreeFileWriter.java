package io.quorate.storage.tree;

import io.quorate.storage.files.FileDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Writes the records of a new file in sequence. The file gets its name only when it is durable. I/O errors are thrown as {@link UncheckedIOException}. Not thread-safe.
 */
final class TreeFileWriter extends NodeRecords.Appender implements AutoCloseable {

    private static final String UNFINISHED = "tree-unfinished";

    private static final int BUFFER_BYTES = 256 << 10;

    /** A large file that reached the disk all at once would delay the syncs of the signing journal. */
    private static final int BYTES_PER_SYNC = 4 << 20;

    private final FileDirectory directory;
    private final FileDirectory.Handle file;
    private final TreeFile.Footer previous;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private final CRC32C content = new CRC32C();
    private int written;
    private int synced;

    /** Begins the file that follows the one with this footer. */
    TreeFileWriter(FileDirectory directory, TreeFile.Footer previous) throws IOException {
        // What a crash has left under this name may be linked from a copy of the directory.
        directory.delete(UNFINISHED);
        this.directory = directory;
        this.file = directory.create(UNFINISHED);
        this.previous = previous;
    }

    @Override
    long reserve(int length) {
        if (buffer.remaining() < length) {
            flush();
        }
        return position(previous.number() + 1, length());
    }

    @Override
    void write(byte[] bytes, int length) {
        // The record's own CRC is left out. A CRC over data followed by its CRC is nearly constant, so the file's
        // checksum would not depend on the record's content.
        content.update(bytes, 0, length - Integer.BYTES);
        buffer.put(bytes, 0, length);
    }

    /** The length of all records so far, in bytes. */
    int length() {
        return Math.addExact(written, buffer.position());
    }

    /**
     * Ends the file, and makes it durable.
     *
     * @param keptFiles the number of earlier files that its tree needs
     */
    TreeFile.Footer finish(long root, SweepPosition swept, int keptFiles) throws IOException {
        int number = previous.number() + 1;
        TreeFile.Footer footer = new TreeFile.Footer(
                root, swept, number, number - keptFiles, (int) content.getValue(), previous.content());
        flush();
        file.write(footer.encode(), written);
        file.force();
        file.close();
        directory.rename(UNFINISHED, TreeFile.name(number));
        directory.sync();
        return footer;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private void flush() {
        try {
            int length = buffer.flip().limit();
            file.write(buffer, written);
            buffer.clear();
            written = Math.addExact(written, length);
            if (written - synced >= BYTES_PER_SYNC) {
                file.force();
                synced = written;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
