package io.quorate.storage.journal;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The file operations that the journal needs. Tests replace the implementation to simulate crashes, torn writes and
 * errors.
 *
 * <p>After a crash, each sector that was not forced may have its old or new content, and created, renamed or deleted
 * names may be undone unless {@link #sync} was called.
 */
interface JournalDirectory {
    boolean exists(String name);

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
