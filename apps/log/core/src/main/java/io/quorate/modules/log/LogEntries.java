package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.builtin.SideReader;
import io.quorate.chain.builtin.SideScanner;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Reads the entries of one log in one state, whichever version has appended them. Reading them in their order is cheapest. Not thread-safe.
 */
public final class LogEntries {
    /** The work of finding an entry of the tree, wherever it is. */
    static final int WORK_PER_SEEK = 40_000;

    /** The work of asking the index for an id. */
    private static final int WORK_PER_ID = 4_000;

    private final SideReader state;
    private final String log;
    private final Log head;

    /** The segments of the group that was read last, by their first indexes. */
    private final TreeMap<Long, List<HashedEntry>> group = new TreeMap<>();

    private Optional<LogTree.Paths> paths = Optional.empty();

    /** @param state a context, or another reader of a whole state */
    public LogEntries(StateReader state, String log) {
        this(state, log, LogTables.head(state, log));
    }

    LogEntries(StateReader state, String log, Log head) {
        this.state = SideReader.of(state);
        this.log = log;
        this.head = head;
    }

    public Log head() {
        return head;
    }

    /** Whether an index belongs to the log's tree, and not to the table of the earlier versions. */
    public boolean isInTree(long index) {
        return head.hasTree() && index >= head.getTree().getFirst();
    }

    /** The entry with an index that is not negative; empty if it was trimmed, or has not been appended yet. */
    public Optional<HashedEntry> get(long index) {
        if (!isInTree(index)) {
            return LogTables.entry(state, log, index).map(HashedEntry::of);
        }
        return index >= head.getOldest() && index <= head.getNewest() ? Optional.of(require(index)) : Optional.empty();
    }

    /** Like {@link #get}, for the rules. It charges for an entry of the tree. */
    Optional<Entry> seek(long index) {
        if (!isInTree(index)) {
            return LogTables.entry(state, log, index);
        }
        state.chargeWork(WORK_PER_SEEK);
        return get(index).map(HashedEntry::entry);
    }

    /** An entry that the tree has. */
    HashedEntry require(long index) {
        List<HashedEntry> segment = segment(index);
        return segment.get((int) (index - segment.getFirst().index()));
    }

    /** See {@link Segments#read}. */
    List<HashedEntry> segment(long index) {
        Map.Entry<Long, List<HashedEntry>> known = group.floorEntry(index);
        if (known != null && known.getValue().getLast().index() >= index) {
            return known.getValue();
        }
        if (!group.isEmpty() && Segments.groupStart(head, group.firstKey()) != Segments.groupStart(head, index)) {
            group.clear();
        }
        List<HashedEntry> segment = Segments.read(state, log, head, index);
        group.put(segment.getFirst().index(), segment);
        return segment;
    }

    /**
     * Consecutive entries from an index on; none if the log has no entry with that index.
     *
     * @param maxBytes the page ends with the entry that brings the encoded entries to this length
     */
    public List<HashedEntry> page(long from, int limit, int maxBytes) {
        List<HashedEntry> page = new ArrayList<>();
        long bytes = 0;
        while (page.size() < limit && bytes < maxBytes) {
            Optional<HashedEntry> entry = get(from + page.size());
            if (entry.isEmpty()) {
                break;
            }
            page.add(entry.get());
            bytes += entry.get().encoded().length;
        }
        return page;
    }

    /** The audit path of an entry that the tree has. */
    public List<Hash> path(HashedEntry entry) {
        paths = paths.or(() -> Optional.of(new LogTree.Paths(state, log, head, this)));
        return paths.orElseThrow().of(entry);
    }

    /** Whether an audit path leads from an entry to the root in a log's row. */
    public static boolean proves(Log head, long index, Hash runningHash, List<Hash> path) {
        return LogTree.proves(head, index, runningHash.toBytes(), path);
    }

