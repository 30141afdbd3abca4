package io.quorate.protocol.replica;

import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.types.CoreInvariant;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteKind;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The signing journal of a replica, with the bookkeeping for two assertions. It knows whether entries are not durable
 * yet, and it knows the floor on disk. It sees every write, so it does not rely on its callers to say when a sync is
 * needed.
 */
final class CheckedJournal implements SigningJournal {
    private final SigningJournal journal;
    private final LongSupplier nanos;
    private long lastSyncNanos;
    private Round floor = Round.GENESIS;
    private boolean unsyncedFinalization;
    private boolean unsyncedOther;

    CheckedJournal(SigningJournal journal, LongSupplier nanos) {
        this.journal = journal;
        this.nanos = nanos;
    }

    /** Returns the duration of the last sync that had something to write. */
    long lastSyncNanos() {
        return lastSyncNanos;
    }

    /** Returns whether every entry is durable. */
    boolean isSynced() {
        return !unsyncedFinalization && !unsyncedOther;
    }

    /**
     * Returns whether every entry is durable, except perhaps finalizations. Losing a finalization changes no decision,
     * so it may wait for a later sync. See consensus.md, Persist before send.
     */
    boolean isSyncedExceptFinalizations() {
        return !unsyncedOther;
    }

    @Override
    public void recover(Consumer<Entry> reader) {
        journal.recover(entry -> {
            if (entry instanceof Entry.Floor stored && stored.round().isAfter(floor)) {
                floor = stored.round();
            }
            reader.accept(entry);
        });
    }

    @Override
    public void append(Entry entry) {
        if (entry instanceof Entry.Held held && held.certificate().kind() == VoteKind.FINALIZE) {
            unsyncedFinalization = true;
        } else {
            unsyncedOther = true;
        }
        journal.append(entry);
    }

    @Override
    public void sync() {
        long began = nanos.getAsLong();
        journal.sync();
        lastSyncNanos = isSynced() ? lastSyncNanos : nanos.getAsLong() - began;
        markSynced();
    }

    @Override
    public boolean isFull() {
        return journal.isFull();
    }

    @Override
    public void replace(List<Entry> live) {
        Round next = !live.isEmpty() && live.getFirst() instanceof Entry.Floor first ? first.round() : Round.GENESIS;
        CoreInvariant.FLOOR_RISES.require(!floor.isAfter(next), next);
        journal.replace(live);
        floor = next;
        markSynced();
    }

    private void markSynced() {
        unsyncedFinalization = false;
        unsyncedOther = false;
    }
}
