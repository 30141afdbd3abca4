package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Table;
import io.quorate.chain.module.WriteContext;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogV2Proto.DeletedId;
import io.quorate.modules.proto.LogV2Proto.DeletedIds;
import io.quorate.modules.proto.LogV2Proto.Digest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The ids that outlive the entries of one deletion (log.md, Ids of deleted entries). Not thread-safe. */
final class KeptIds {
    static final long LIFETIME_MILLIS = Duration.ofHours(24).toMillis();

    /** Ids are forgotten while this much work is left. The largest deletion takes 18 million, and expiry needs the rest. */
    private static final long MIN_WORK_LEFT = 35_000_000;

    private final WriteContext context;
    private final String log;
    private final List<DeletedId> ids = new ArrayList<>();

    KeptIds(WriteContext context, String log) {
        this.context = context;
        this.log = log;
    }

    boolean mayBeRepeated(Entry entry) {
        return context.time().millis() - entry.getTime() <= LIFETIME_MILLIS;
    }

    /** Leaves the id of an entry in its table, and stores what a repeated append is compared with. */
    void add(Entry entry) {
        context.put(LogTables.DIGESTS, LogTables.entryKey(log, entry.getIndex()), digest(context, entry.getData()));
        ids.add(DeletedId.newBuilder()
                .setMember(entry.getMember())
                .setId(entry.getId())
                .setIndex(entry.getIndex())
                .build());
    }

    /** Has a later block forget the ids that were added. */
    void schedule() {
        if (!ids.isEmpty()) {
            long now = context.time().millis();
            context.put(
                    LogTables.DELETED,
                    Table.sortable(now) + "/"
                            + LogTables.entryKey(log, ids.getFirst().getIndex()),
                    DeletedIds.newBuilder()
                            .setLog(log)
                            .setTime(now)
                            .addAllIds(ids)
                            .build());
        }
    }

    /** Whether a deleted entry whose id is still known had this data. */
    static boolean hadData(StateReader state, String log, long index, ByteString data) {
        return state.get(LogTables.DIGESTS, LogTables.entryKey(log, index)).equals(Optional.of(digest(state, data)));
    }

    private static Digest digest(StateReader meter, ByteString data) {
        meter.chargeWork((long) AppendRules.WORK_PER_BYTE * data.size());
        return Digest.newBuilder()
                .setSha256(ByteString.copyFrom(Sha256.hash(data.toByteArray()).toBytes()))
                .build();
    }

    /** Forgets the ids of the oldest deletions. */
    static void forgetOld(WriteContext context) {
        while (context.workLeft() >= MIN_WORK_LEFT) {
            List<Map.Entry<String, DeletedIds>> first = context.scan(LogTables.DELETED, "", 1);
            if (first.isEmpty()
                    || context.time().millis() - first.getFirst().getValue().getTime() <= LIFETIME_MILLIS) {
                return;
            }
            String log = first.getFirst().getValue().getLog();
            for (DeletedId id : first.getFirst().getValue().getIdsList()) {
                context.delete(LogTables.IDS, LogTables.idKey(log, id.getMember(), id.getId()));
                context.delete(LogTables.DIGESTS, LogTables.entryKey(log, id.getIndex()));
            }
            context.delete(LogTables.DELETED, first.getFirst().getKey());
        }
    }
}
