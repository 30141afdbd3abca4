package io.quorate.storage.files;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** A file of a {@link MemoryDirectory}. Only the sectors that were written since the last sync are held twice. */
final class MemoryFile {
    private static final int SECTOR_BYTES = 512;

    /** The durable content of each sector that was written since the last sync, by offset. */
    private final Map<Integer, byte[]> overwritten = new TreeMap<>();

    private byte[] bytes;
    private int durableLength;

    MemoryFile(byte[] durable) {
        this.bytes = durable;
        this.durableLength = durable.length;
    }

    byte[] bytes() {
        return bytes;
    }

    void write(ByteBuffer from, int offset) {
        int end = offset + from.remaining();
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, end);
        }
        for (int at = offset - offset % SECTOR_BYTES; at < end; at += SECTOR_BYTES) {
            overwritten.computeIfAbsent(at, start -> Arrays.copyOfRange(bytes, start, start + SECTOR_BYTES));
        }
        from.get(bytes, offset, end - offset);
    }

    void force() {
        overwritten.clear();
        durableLength = bytes.length;
    }

    /**
     * What a power loss leaves of this file. That is the file itself if all of it is synced.
     *
     * @param survives is asked about the new length, and about each unsynced sector
     */
    MemoryFile afterPowerLoss(BooleanSupplier survives) {
        if (overwritten.isEmpty()) {
            return this;
        }
        byte[] left = Arrays.copyOf(bytes, survives.getAsBoolean() ? bytes.length : durableLength);
        overwritten.forEach((at, old) -> {
            if (at < left.length && !survives.getAsBoolean()) {
                System.arraycopy(old, 0, left, at, Math.min(SECTOR_BYTES, left.length - at));
            }
        });
        return new MemoryFile(left);
    }
}
