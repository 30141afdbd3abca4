package io.quorate.storage.journal;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Encodes and checks the sectors of a journal segment. A sector is the unit that a disk writes atomically: 512 bytes,
 * here with a header, big-endian:
 *
 * <pre>
 *   CRC32C 4 | batch 8 | index within the batch 4 | length of the batch's payload 4 | payload 492, zero-padded
 * </pre>
 *
 * <p>The checksum also covers the journal id, the segment's number and the sector's offset, so that a sector from
 * another file, segment or position is detected. Batches are numbered from 1, so no written sector is all zero. After a
 * power loss a sector is therefore either valid or still zero; anything else is damage.
 */
final class Sector {
    static final int BYTES = 512;
    static final int HEADER_BYTES = Integer.BYTES + Long.BYTES + 2 * Integer.BYTES;
    static final int PAYLOAD_BYTES = BYTES - HEADER_BYTES;

    private static final ByteBuffer ZERO = ByteBuffer.allocate(BYTES).asReadOnlyBuffer();

    private final ByteBuffer position;
    private final CRC32C crc = new CRC32C();

    /** Creates the codec for the sectors of one segment. Not thread-safe. */
    Sector(SegmentHeader header) {
        this.position = ByteBuffer.allocate(JournalId.BYTES + 2 * Long.BYTES)
                .putLong(header.journal().high())
                .putLong(header.journal().low())
                .putLong(header.number());
    }

    static long count(int length) {
        return ((long) length + PAYLOAD_BYTES - 1) / PAYLOAD_BYTES;
    }

    static boolean isZero(ByteBuffer sector) {
        return ZERO.mismatch(sector) < 0;
    }

    /** The header fields of a sector. */
    record Label(long batch, int index, int length) {}

    /** Appends one sector of a batch. {@code offset} is its position in the segment. */
    void write(ByteBuffer out, long offset, Label label, byte[] payload) {
        int start = out.position();
        int from = label.index() * PAYLOAD_BYTES;
        int size = Math.min(PAYLOAD_BYTES, label.length() - from);
        out.position(start + Integer.BYTES)
                .putLong(label.batch())
                .putInt(label.index())
                .putInt(label.length())
                .put(payload, from, size);
        for (int i = size; i < PAYLOAD_BYTES; i++) {
            out.put((byte) 0);
        }
        out.putInt(start, checksum(out.slice(start + Integer.BYTES, BYTES - Integer.BYTES), offset));
    }

    /** Whether the checksum of the sector at {@code offset} is correct. */
    boolean hasValidChecksum(ByteBuffer sector, long offset) {
        return sector.getInt(0) == checksum(sector.slice(Integer.BYTES, BYTES - Integer.BYTES), offset);
    }

    static Label label(ByteBuffer sector) {
        return new Label(sector.getLong(4), sector.getInt(12), sector.getInt(16));
    }

    private int checksum(ByteBuffer rest, long offset) {
        position.putLong(JournalId.BYTES + Long.BYTES, offset);
        crc.reset();
        crc.update(position.array());
        crc.update(rest);
        return (int) crc.getValue();
    }
}
