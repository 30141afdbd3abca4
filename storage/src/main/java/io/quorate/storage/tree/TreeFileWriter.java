package io.quorate.storage.tree;

import io.quorate.storage.files.FileDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Writes the records of a new file in sequence. I/O errors are thrown as {@link UncheckedIOException}. Not thread-safe.
 */
final class TreeFileWriter extends NodeRecords.Appender {

    private static final int BUFFER_BYTES = 256 << 10;

    /** A large file that reached the disk all at once would delay the syncs of the signing journal. */
    private static final int BYTES_PER_SYNC = 4 << 20;

    private final FileDirectory.Handle file;
    private final int number;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private final CRC32C content = new CRC32C();
    private int written;
    private int synced;

    TreeFileWriter(FileDirectory.Handle file, int number) {
        this.file = file;
        this.number = number;
    }

    @Override
    long reserve(int length) {
        if (buffer.remaining() < length) {
            flush();
        }
        return position(number, Math.addExact(written, buffer.position()));
    }

    @Override
    void write(byte[] bytes, int length) {
        // The record's own CRC is left out. A CRC over data followed by its CRC is nearly constant, so the file's
        // checksum would not depend on the record's content.
        content.update(bytes, 0, length - Integer.BYTES);
        buffer.put(bytes, 0, length);
    }

    /** The checksum of all records so far. */
    int content() {
        return (int) content.getValue();
    }

    /** Ends the file, and makes its content durable. */
    void finish(TreeFile.Footer footer) throws IOException {
        flush();
        file.write(footer.encode(), written);
        file.force();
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
