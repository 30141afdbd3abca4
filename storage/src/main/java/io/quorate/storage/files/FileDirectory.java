package io.quorate.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The file operations that the journal and the state tree need. {@link MemoryDirectory} simulates crashes, torn writes
 * and errors.
 *
 * <p>After a crash, each sector that was not forced may have its old or new content, and created, renamed or deleted
 * names may be undone unless {@link #sync} was called.
 */
public interface FileDirectory {
    boolean exists(String name);

    /** The names of all files, in no order. */
    List<String> list() throws IOException;

    /** Maps a file of less than 2 GiB that never changes. It stays readable if it is deleted. */
    Mapping map(String name) throws IOException;

    /**
     * A file in memory.
     *
     * @param unmap releases the memory, and must run at most once. Any later access to {@code bytes} throws
     */
    record Mapping(ByteBuffer bytes, Runnable unmap) {}

    /** What tells a file from its copies, as far as the directory knows it. */
    default FileIdentity identity(String name) throws IOException {
        return FileIdentity.UNKNOWN;
    }

    /** Whether a file is known to be another than the one that had this identity. */
    default boolean isOtherThan(FileIdentity original, String name) throws IOException {
        return false;
    }

    /** Opens an existing file for reading and writing. */
    Handle open(String name) throws IOException;

    /** Creates an empty file, replacing an existing one. */
    Handle create(String name) throws IOException;

    /** Renames a file atomically, replacing an existing one. */
    void rename(String from, String to) throws IOException;

    /** Deletes a file, if it exists. */
    void delete(String name) throws IOException;

    /** Makes all created, renamed and deleted names durable. */
    void sync() throws IOException;

    /** The path of a file, for error messages. */
    String describe(String name);

    /** An open file. Offsets are absolute. Two threads may write to different regions at the same time. */
    interface Handle extends AutoCloseable {
        long size() throws IOException;

        /** Reads until the buffer is full or the file ends. */
        void read(ByteBuffer into, long offset) throws IOException;

        /** Writes the whole buffer. */
        void write(ByteBuffer from, long offset) throws IOException;

        /** Makes the content and the length durable. */
        void force() throws IOException;

        @Override
        void close() throws IOException;
    }
}
