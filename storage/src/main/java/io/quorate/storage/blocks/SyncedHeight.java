package io.quorate.storage.blocks;

import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Stores the height of the last durable commit in a file in the database's directory: height 8, CRC32C 4.
 *
 * <p>RocksDB silently drops the end of its log from the first damaged record on. That is right for records that a power
 * loss tore, but wrong for synced ones. This file shows the difference. It is written after each sync but never synced
 * itself: an outdated height is lower and therefore never causes a false alarm. The content fits into one sector. Not
 * thread-safe.
 */
final class SyncedHeight implements AutoCloseable {
    static final String NAME = "synced-height";

    private static final int BYTES = Long.BYTES + Integer.BYTES;

    private final Path path;
    private final FileChannel file;
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(BYTES);

    private SyncedHeight(Path path, FileChannel file) {
        this.path = path;
        this.file = file;
    }

    static SyncedHeight open(Path database) {
        Path path = database.resolve(NAME);
        try {
            return new SyncedHeight(
                    path,
                    FileChannel.open(
                            path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
        } catch (IOException e) {
            throw failed(path, e);
        }
    }

    /** The height; empty if it was never written or was lost in a crash. */
    static Optional<Height> read(Path database) {
        Path path = database.resolve(NAME);
        if (!Files.isRegularFile(path)) {
            return Optional.empty();
        }
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            ByteBuffer bytes = ByteBuffer.allocate(BYTES);
            int count = file.read(bytes, 0);
            if (count < BYTES || bytes.getInt(Long.BYTES) != crc(bytes)) {
                return Optional.empty();
            }
            return Optional.of(new Height(bytes.getLong(0)));
        } catch (IOException e) {
            throw failed(path, e);
        }
    }

    void write(Height height) {
        try {
            bytes.clear().putLong(height.number());
            bytes.putInt(Long.BYTES, crc(bytes)).rewind();
            file.write(bytes, 0);
        } catch (IOException e) {
            throw failed(path, e);
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw failed(path, e);
        }
    }

    private static int crc(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(0, Long.BYTES));
        return (int) crc.getValue();
    }

    private static StorageException failed(Path path, IOException e) {
        return new StorageException("cannot use " + path + BasePath.advised(e) + ", then restart the node", e);
    }
}
