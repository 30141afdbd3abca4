package io.quorate.storage.journal;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.ChainId;
import io.quorate.storage.files.FileIdentity;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The first {@link #BYTES} of a segment, big-endian:
 *
 * <pre>
 *   "QUORJRNL" 8 | format 4 | journal id 16 | chain id 32 | segment number 8
 *     | initial length 8 | inode 8 | time of creation 8 | zeros | CRC32C of all before 4
 * </pre>
 *
 * @param journal the journal that the segment belongs to
 * @param chain the chain of the journal's votes
 * @param number number of the segment in its journal, from 1
 * @param initialLength the length that was filled with zeros and synced before first use; a shorter file is damaged
 * @param original the file to which this header was first written
 */
record SegmentHeader(JournalId journal, ChainId chain, long number, long initialLength, FileIdentity original) {
    static final int BYTES = 4096;
    static final int FORMAT = 1;

    private static final long MAGIC = 0x51554F524A524E4CL; // "QUORJRNL"
    private static final int CRC_AT = BYTES - Integer.BYTES;

    ByteBuffer encode() {
        ByteBuffer out = ByteBuffer.allocate(BYTES)
                .putLong(MAGIC)
                .putInt(FORMAT)
                .putLong(journal.high())
                .putLong(journal.low())
                .put(chain.hash().toBytes())
                .putLong(number)
                .putLong(initialLength)
                .putLong(original.inode())
                .putLong(original.createdNanos());
        out.putInt(CRC_AT, crc(out.array()));
        return out.clear();
    }

    /**
     * Decodes the first {@link #BYTES} of a segment.
     *
     * @throws Damage if they are not a valid header
     */
    static SegmentHeader decode(byte[] bytes) throws Damage {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (in.getLong() != MAGIC) {
            throw new Damage("does not begin like a signing journal");
        }
        int format = in.getInt();
        if (in.getInt(CRC_AT) != crc(bytes)) {
            throw new Damage("has a header that fails its checksum");
        }
        if (format != FORMAT) {
            throw new Damage("has format " + format + " but this program knows " + FORMAT
                    + ": use the version of quorate that wrote it");
        }
        JournalId journal = new JournalId(in.getLong(), in.getLong());
        byte[] chain = new byte[Hash.SIZE];
        in.get(chain);
        return new SegmentHeader(
                journal,
                new ChainId(Hash.of(chain)),
                in.getLong(),
                in.getLong(),
                new FileIdentity(in.getLong(), in.getLong()));
    }

    private static int crc(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, CRC_AT);
        return (int) crc.getValue();
    }

    /** A file is damaged. The message continues a sentence that begins with the file's name. */
    static final class Damage extends Exception {
        private static final long serialVersionUID = 1L;

        Damage(String message) {
            super(message);
        }
    }
}
