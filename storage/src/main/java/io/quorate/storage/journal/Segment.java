package io.quorate.storage.journal;

import io.quorate.storage.files.FileDirectory;
import io.quorate.storage.journal.Sector.Label;
import io.quorate.storage.journal.SegmentHeader.Damage;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * One file of the journal: a header, then batches, then zeros. Each batch starts at a new sector and is synced before
 * the next one is written, so only the last batch can be incomplete after a crash.
 *
 * <p>Zeros are written and synced in advance, so that the sync of a batch changes no metadata. Not thread-safe, except
 * that {@link #reserve} may run on another thread.
 */
final class Segment {
    private static final int BUFFER_BYTES = 256 * 1024;

    /** A running journal allocates nothing outside the heap, because the network may have used that memory up. */
    private static final ByteBuffer ZEROS =
            ByteBuffer.allocateDirect(BUFFER_BYTES).asReadOnlyBuffer();

    private final FileDirectory.Handle file;
    private final SegmentHeader header;
    private final Sector sectors;
    private final ByteBuffer buffer;
    private final Object extending = new Object();
    private volatile long zeroedTo;
    private long end;
    private long nextBatch;

    private Segment(
            FileDirectory.Handle file,
            SegmentHeader header,
            long zeroedTo,
            long end,
            long nextBatch,
            ByteBuffer buffer) {
        this.buffer = buffer;
        this.file = file;
        this.header = header;
        this.sectors = new Sector(header);
        this.zeroedTo = zeroedTo;
        this.end = end;
        this.nextBatch = nextBatch;
    }

    /** A small journal gets a small buffer, since a simulation has one for each of its nodes. */
    private static ByteBuffer newBuffer(SegmentHeader header) {
        return ByteBuffer.allocateDirect((int) Math.min(BUFFER_BYTES, header.initialLength()));
    }

    static void zero(FileDirectory.Handle file, long from, long to) throws IOException {
        ByteBuffer zeros = ZEROS.duplicate();
        for (long at = from; at < to; at += zeros.limit()) {
            zeros.clear().limit((int) Math.min(zeros.capacity(), to - at));
            file.write(zeros, at);
        }
        file.force();
    }

    /** Starts a new segment in a preallocated file. Durable after the next {@link #force}. */
    static Segment begin(FileDirectory.Handle zeros, SegmentHeader header) throws IOException {
        return begin(zeros, header, newBuffer(header));
    }

    private static Segment begin(FileDirectory.Handle zeros, SegmentHeader header, ByteBuffer buffer)
            throws IOException {
        zeros.write(buffer.clear().put(header.encode()).flip(), 0);
        return new Segment(zeros, header, header.initialLength(), SegmentHeader.BYTES, 1, buffer);
    }

    /** Starts the segment that follows this one, and takes over its buffer. */
    Segment beginNext(FileDirectory.Handle zeros, SegmentHeader next) throws IOException {
        return begin(zeros, next, buffer);
    }

    static SegmentHeader header(FileDirectory.Handle file) throws IOException, Damage {
        long size = file.size();
        if (size == 0) {
            throw new Damage("is empty");
        }
        if (size < SegmentHeader.BYTES) {
            throw new Damage("is truncated: " + size + " bytes");
        }
        ByteBuffer bytes = ByteBuffer.allocate(SegmentHeader.BYTES);
        file.read(bytes, 0);
        SegmentHeader header = SegmentHeader.decode(bytes.array());
        if (size < header.initialLength()) {
            throw new Damage("is truncated: " + size + " of " + header.initialLength() + " bytes");
        }
        return header;
    }

    /**
     * Opens a segment for appending. Passes each complete batch to {@code batches}, removes a torn last batch, and
     * syncs what a killed process may have written without a sync.
     *
     * @throws Damage if the segment is damaged, apart from a torn last batch
     */
    static Segment open(FileDirectory.Handle file, SegmentHeader header, SegmentReader.Batches batches)
            throws IOException, Damage {
        SegmentReader.Extent extent = new SegmentReader(file, header).read(batches);
        Segment segment = new Segment(file, header, file.size(), extent.end(), extent.nextBatch(), newBuffer(header));
        if (extent.tornTo() > extent.end()) {
            zero(file, extent.end(), extent.tornTo());
        }
        segment.rewrite(extent.lastBatch(), extent.end());
        file.force();
        return segment;
    }

    void read(SegmentReader.Batches batches) throws IOException, Damage {
        new SegmentReader(file, header).read(batches);
    }

    /**
     * Writes a range again with the same content. After a failed sync, the operating system may have the last batch in
     * memory marked as clean although it is not on disk. Writing it again marks it for the next sync.
     */
    private void rewrite(long from, long to) throws IOException {
        for (long at = from; at < to; at += buffer.limit()) {
            buffer.clear().limit((int) Math.min(buffer.capacity(), to - at));
            file.read(buffer, at);
            file.write(buffer.flip(), at);
        }
    }

    SegmentHeader header() {
        return header;
    }

    boolean isUnused() {
        return nextBatch == 1;
    }

    long end() {
        return end;
    }

    long zeroedTo() {
        return zeroedTo;
    }

    /** Preallocates the file with zeros up to an offset, durably. */
    void reserve(long to) throws IOException {
        if (to <= zeroedTo) {
            return;
        }
        synchronized (extending) {
            if (to > zeroedTo) {
                zero(file, zeroedTo, to);
                zeroedTo = to;
            }
        }
    }

    /** Writes a batch. Call {@link #force} to make it durable before writing the next one. */
    void write(byte[] payload, int length) throws IOException {
        long count = Sector.count(length);
        reserve(Math.addExact(end, count * Sector.BYTES));
        buffer.clear();
        long start = end;
        for (int index = 0; index < count; index++) {
            sectors.write(buffer, end + (long) index * Sector.BYTES, new Label(nextBatch, index, length), payload);
            if (!buffer.hasRemaining() || index == count - 1) {
                int size = buffer.flip().remaining();
                file.write(buffer, start);
                start += size;
                buffer.clear();
            }
        }
        end = start;
        nextBatch++;
    }

    void force() throws IOException {
        file.force();
    }

    void close() throws IOException {
        file.close();
    }
}
