package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.builtin.SideStore;
import io.quorate.chain.module.WriteContext;
import io.quorate.crypto.merkle.MerkleFrontier;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.modules.proto.LogV3Proto.Edge;
import io.quorate.modules.proto.LogV3Proto.KeptId;
import io.quorate.modules.proto.LogV3Proto.KeptIdList;
import io.quorate.modules.proto.LogV3Proto.Lapse;
import java.util.List;
import java.util.function.Predicate;

/** Deletes the oldest entries of a log's tree (log.md, Trim and expiry). One instance makes one deletion. */
final class TreeTrimmer {
    private static final int WORK_PER_ENTRY = 3_000;

    /** So many fit into a row of a table. */
    private static final int MAX_IDS_PER_LAPSE = 1_024;

    private final WriteContext context;
    private final SideStore side;
    private final String log;
    private final Log head;
    private final KeptIdList.Builder kept = KeptIdList.newBuilder();

    /** What was deleted since the member last changed. */
    private final Usage.Builder released = Usage.newBuilder();

    private String member = "";

    /** @param head a row whose entries from before its tree are all deleted */
    TreeTrimmer(WriteContext context, String log, Log head) {
        this.context = context;
        this.side = SideStore.of(context);
        this.log = log;
        this.head = head;
    }

    /** Deletes the entries below an index, up to the first that the test refuses. Returns the oldest index that is left. */
    long trim(long before, Predicate<Entry> goesOn) {
        context.chargeWork(LogEntries.WORK_PER_SEEK);
        LogEntries entries = new LogEntries(context, log, head);
        MerkleFrontier deleted = LogTree.deletedFrontier(context, log, head);
        long oldest = head.getOldest();
        for (; oldest < before && goesOn.test(entries.require(oldest).entry()); oldest++) {
            HashedEntry entry = entries.require(oldest);
            delete(entry.entry());
            LogTree.delete(side, log, deleted, entry);
            List<HashedEntry> segment = entries.segment(oldest);
            if (segment.getLast().index() == oldest) {
                side.delete(
                        Segments.RECORDS, Segments.key(log, segment.getFirst().index()));
                LogIndexes.removeSegment(side, log, entry.entry());
            }
        }
        if (oldest > head.getOldest()) {
            release();
            queueKeptIds();
            context.put(
                    LogTables.EDGES,
                    log,
                    Edge.newBuilder()
                            .setHashes(ByteString.copyFrom(deleted.toBytes()))
                            .build());
        }
        return oldest;
    }

    private void delete(Entry entry) {
        context.chargeWork(WORK_PER_ENTRY
                + (long) AppendRules.WORK_PER_BYTE * entry.getSerializedSize()
                + BatchRules.WORK_PER_INDEX * BatchRules.indexes(entry));
        if (!entry.getId().isEmpty()) {
            deleteId(entry);
        }
        if (!entry.getEntryKey().isEmpty()) {
            LogIndexes.removeKey(side, log, entry);
        }
        String agreed = head.hasAgreement() ? LogTables.entryKey(log, entry.getIndex()) : "";
        if (head.hasAgreement() && context.get(LogTables.AGREED, agreed).isPresent()) {
            context.delete(LogTables.AGREED, agreed);
        }
        if (!entry.getMember().equals(member)) {
            release();
            member = entry.getMember();
        }
        released.setEntries(released.getEntries() + 1).setBytes(released.getBytes() + entry.getSerializedSize());
    }

    private void deleteId(Entry entry) {
        byte[] fingerprint = LogIndexes.fingerprint(log, entry.getMember(), entry.getId());
        if (context.time().millis() - entry.getTime() > KeptIds.LIFETIME_MILLIS) {
            LogIndexes.removeId(side, fingerprint);
            return;
        }
        KeptId id = KeptId.newBuilder()
                .setFingerprint(ByteString.copyFrom(fingerprint))
                .setIndex(entry.getIndex())
                .setDigest(
                        EntryContent.digest(context, log, EntryContent.of(entry).setId(entry.getId())))
                .build();
        LogIndexes.keepId(side, id);
        if (kept.addIds(id).getIdsCount() == MAX_IDS_PER_LAPSE) {
            queueKeptIds();
        }
    }

    private void queueKeptIds() {
        if (kept.getIdsCount() > 0) {
            Lapses.add(context, Lapse.newBuilder().setIds(kept.build()));
            kept.clear();
        }
    }

    private void release() {
        if (released.getEntries() > 0) {
            Usage usage = context.getOrDefault(LogTables.USAGE, member);
            context.put(
                    LogTables.USAGE,
                    member,
                    usage.toBuilder()
                            .setEntries(usage.getEntries() - released.getEntries())
                            .setBytes(usage.getBytes() - released.getBytes())
                            .build());
            released.clear();
        }
    }
}
