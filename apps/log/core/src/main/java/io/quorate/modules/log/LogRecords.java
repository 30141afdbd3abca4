package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.chain.builtin.RecordKeeper;
import io.quorate.chain.builtin.SideReader;
import io.quorate.chain.builtin.SideStore;
import io.quorate.chain.builtin.SideWriter;
import io.quorate.chain.module.Encoding;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleFrontier;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogV3Proto;
import io.quorate.modules.proto.LogV3Proto.Segment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** How snapshots carry the entries of the logs' trees (log.md, Storage). The key of a group is that of its first entry which is not deleted. */
final class LogRecords {
    private LogRecords() {}

    /** The groups of one log, which are numbered from 0. */
    private record Groups(String log, Log head) {
        long count() {
            return !head.hasTree() || head.getOldest() > head.getNewest() ? 0 : of(head.getNewest()) + 1;
        }

        long of(long index) {
            return (index - Segments.groupStart(head, LogTree.firstKept(head))) / Segments.GROUP;
        }

        /** The index of a group's first entry. For the number after the last group, it is the log's next index. */
        long start(long group) {
            long first = LogTree.firstKept(head);
            return Math.clamp(Segments.groupStart(head, first) + group * Segments.GROUP, first, head.getNewest() + 1);
        }

        byte[] key(long group) {
            return Segments.key(log, start(group));
        }

