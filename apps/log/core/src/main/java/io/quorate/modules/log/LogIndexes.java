package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.builtin.SideReader;
import io.quorate.chain.builtin.SideScanner;
import io.quorate.chain.builtin.SideStore;
import io.quorate.chain.builtin.SideTable;
import io.quorate.chain.builtin.SideWriter;
import io.quorate.chain.module.Encoding;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogV3Proto.KeptId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The indexes that a node derives from the entries of the logs' trees (log.md, Storage). After one byte for the index, a key has a fingerprint,
 * so that long names and ids take no more room than short ones.
 *
 * <pre>
 *   i | log, member, id                  the entry's index, and for a deleted entry the digest of its content
 *   k | log, key | index                 nothing
 *   p | log, member, producer | number   the index, for the last entry of each segment
 * </pre>
 */
final class LogIndexes {
    static final SideTable MUTABLE = new SideTable(LogModule.NAME, SideTable.Kind.MUTABLE_INDEX);
    static final SideTable IMMUTABLE = new SideTable(LogModule.NAME, SideTable.Kind.IMMUTABLE_INDEX);

    private static final byte ID = 'i';
    private static final byte KEY = 'k';
    private static final byte PRODUCER = 'p';
    private static final int FINGERPRINT_BYTES = 16;
    private static final byte[] TAG = "quorate.log.fingerprint.v1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NOTHING = {};

    private LogIndexes() {}

    static byte[] key(byte index, byte[] rest) {
        return ByteBuffer.allocate(1 + rest.length).put(index).put(rest).array();
    }

    private static byte[] key(byte index, byte[] fingerprint, long number) {
        return ByteBuffer.allocate(1 + FINGERPRINT_BYTES + Long.BYTES)
                .put(index)
                .put(fingerprint)
                .putLong(number)
                .array();
    }

    /** The fingerprint of an id or a producer. */
    static byte[] fingerprint(String log, String member, String name) {
        return fingerprint(Encoding.utf8(log + "/" + member + "/" + name), NOTHING);
    }

    private static byte[] fingerprint(byte[] scope, byte[] rest) {
        return Arrays.copyOf(Sha256.hash(TAG, scope, rest).toBytes(), FINGERPRINT_BYTES);
    }

    private static byte[] ofKey(String log, ByteString key, long index) {
        return key(KEY, fingerprint(Encoding.utf8(log + "/"), key.toByteArray()), index);
    }

    private static byte[] ofProducer(String log, Entry entry) {
        return key(PRODUCER, fingerprint(log, entry.getMember(), entry.getProducer()), entry.getSequence());
    }

    private static byte[] number(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }

    static void addEntry(SideWriter state, String log, Entry entry) {
        if (!entry.getId().isEmpty()) {
            state.put(MUTABLE, key(ID, fingerprint(log, entry.getMember(), entry.getId())), number(entry.getIndex()));
        }
        if (!entry.getEntryKey().isEmpty()) {
            state.put(IMMUTABLE, ofKey(log, entry.getEntryKey(), entry.getIndex()), NOTHING);
        }
    }

    static void addSegment(SideWriter state, String log, Entry last) {
        if (!last.getProducer().isEmpty()) {
            state.put(IMMUTABLE, ofProducer(log, last), number(last.getIndex()));
        }
    }

    static void removeKey(SideStore state, String log, Entry entry) {
        state.delete(IMMUTABLE, ofKey(log, entry.getEntryKey(), entry.getIndex()));
    }

    static void removeSegment(SideStore state, String log, Entry last) {
        if (!last.getProducer().isEmpty()) {
            state.delete(IMMUTABLE, ofProducer(log, last));
        }
    }

    static void removeId(SideStore state, byte[] fingerprint) {
        state.delete(MUTABLE, key(ID, fingerprint));
    }

    static void keepId(SideWriter state, KeptId kept) {
        state.put(
                MUTABLE,
                key(ID, kept.getFingerprint().toByteArray()),
                ByteBuffer.allocate(Long.BYTES + Hash.SIZE)
                        .putLong(kept.getIndex())
                        .put(kept.getDigest().toByteArray())
                        .array());
    }

    /** What the index has for an id. The digest is empty unless the entry was deleted. */
    record Hit(long index, ByteString digest) {}

    static Optional<Hit> findId(SideReader state, byte[] fingerprint) {
        return state.get(MUTABLE, key(ID, fingerprint)).map(value -> {
            if (value.length < Long.BYTES) {
                throw state.damaged("an entry of the index of ids is too short");
            }
            return new Hit(
                    ByteBuffer.wrap(value).getLong(),
                    ByteString.copyFrom(value, Long.BYTES, value.length - Long.BYTES));
        });
    }

    /** The first indexes in a range, both ends included, whose entries have a key. */
    static List<Long> withKey(SideScanner indexes, String log, ByteString key, long from, long to, int limit) {
        return indexes.scan(IMMUTABLE, ofKey(log, key, from), ofKey(log, key, to + 1), limit).stream()
                .map(found -> ByteBuffer.wrap(found.getKey()).getLong(1 + FINGERPRINT_BYTES))
                .toList();
    }

    /** The last index of the segment that would have a producer's entry with this number. */
    static Optional<Long> segmentOf(SideScanner indexes, String log, String member, String producer, long sequence) {
        byte[] fingerprint = fingerprint(log, member, producer);
        // As an unsigned number, -1 is above all others.
        return indexes.scan(IMMUTABLE, key(PRODUCER, fingerprint, sequence), key(PRODUCER, fingerprint, -1), 1).stream()
                .findFirst()
                .map(found -> ByteBuffer.wrap(found.getValue()).getLong());
    }
}
