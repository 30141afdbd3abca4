package io.quorate.modules.log;

import io.quorate.chain.module.Names;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import io.quorate.chain.module.WriteContext;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogV2Proto.Due;
import io.quorate.modules.proto.LogV2Proto.Terms;
import io.quorate.modules.proto.LogV2Proto.Turn;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Deletes expired entries at the beginning of a block (log.md, Expiry). The <i>parties</i> take turns in the order of their names:
 * each owner of expiring logs, as {@code OWNER/}, and each expiring shared log. Not thread-safe.
 */
final class Expiry {
    private static final int MAX_TURNS = 64;

    /** The work of sorting a name of the settings. */
    private static final int WORK_PER_NAME = 256;

    private static final String ONLY = "";

    private final WriteContext context;
    private final Trimmer trimmer;
    private final NavigableMap<String, SharedLog> shared = new TreeMap<>();

    private Expiry(WriteContext context) {
        this.context = context;
        this.trimmer = Trimmer.ofVersion2(context);
    }

    static void run(WriteContext context) {
        Expiry expiry = new Expiry(context);
        if (!expiry.trimmer.isExhausted()) {
            expiry.findSharedLogs();
            expiry.takeTurns();
        }
    }

    /** Writes the terms of an own log, and schedules the log for the time at which its oldest entry expires. */
    static void storeTerms(Store store, String log, Terms terms) {
        if (terms.getDue() > 0) {
            store.delete(LogTables.EXPIRY, key(log, terms.getDue()));
        }
        Optional<Entry> oldest = terms.getExpire() ? oldest(store, log) : Optional.empty();
        long due = oldest.map(entry -> LogTerms.deadline(terms, entry)).orElse(0L);
        if (due > 0) {
            store.put(
                    LogTables.EXPIRY,
                    key(log, due),
                    Due.newBuilder().setLog(log).setTime(due).build());
        }
        store.put(LogTables.TERMS, log, terms.toBuilder().setDue(due).build());
    }

    private static Optional<Entry> oldest(Store store, String log) {
        LogEntries entries = new LogEntries(store, log);
        return entries.seek(entries.head().getOldest());
    }

    private static String key(String log, long due) {
        return partyOf(log) + Table.sortable(due) + "/" + Names.local(log);
    }

    private static String partyOf(String ownLog) {
        return ownLog.substring(0, ownLog.indexOf('/') + 1);
    }

    private void findSharedLogs() {
        LogSettings settings = LogSettings.of(context);
        if (!settings.expiring().isEmpty()) {
            context.chargeWork((long) WORK_PER_NAME * settings.shared().size());
            settings.shared().forEach(log -> shared.put(log.getName(), log));
            shared.keySet().retainAll(new TreeSet<>(settings.expiring()));
        }
    }

    private void takeTurns() {
        String party = context.getOrDefault(LogTables.TURN, ONLY).getParty();
        Set<String> idle = new TreeSet<>();
        for (int turn = 0; turn < MAX_TURNS && !trimmer.isExhausted(); turn++) {
            Optional<Party> next = after(party).or(() -> after(""));
            if (next.isEmpty() || idle.contains(next.get().name())) {
                return; // Nobody waits, so it does not matter who comes first in the next block.
            }
            party = next.get().name();
            if (serve(next.get())) {
                idle.clear();
            } else {
                idle.add(party);
            }
        }
        context.put(LogTables.TURN, ONLY, Turn.newBuilder().setParty(party).build());
    }

    /** @param first of an owner's logs, the one whose entries expire first; empty for a shared log */
    private record Party(String name, Optional<Due> first) {}

    private Optional<Party> after(String party) {
        // The character 0 follows the slash, so this skips all of an owner's keys.
        Optional<Party> owner = context.scan(LogTables.EXPIRY, party.replace('/', '0'), 1).stream()
                .findFirst()
                .map(row -> new Party(partyOf(row.getKey()), Optional.of(row.getValue())));
        return Optional.ofNullable(shared.higherKey(party))
                .filter(log -> owner.isEmpty() || log.compareTo(owner.get().name()) < 0)
                .map(log -> new Party(log, Optional.empty()))
                .or(() -> owner);
    }

    /** Returns whether the party may have further expired entries. */
    private boolean serve(Party party) {
        if (party.first().isEmpty()) {
            SharedLog log = Objects.requireNonNull(shared.get(party.name()));
            return trimmer.trimShared(log, LogTables.head(context, party.name()), Long.MAX_VALUE)
                    .getMore();
        }
        if (party.first().get().getTime() >= context.time().millis()) {
            return false;
        }
        String log = party.first().get().getLog();
        Terms terms = context.get(LogTables.TERMS, log).orElseThrow();
        trimmer.trimOwn(log, terms, Long.MAX_VALUE);
        storeTerms(context, log, terms);
        return true;
    }
}
