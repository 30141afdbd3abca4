package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Table;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.proto.LogV3Proto.Generation;
import io.quorate.modules.proto.LogV3Proto.Privacy;
import io.quorate.modules.proto.LogV3Proto.Reader;
import io.quorate.modules.proto.LogV3Proto.ReaderKey;
import io.quorate.modules.proto.LogV3Proto.StoredWrap;
import io.quorate.modules.proto.LogV3Proto.Wraps;
import java.util.List;
import java.util.Optional;

/** The tables of private logs (private-logs.md, State). */
public final class PrivacyTables {

    public static final Table<ReaderKey> READERS = Table.of(LogModule.NAME, "readers", ReaderKey.getDefaultInstance());
    public static final Table<Privacy> PRIVACY = Table.of(LogModule.NAME, "privacy", Privacy.getDefaultInstance());

    static final Table<Generation> GENERATIONS =
            Table.of(LogModule.NAME, "generations", Generation.getDefaultInstance());
    static final Table<Wraps> WRAPS = Table.of(LogModule.NAME, "wraps", Wraps.getDefaultInstance());

    private PrivacyTables() {}

    /** The reader key that a member has published. */
    public static Optional<ByteString> publishedKey(StateReader state, String member) {
        return state.get(READERS, member).map(ReaderKey::getKey).filter(key -> !key.isEmpty());
    }

    public static ByteString hashOf(ByteString key) {
        return ByteString.copyFrom(Sha256.hash(key.toByteArray()).toBytes());
    }

    /** The names of a log's present readers. */
    public static List<String> readers(Privacy privacy) {
        return privacy.getReadersList().stream().map(Reader::getMember).toList();
    }

    /** A generation that a log has, or had. */
    public static Generation generation(StateReader state, String log, long generation) {
        return state.getOrDefault(GENERATIONS, LogTables.entryKey(log, generation));
    }

    /** The wraps of a generation's secret for a member. */
    public static List<StoredWrap> wraps(StateReader state, String log, long generation, String reader) {
        return state.getOrDefault(WRAPS, wrapsKey(log, generation, reader)).getWrapsList();
    }

    /** Whether one of these wraps is by a granter, for a key. */
    public static boolean hasWrap(List<StoredWrap> wraps, String granter, ByteString keyHash) {
        return wraps.stream()
                .anyMatch(wrap ->
                        wrap.getGranter().equals(granter) && wrap.getKeyHash().equals(keyHash));
    }

    static String wrapsKey(String log, long generation, String reader) {
        return LogTables.entryKey(log, generation) + "/" + reader;
    }
}
