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

    /** A private entry is encrypted anew for each attempt, so this compares its digest. Both must then have an id. */
    public static boolean matches(String log, Entry entry, NewEntry content) {
        if (LogNames.isPrivate(log)) {
            return digestInEnvelope(entry.getData(), entry.getId())
                    .equals(digestInEnvelope(content.getData(), content.getId()));
        }
        return entry.getData().equals(content.getData())
                && entry.getEntryKey().equals(content.getEntryKey())
                && entry.getHeadersList().equals(content.getHeadersList());
    }

    /** Whether it has only data, as all entries of the earlier versions do. */
    public static boolean isPlain(NewEntry content) {
        return content.getEntryKey().isEmpty() && content.getHeadersCount() == 0;
    }

    private static ByteString digestInEnvelope(ByteString data, String id) {
        return Envelope.of(data, id).orElseThrow().digest();
    }

    /** @param content of an entry with an id */
    static ByteString digest(StateReader meter, String log, NewEntry.Builder content) {
        if (LogNames.isPrivate(log)) {
            return ByteString.copyFrom(Sha256.hash(
                            TAG,
                            digestInEnvelope(content.getData(), content.getId()).toByteArray())
                    .toBytes());
        }
        byte[] encoded = content.clearId().clearGap().build().toByteArray();
        meter.chargeWork((long) AppendRules.WORK_PER_BYTE * encoded.length);
        return ByteString.copyFrom(Sha256.hash(TAG, encoded).toBytes());
    }
}