    /** Like {@link #page}, for the entries that have a key. It is empty only if there is none from that index on. */
    public List<HashedEntry> withKey(SideScanner indexes, ByteString key, long from, int limit, int maxBytes) {
        long first = Math.max(from, head.getOldest());
        List<HashedEntry> page = new ArrayList<>();
        long bytes = 0;
        for (long index : first > head.getNewest()
                ? List.<Long>of()
                : LogIndexes.withKey(indexes, log, key, first, head.getNewest(), limit)) {
            if (bytes >= maxBytes) {
                break;
            }
            page.add(get(index)
                    .filter(found -> found.entry().getEntryKey().equals(key))
                    .orElseThrow(() ->
                            state.damaged("the index of keys does not match entry " + index + " of the log " + log)));
            bytes += page.getLast().encoded().length;
        }
        return page;
    }

    /** The entry to which a producer has given a number; empty if it has not used that number, or the entry was deleted. */
    public Optional<HashedEntry> ofProducer(SideScanner indexes, String member, String producer, long sequence) {
        Predicate<HashedEntry> isWanted = each -> each.entry().getSequence() == sequence
                && each.entry().getProducer().equals(producer)
                && each.entry().getMember().equals(member)
                && each.index() >= head.getOldest();
        return group.values().stream()
                .flatMap(List::stream)
                .filter(isWanted)
                .findFirst()
                .or(() -> LogIndexes.segmentOf(indexes, log, member, producer, sequence)
                        .filter(index -> get(index).isPresent())
                        .flatMap(index ->
                                segment(index).stream().filter(isWanted).findFirst()));
    }

    /** The entry that a member has appended with an id, or as a temporary producer whose number has this id. Its index may be below the oldest. */
    public Optional<Long> indexOf(SideScanner indexes, String member, String id) {
        return useOf(member, id)
                .map(Use::index)
                .or(() -> ProducerNames.parseId(id)
                        .flatMap(named -> ofProducer(indexes, member, named.producer(), named.sequence()))
                        .map(HashedEntry::index));
    }

    /** The use of an id. */
    public interface Use {
        /** The index of the entry, which may have been deleted. */
        long index();

        /** Whether that entry has the same content, or had it. */
        boolean matches(NewEntry content);
    }

    private record Used(long index, Predicate<NewEntry> test) implements Use {
        @Override
        public boolean matches(NewEntry content) {
            return test.test(content);
        }
    }

    /** How a member has used an id; empty if it has not, or the id is forgotten. */
    public Optional<Use> useOf(String member, String id) {
        long firstNew = head.hasTree() ? head.getTree().getFirst() : head.getNewest() + 1;
        Optional<Use> old = firstNew == 1
                ? Optional.empty()
                : LogTables.indexOf(state, log, member, id)
                        .map(index -> new Used(
                                index,
                                content -> EntryContent.isPlain(content)
                                        && LogTables.hasData(state, log, index, content.getData())));
        return old.or(() -> {
            state.chargeWork(WORK_PER_ID);
            byte[] fingerprint = LogIndexes.fingerprint(log, member, id);
            return LogIndexes.findId(state, fingerprint).map(hit -> confirmed(hit, fingerprint));
        });
    }

    private Use confirmed(LogIndexes.Hit hit, byte[] fingerprint) {
        if (hit.index() < head.getOldest() && !hit.digest().isEmpty()) {
            return new Used(
                    hit.index(), content -> hit.digest().equals(EntryContent.digest(state, log, content.toBuilder())));
        }
        Entry entry = Optional.of(hit.index())
                .filter(this::isInTree)
                .flatMap(this::seek)
                .filter(found ->
                        Arrays.equals(fingerprint, LogIndexes.fingerprint(log, found.getMember(), found.getId())))
                .orElseThrow(() ->
                        state.damaged("the index of ids does not match entry " + hit.index() + " of the log " + log));
        return new Used(hit.index(), content -> EntryContent.matches(log, entry, content));
    }
}
