package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogV3Proto.NewEntry;

/** An entry with its canonical encoding and its running hash. The arrays are shared: never change them. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record HashedEntry(Entry entry, byte[] encoded, byte[] hash) {
    public static HashedEntry of(Entry entry) {
        byte[] encoded = entry.toByteArray();
        return new HashedEntry(entry, encoded, LogTables.runningHash(encoded).toBytes());
    }

    public long index() {
        return entry.getIndex();
    }

    /** The running hash, as the next entry has it. */
    public ByteString link() {
        return UnsafeByteOperations.unsafeWrap(hash);
    }

    /**
     * The entry that follows a running hash.
     *
     * @param shared the fields that the entries of one call have in common. It is changed
     * @param previous the producer's number before this entry's gap
     */
    public static HashedEntry of(
            Entry.Builder shared, long index, ByteString previousHash, long previous, NewEntry content) {
        shared.setIndex(index)
                .setPreviousHash(previousHash)
                .setId(content.getId())
                .setData(content.getData())
                .setEntryKey(content.getEntryKey())
                .setSequence(shared.getProducer().isEmpty() ? 0 : previous + 1 + content.getGap());
        if (shared.getHeadersCount() + content.getHeadersCount() > 0) {
            shared.clearHeaders().addAllHeaders(content.getHeadersList());
        }
        return of(shared.build());
    }
}
