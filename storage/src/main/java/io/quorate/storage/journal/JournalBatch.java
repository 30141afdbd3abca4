package io.quorate.storage.journal;

import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.storage.Records;
import io.quorate.storage.journal.SegmentHeader.Damage;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * A buffer of journal entries that are written and synced together. The format is big-endian:
 *
 * <pre>
 *   (type 1 | length 4 | body)*     1 signed vote   2 held certificate   3 stored block   4 floor: epoch 8, view 8
 *                                   5 evidence           6 silenced: epoch 8   7 resumed: epoch 8, view 8
 * </pre>
 *
 * <p>A doubt is written as the resumption of a round of epoch 0, which has no votes. A release that does not know doubts thus ignores
 * it, while it would take a new type for damage.
 *
 * <p>The buffer is reused. Not thread-safe.
 */
final class JournalBatch {
    /** Maximum length of an entry's body. Larger than any block or certificate. */
    static final int MAX_ENTRY_BYTES = 16 * 1024 * 1024;

    /** Size at which the batch should be flushed, to bound memory. */
    static final int FULL_BYTES = 4 * 1024 * 1024;

    private static final int ENTRY_HEADER_BYTES = 1 + Integer.BYTES;
    private static final int MAX_KEPT_BYTES = 256 * 1024;
    private static final byte SIGNED = 1;
    private static final byte HELD = 2;
    private static final byte STORED = 3;
    private static final byte FLOOR = 4;
    private static final byte EVIDENCE = 5;
    private static final byte SILENCED = 6;
    private static final byte RESUMED = 7;
    private static final Round DOUBT = Round.of(0, Long.MAX_VALUE);

    /** The size to which the buffer returns after a large batch. */
    private final int keptBytes;

    private byte[] bytes;
    private int size;

    JournalBatch(JournalLimits limits) {
        this.keptBytes = (int) Math.min(MAX_KEPT_BYTES, limits.aheadBytes());
        this.bytes = new byte[keptBytes];
    }

    void add(Entry entry) {
        switch (entry) {
            case Entry.Signed signed -> add(SIGNED, StoredForms.encode(signed.vote()));
            case Entry.Held held -> add(HELD, StoredForms.encode(held.certificate()));
            case Entry.Stored stored -> add(STORED, StoredForms.encode(stored.block()));
            case Entry.PooledEvidence pooled -> add(EVIDENCE, StoredForms.encode(pooled.evidence()));
            case Entry.Silenced silenced -> add(SILENCED, Records.key(silenced.epoch()));
            case Entry.Resumed resumed -> add(RESUMED, Records.key(resumed.round()));
            case Entry.Doubt _ -> add(RESUMED, Records.key(DOUBT));
            case Entry.Floor floor -> add(FLOOR, Records.key(floor.round()));
        }
    }

    private void add(byte type, byte[] body) {
        if (body.length > MAX_ENTRY_BYTES) {
            throw new IllegalStateException("a journal entry of " + body.length + " bytes is over the limit");
        }
        int needed = size + ENTRY_HEADER_BYTES + body.length;
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(needed, 2 * bytes.length));
        }
        ByteBuffer.wrap(bytes, size, needed - size)
                .put(type)
                .putInt(body.length)
                .put(body);
        size = needed;
    }

    boolean isEmpty() {
        return size == 0;
    }

    boolean isFull() {
        return size >= FULL_BYTES;
    }

    /** The buffer, of which only the first {@link #size} bytes are valid. Not a copy: the next call may change it. */
    byte[] bytes() {
        return bytes;
    }

    int size() {
        return size;
    }

    void clear() {
        size = 0;
        if (bytes.length > keptBytes) {
            bytes = new byte[keptBytes];
        }
    }

    /**
     * Decodes a batch.
     *
     * @throws Damage if the batch is malformed. Since its checksums were correct, another version must have written it
     */
    static void read(byte[] payload, Consumer<Entry> reader) throws Damage {
        ByteBuffer in = ByteBuffer.wrap(payload);
        while (in.hasRemaining()) {
            reader.accept(next(in));
        }
    }

    private static Entry next(ByteBuffer in) throws Damage {
        try {
            if (in.remaining() < ENTRY_HEADER_BYTES) {
                throw new IllegalArgumentException("an entry is truncated");
            }
            byte type = in.get();
            int length = in.getInt();
            if (length < 0 || length > in.remaining()) {
                throw new IllegalArgumentException("an entry claims " + length + " bytes");
            }
            byte[] body = new byte[length];
            in.get(body);
            return entry(type, body);
        } catch (IllegalArgumentException e) {
            throw new Damage("holds an entry that cannot be read: " + e.getMessage());
        }
    }

    private static Entry entry(byte type, byte[] body) {
        return switch (type) {
            case SIGNED -> new Entry.Signed(StoredForms.vote(body));
            case HELD -> new Entry.Held(StoredForms.certificate(body));
            case STORED -> new Entry.Stored(StoredForms.block(body));
            case FLOOR -> new Entry.Floor(round(body));
            case SILENCED ->
                new Entry.Silenced(new Epoch(Records.exactly(body, Long.BYTES).getLong()));
            case RESUMED -> round(body).equals(DOUBT) ? new Entry.Doubt() : new Entry.Resumed(round(body));
            case EVIDENCE -> new Entry.PooledEvidence(StoredForms.evidence(body));
            default -> throw new IllegalArgumentException("type " + type + " is not known");
        };
    }

    private static Round round(byte[] body) {
        ByteBuffer in = Records.exactly(body, 2 * Long.BYTES);
        return Round.of(in.getLong(), in.getLong());
    }
}
