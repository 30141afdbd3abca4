package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import java.nio.charset.StandardCharsets;

/** The <i>content</i> of an entry is its data, its key and its headers. A repeated append is compared by it (log.md, Version 3). */
public final class EntryContent {
    private static final byte[] TAG = "quorate.log.content.v1".getBytes(StandardCharsets.US_ASCII);

    private EntryContent() {}

    static NewEntry.Builder of(Entry entry) {
        NewEntry.Builder content =
                NewEntry.newBuilder().setData(entry.getData()).setEntryKey(entry.getEntryKey());
        return entry.getHeadersCount() == 0 ? content : content.addAllHeaders(entry.getHeadersList());
    }

    public static boolean matches(Entry entry, NewEntry content) {
        return entry.getData().equals(content.getData())
                && entry.getEntryKey().equals(content.getEntryKey())
                && entry.getHeadersList().equals(content.getHeadersList());
    }

    /** Whether it has only data, as all entries of the earlier versions do. */
    public static boolean isPlain(NewEntry content) {
        return content.getEntryKey().isEmpty() && content.getHeadersCount() == 0;
    }

    static ByteString digest(StateReader meter, NewEntry.Builder content) {
        byte[] encoded = content.clearId().clearGap().build().toByteArray();
        meter.chargeWork((long) AppendRules.WORK_PER_BYTE * encoded.length);
        return ByteString.copyFrom(Sha256.hash(TAG, encoded).toBytes());
    }
}
