package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.builtin.SideReader;
import io.quorate.chain.builtin.SideTable;
import io.quorate.chain.builtin.SideWriter;
import io.quorate.chain.module.Encoding;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Segment;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How a node stores the entries of a log's tree (log.md, Storage). A <i>group</i> is {@value #GROUP} leaves of the tree, and a <i>segment</i> has
 * consecutive entries of one group, under the index of the first. Nodes may cut a group differently, so no rule may depend on segments.
 */
final class Segments {
    static final SideTable RECORDS = new SideTable(LogModule.NAME, SideTable.Kind.RECORDS);

    /** The height of the subtree of a group. With larger groups, a proof would have to read and hash more entries. */
    static final int GROUP_HEIGHT = 4;

    static final int GROUP = 1 << GROUP_HEIGHT;

    /** A segment takes no further entry once it has this many bytes. */
    private static final int FULL_BYTES = 32 << 10;

    private Segments() {}

    /** A zero ends the name, so these keys are in the order of the names and then of the indexes. */
    static byte[] key(String log, long index) {
        return ByteBuffer.allocate(log.length() + 1 + Long.BYTES)
                .put(log.getBytes(StandardCharsets.US_ASCII))
                .put((byte) 0)
                .putLong(index)
                .array();
    }

    /** The index of the first leaf in an entry's group. */
    static long groupStart(Log head, long index) {
        return index - (index - head.getTree().getFirst()) % GROUP;
    }

    /** Divides consecutive entries into segments. */
    static List<List<HashedEntry>> cut(Log head, List<HashedEntry> entries) {
        List<List<HashedEntry>> segments = new ArrayList<>();
        int first = 0;
        int bytes = 0;
        for (int next = 1; next <= entries.size(); next++) {
            Entry last = entries.get(next - 1).entry();
            bytes += last.getSerializedSize();
            if (next == entries.size()
                    || bytes >= FULL_BYTES
                    || groupStart(head, last.getIndex() + 1) > last.getIndex()
                    || !canFollow(last, entries.get(next).entry())) {
                segments.add(entries.subList(first, next));
                first = next;
                bytes = 0;
            }
        }
        return segments;
    }

    private static boolean canFollow(Entry earlier, Entry later) {
        return earlier.getHeight() == later.getHeight()
                && earlier.getTime() == later.getTime()
                && earlier.getKey().equals(later.getKey())
                && earlier.getMember().equals(later.getMember())
                && earlier.getProducer().equals(later.getProducer());
    }

    /** Encodes one result of {@link #cut}. */
    static Segment pack(List<HashedEntry> entries) {
        Entry first = entries.getFirst().entry();
        long previous = Math.max(0, first.getSequence() - 1);
        Segment.Builder segment = Segment.newBuilder()
                .setIndex(first.getIndex())
                .setPreviousHash(first.getPreviousHash())
                .setMember(first.getMember())
                .setKey(first.getKey())
                .setHeight(first.getHeight())
                .setTime(first.getTime())
                .setProducer(first.getProducer())
                .setPrevious(previous)
                .setCheck(check(entries));
        for (HashedEntry each : entries) {
            Entry entry = each.entry();
            segment.addEntries(EntryContent.of(entry)
                    .setId(entry.getId())
                    .setGap(Math.max(0, entry.getSequence() - previous - 1)));
            previous = entry.getSequence();
        }
        return segment.build();
    }

    private static int check(List<HashedEntry> entries) {
        return ByteBuffer.wrap(entries.getLast().hash()).getInt();
    }

    /**
     * Rebuilds and hashes the entries of a segment.
     *
     * @throws IllegalArgumentException if it is damaged
     */
    static List<HashedEntry> unpack(Segment segment) {
        if (segment.getEntriesCount() == 0 || segment.getEntriesCount() > GROUP) {
            throw new IllegalArgumentException("a segment has " + segment.getEntriesCount() + " entries");
        }
        Entry.Builder shared = Entry.newBuilder()
                .setMember(segment.getMember())
                .setKey(segment.getKey())
                .setHeight(segment.getHeight())
                .setTime(segment.getTime())
                .setProducer(segment.getProducer());
        List<HashedEntry> entries = new ArrayList<>(segment.getEntriesCount());
        ByteString hash = segment.getPreviousHash();
        long sequence = segment.getPrevious();
        for (NewEntry content : segment.getEntriesList()) {
            HashedEntry next = HashedEntry.of(shared, segment.getIndex() + entries.size(), hash, sequence, content);
            entries.add(next);
            hash = next.link();
            sequence = next.entry().getSequence();
        }
        if (check(entries) != segment.getCheck()) {
            throw new IllegalArgumentException("the entries do not match their hash");
        }
        return entries;
    }

    static void write(SideWriter state, String log, List<HashedEntry> segment) {
        state.put(RECORDS, key(log, segment.getFirst().index()), pack(segment).toByteArray());
    }

    /** Reads the segment of an entry that the log's tree has. It may begin with deleted entries. */
    static List<HashedEntry> read(SideReader state, String log, Log head, long index) {
        for (long first = index; first >= groupStart(head, index); first--) {
            Optional<byte[]> stored = state.get(RECORDS, key(log, first));
            if (stored.isPresent()) {
                try {
                    List<HashedEntry> entries = unpack(Encoding.decode(Segment.getDefaultInstance(), stored.get()));
                    if (entries.getFirst().index() == first && entries.getLast().index() >= index) {
                        return entries;
                    }
                } catch (IllegalArgumentException e) {
                    throw state.damaged("entry " + index + " of the log " + log + " is damaged: " + e.getMessage());
                }
                break;
            }
        }
        throw state.damaged("entry " + index + " of the log " + log + " is missing");
    }
}