        /** The number of groups whose keys are below any bytes. */
        long countBelow(byte[] bound) {
            long low = 0;
            long high = count();
            while (low < high) {
                long middle = (low + high) >>> 1;
                if (Arrays.compareUnsigned(key(middle), bound) < 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
    }

    private static void forLogs(RecordKeeper.WholeState state, Consumer<Groups> action) {
        state.keys(LogTables.LOGS, "")
                .forEachRemaining(log -> action.accept(new Groups(log, LogTables.head(state, log))));
    }

    static long countGroups(RecordKeeper.WholeState state) {
        long[] groups = {0};
        forLogs(state, log -> groups[0] += log.count());
        return groups[0];
    }

    static List<byte[]> divide(RecordKeeper.WholeState state, long groupsInEach) {
        List<byte[]> bounds = new ArrayList<>();
        long[] next = {groupsInEach};
        forLogs(state, log -> {
            for (; next[0] < log.count(); next[0] += groupsInEach) {
                bounds.add(log.key(next[0]));
            }
            next[0] -= log.count();
        });
        return bounds;
    }

    /** The longest start of some bytes that could begin the name of a log. */
    private static String nameIn(byte[] key) {
        int length = 0;
        while (length < Math.min(key.length, LogNames.MAX_LENGTH) && key[length] > 0) {
            length++;
        }
        return new String(key, 0, length, StandardCharsets.US_ASCII);
    }

    static List<RecordKeeper.Excerpt> read(RecordKeeper.WholeState state, byte[] from, byte[] to, int bytes) {
        List<RecordKeeper.Excerpt> excerpts = new ArrayList<>();
        long left = bytes;
        for (Iterator<String> logs = state.keys(LogTables.LOGS, nameIn(from)); left > 0 && logs.hasNext(); ) {
            String log = logs.next();
            if (Arrays.compareUnsigned(Segments.key(log, 0), to) >= 0) {
                break;
            }
            Groups groups = new Groups(log, LogTables.head(state, log));
            long first = groups.countBelow(from);
            long end = groups.countBelow(to);
            if (first < end) {
                excerpts.add(excerpt(state, groups, first, end, left));
                left -= excerpts.getLast().value().length;
            }
        }
        return excerpts;
    }

    private static RecordKeeper.Excerpt excerpt(SideReader state, Groups groups, long first, long end, long bytes) {
        LogEntries entries = new LogEntries(state, groups.log(), groups.head());
        LogV3Proto.Excerpt.Builder excerpt = LogV3Proto.Excerpt.newBuilder();
        long group = first;
        for (long left = bytes; group < end && left > 0; group++) {
            List<HashedEntry> all = LongStream.range(groups.start(group), groups.start(group + 1))
                    .mapToObj(entries::require)
                    .toList();
            for (List<HashedEntry> each : Segments.cut(groups.head(), all)) {
                Segment segment = Segments.pack(each);
                excerpt.addSegments(segment);
                left -= segment.getSerializedSize();
            }
        }
        entries.path(entries.require(groups.start(group) - 1))
                .forEach(sibling -> excerpt.addSiblings(ByteString.copyFrom(sibling.toBytes())));
        return new RecordKeeper.Excerpt(groups.key(group - 1), excerpt.build().toByteArray());
    }

    static long restore(SideStore state, RecordKeeper.Excerpt excerpt) {
        String log = nameIn(excerpt.key());
        Groups groups = new Groups(log, LogTables.head(state, log));
        List<HashedEntry> entries = provenEntries(groups, excerpt);
        long offset = entries.getFirst().index();
        long restored = 0;
        for (long group = groups.of(offset);
                group <= groups.of(entries.getLast().index());
                group++) {
            if (state.get(Segments.RECORDS, groups.key(group)).isEmpty()) {
                List<HashedEntry> all =
                        entries.subList((int) (groups.start(group) - offset), (int) (groups.start(group + 1) - offset));
                Segments.cut(groups.head(), all).forEach(segment -> Segments.write(state, log, segment));
                restored++;
            }
        }
        return restored;
    }

    /** The path proves the last entry, and its running hash all others. */
    private static List<HashedEntry> provenEntries(Groups groups, RecordKeeper.Excerpt excerpt) {
        LogV3Proto.Excerpt decoded = Encoding.decodeStrictly(
                LogV3Proto.Excerpt.getDefaultInstance(), UnsafeByteOperations.unsafeWrap(excerpt.value()));
        List<HashedEntry> entries = new ArrayList<>();
        for (Segment segment : decoded.getSegmentsList()) {
            require(entries.isEmpty() || entries.getLast().link().equals(segment.getPreviousHash()), groups);
            entries.addAll(Segments.unpack(segment));
        }
        require(groups.count() > 0 && !entries.isEmpty(), groups);
        long first = entries.getFirst().index();
        HashedEntry last = entries.getLast();
        List<Hash> path = decoded.getSiblingsList().stream()
                .map(sibling -> Hash.of(sibling.toByteArray()))
                .toList();
        require(
                LogTree.proves(groups.head(), last.index(), last.hash(), path)
                        && first >= groups.start(0)
                        && first == groups.start(groups.of(first))
                        && last.index() + 1 == groups.start(groups.of(last.index()) + 1)
                        && Arrays.equals(excerpt.key(), groups.key(groups.of(last.index()))),
                groups);
        return entries;
    }

    private static void require(boolean holds, Groups groups) {
        if (!holds) {
            throw new IllegalArgumentException(
                    groups.count() == 0
                            ? "entries are of no log that has any"
                            : "entries are not whole groups of the log " + groups.log());
        }
    }

    static void derive(RecordKeeper.WholeState state, SideWriter indexes) {
        Lapses.forKeptIds(state, id -> LogIndexes.keepId(indexes, id));
        forLogs(state, groups -> {
            if (groups.head().hasTree()) {
                derive(state, groups.log(), groups.head(), indexes);
            }
        });
    }

    private static void derive(SideReader state, String log, Log head, SideWriter indexes) {
        MerkleFrontier frontier = LogTree.deletedFrontier(state, log, head);
        for (long next = LogTree.firstKept(head); next <= head.getNewest(); ) {
            List<HashedEntry> segment = Segments.read(state, log, head, next);
            for (HashedEntry entry :
                    segment.subList((int) (next - segment.getFirst().index()), segment.size())) {
                LogTree.add(indexes, log, frontier, entry);
                LogIndexes.addEntry(indexes, log, entry.entry());
            }
            LogIndexes.addSegment(indexes, log, segment.getLast().entry());
            next = segment.getLast().index() + 1;
        }
        if (!frontier.root().equals(LogTree.root(head))) {
            throw state.damaged("the entries of the log " + log + " do not match its root");
        }
        LogTree.storeFrontier(indexes, log, frontier);
    }
}
