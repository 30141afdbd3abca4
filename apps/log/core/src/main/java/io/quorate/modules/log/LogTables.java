package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Table;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.proto.LogProto.AgreedState;
import io.quorate.modules.proto.LogProto.Attester;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.Position;
import io.quorate.modules.proto.LogProto.Skips;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.modules.proto.LogV2Proto.DeletedIds;
import io.quorate.modules.proto.LogV2Proto.Digest;
import io.quorate.modules.proto.LogV2Proto.Due;
import io.quorate.modules.proto.LogV2Proto.Terms;
import io.quorate.modules.proto.LogV2Proto.Turn;
import io.quorate.modules.proto.LogV3Proto.Edge;
import io.quorate.modules.proto.LogV3Proto.Lapse;
import io.quorate.modules.proto.LogV3Proto.Producer;
import io.quorate.modules.proto.LogV3Proto.Queue;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The tables of the module "log", and the running hash that links their entries (log.md, Entries). */
public final class LogTables {
    public static final Table<Log> LOGS = Table.of(LogModule.NAME, "logs", Log.getDefaultInstance());
    public static final Table<Entry> ENTRIES = Table.of(LogModule.NAME, "entries", Entry.getDefaultInstance());
    public static final Table<Position> IDS = Table.of(LogModule.NAME, "ids", Position.getDefaultInstance());
    public static final Table<Usage> USAGE = Table.of(LogModule.NAME, "usage", Usage.getDefaultInstance());
    public static final Table<AgreedState> AGREED =
            Table.of(LogModule.NAME, "agreed", AgreedState.getDefaultInstance());
    public static final Table<Attester> ATTESTERS =
            Table.of(LogModule.NAME, "attesters", Attester.getDefaultInstance());
    public static final Table<Skips> SKIPS = Table.of(LogModule.NAME, "skips", Skips.getDefaultInstance());

    /** Like the following tables, this one exists from version 2 on. */
    public static final Table<Terms> TERMS = Table.of(LogModule.NAME, "terms", Terms.getDefaultInstance());

    static final Table<Due> EXPIRY = Table.sorted(LogModule.NAME, "expiry", Due.getDefaultInstance());
    static final Table<Turn> TURN = Table.of(LogModule.NAME, "turn", Turn.getDefaultInstance());
    static final Table<Digest> DIGESTS = Table.of(LogModule.NAME, "digests", Digest.getDefaultInstance());
    static final Table<DeletedIds> DELETED = Table.sorted(LogModule.NAME, "deleted", DeletedIds.getDefaultInstance());

    /** Like the following tables, this one exists only in version 3. */
    public static final Table<Producer> PRODUCERS =
            Table.of(LogModule.NAME, "producers", Producer.getDefaultInstance());

    static final Table<Edge> EDGES = Table.of(LogModule.NAME, "edges", Edge.getDefaultInstance());
    static final Table<Lapse> LAPSES = Table.of(LogModule.NAME, "lapses", Lapse.getDefaultInstance());
    static final Table<Queue> QUEUE = Table.of(LogModule.NAME, "queue", Queue.getDefaultInstance());

    private static final byte[] NAME_TAG = "quorate.log.name.v1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ENTRY_TAG = "quorate.log.entry.v1".getBytes(StandardCharsets.US_ASCII);

    private LogTables() {}

    /** The row of a log. Before the first append, its oldest index is 1 and its newest is 0. */
    public static Log head(StateReader state, String log) {
        return state.get(LOGS, log).orElseGet(() -> emptyHead(log));
    }

    static Log emptyHead(String log) {
        return Log.newBuilder()
                .setOldest(1)
                .setHash(ByteString.copyFrom(
                        Sha256.hash(NAME_TAG, Encoding.utf8(log)).toBytes()))
                .build();
    }

    /** The row of {@link #ENTRIES} for an index that is not negative. {@link LogEntries} also reads the entries of version 3. */
    public static Optional<Entry> entry(StateReader state, String log, long index) {
        return state.get(ENTRIES, entryKey(log, index));
    }

    /** The running hash of an encoded {@link Entry}. */
    public static Hash runningHash(byte[] entry) {
        return Sha256.hash(ENTRY_TAG, entry);
    }

    /** The key in {@link #ENTRIES} for an index that is not negative. */
    public static String entryKey(String log, long index) {
        return log + "/" + Table.sortable(index);
    }

    /** What an attested log keeps for a member. */
    public static Attester attester(StateReader state, String log, String member) {
        return state.getOrDefault(ATTESTERS, memberKey(log, member));
    }

    static String memberKey(String log, String member) {
        return log + "/" + member;
    }

    /** The index of the entry to which a member has given an id. In version 2, that entry may have been deleted. */
    static Optional<Long> indexOf(StateReader state, String log, String member, String id) {
        return state.get(IDS, idKey(log, member, id)).map(Position::getIndex);
    }

    /** Whether the entry at an index of {@link #indexOf} has this data, or had it before it was deleted. */
    static boolean hasData(StateReader state, String log, long index, ByteString data) {
        Optional<Entry> entry = entry(state, log, index);
        return entry.isPresent() ? entry.get().getData().equals(data) : KeptIds.hadData(state, log, index, data);
    }

    /** The key in {@link #IDS} or {@link #PRODUCERS}. */
    public static String idKey(String log, String member, String id) {
        return log + "/" + member + "/" + id;
    }

    /** What an entry counts against the quota of its member, in bytes. */
    static long size(String log, Entry entry) {
        long id = entry.getId().isEmpty() ? 0 : Encoding.utf8(idKey(log, entry.getMember(), entry.getId())).length;
        return id + entryKey(log, entry.getIndex()).length() + entry.getSerializedSize();
    }
}
