package io.quorate.storage.journal;

import io.quorate.storage.files.FileDirectory;
import io.quorate.storage.journal.Sector.Label;
import io.quorate.storage.journal.SegmentHeader.Damage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads a segment, and distinguishes a torn last batch from damage.
 *
 * <p>consensus.md, Persist before send: "A last record whose sectors were not all written (power loss) is torn and cut
 * off; any other damage stops the node". A batch is torn if each of its sectors is valid or zero, at least one is zero,
 * and everything after it is zero. Earlier batches were synced before it was written, so they must be complete.
 */
final class SegmentReader {
    private static final int WINDOW_BYTES = 256 * 1024;
    private static final long NONE = -1;

    private final FileDirectory.Handle file;
    private final long size;
    private final Sector sectors;
    private final ByteBuffer window;
    private long windowAt = NONE;

    SegmentReader(FileDirectory.Handle file, SegmentHeader header) throws IOException {
        this.file = file;
        this.size = (file.size() + Sector.BYTES - 1) / Sector.BYTES * Sector.BYTES;
        this.sectors = new Sector(header);
        this.window = ByteBuffer.allocate((int) Math.min(WINDOW_BYTES, header.initialLength()));
    }

    /** Receives the payload of each complete batch, in order. */
    interface Batches {
        void accept(byte[] payload) throws Damage;
    }

    /**
     * The extent of a segment's batches, in file offsets.
     *
     * @param lastBatch start of the last complete batch, or {@code end} if there is none
     * @param end end of the complete batches
     * @param tornTo end of the torn batch after them, or {@code end} if there is none
     * @param nextBatch number of the next batch
     */
    record Extent(long lastBatch, long end, long tornTo, long nextBatch) {
        static final Extent EMPTY = new Extent(SegmentHeader.BYTES, SegmentHeader.BYTES, SegmentHeader.BYTES, 1);
    }

    Extent read(Batches batches) throws IOException, Damage {
        return readAfter(Extent.EMPTY, batches);
    }

    /** Reads the batches that follow those of an earlier read. */
    Extent readAfter(Extent known, Batches batches) throws IOException, Damage {
        long last = known.lastBatch();
        long at = known.end();
        long batch = known.nextBatch();
        while (at < size) {
            ByteBuffer first = sector(at);
            if (Sector.isZero(first)) {
                break;
            }
            Label label = checked(first, at);
            if (label.batch() != batch || label.index() != 0) {
                // the first sector of this batch is missing: tail() checks whether it is torn
                break;
            }
            checkFits(label, at);
            byte[] payload = payload(at, label);
            if (payload.length == 0) {
                break;
            }
            batches.accept(payload);
            last = at;
            at += Sector.count(label.length()) * Sector.BYTES;
            batch++;
        }
        return new Extent(batch == 1 ? at : last, at, tail(at, batch), batch);
    }

    /** The payload of a batch; empty if one of its sectors is zero. */
    private byte[] payload(long start, Label label) throws IOException, Damage {
        // the length is safe: its checksum is valid, and the file is long enough
        byte[] payload = new byte[label.length()];
        for (int index = 0; index < Sector.count(label.length()); index++) {
            long at = start + (long) index * Sector.BYTES;
            ByteBuffer sector = sector(at);
            if (Sector.isZero(sector)) {
                return new byte[0];
            }
            if (!checked(sector, at).equals(new Label(label.batch(), index, label.length()))) {
                throw damaged(at, "belongs to another record");
            }
            int from = index * Sector.PAYLOAD_BYTES;
            sector.get(Sector.HEADER_BYTES, payload, from, Math.min(Sector.PAYLOAD_BYTES, payload.length - from));
        }
        return payload;
    }

    /**
     * Checks that everything from {@code start} on is zero or a part of one torn batch, and returns the end of that
     * batch.
     */
    private long tail(long start, long batch) throws IOException, Damage {
        long tornTo = start;
        int length = 0;
        for (long at = start; at < size; at += Sector.BYTES) {
            ByteBuffer sector = sector(at);
            if (Sector.isZero(sector)) {
                continue;
            }
            Label label = checked(sector, at);
            if (length == 0) {
                length = label.length();
                checkFits(label, start);
                tornTo = start + Sector.count(length) * Sector.BYTES;
            }
            long index = (at - start) / Sector.BYTES;
            if (!label.equals(new Label(batch, (int) index, length)) || at >= tornTo) {
                throw damaged(start, "is missing, but a later record exists");
            }
        }
        return tornTo;
    }

    private Label checked(ByteBuffer sector, long at) throws Damage {
        if (!sectors.hasValidChecksum(sector, at)) {
            throw damaged(at, "fails its checksum");
        }
        return Sector.label(sector);
    }

    private void checkFits(Label label, long start) throws Damage {
        if (label.length() < 1 || Sector.count(label.length()) * Sector.BYTES > size - start) {
            throw damaged(start, "claims " + label.length() + " bytes");
        }
    }

    private static Damage damaged(long at, String what) {
        return new Damage("is damaged: the sector at byte " + at + " " + what);
    }

    private ByteBuffer sector(long at) throws IOException {
        if (windowAt == NONE || at < windowAt || at >= windowAt + window.capacity()) {
            windowAt = at;
            window.clear();
            file.read(window, at);
            Arrays.fill(window.array(), window.position(), window.capacity(), (byte) 0);
        }
        return window.slice((int) (at - windowAt), Sector.BYTES);
    }
}
