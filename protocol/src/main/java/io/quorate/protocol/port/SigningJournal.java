package io.quorate.protocol.port;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import java.util.List;
import java.util.function.Consumer;

/**
 * Durably records what a replica signed, and the certificates and blocks behind it: an append-only log with at most one
 * sync per step.
 *
 * <p>The journal only stores. {@code safety.SafetyRules}, which is rebuilt by {@link #recover}, decides which
 * votes may be signed. See consensus.md, Persist before send. Any failure to write throws {@link StorageException},
 * after which the caller must stop.
 */
public interface SigningJournal {
    /**
     * Passes all entries to {@code reader}, oldest first, one at a time, since they may not fit into memory together.
     * Must be called before the first append.
     */
    void recover(Consumer<Entry> reader);

    /** Adds an entry; durable after the next {@link #sync}. Order is kept. */
    void append(Entry entry);

    /** Makes all appended entries durable. Does nothing if there are none since the last call. */
    void sync();

    /** Whether the journal is so large that {@link #replace} is worth its cost. */
    boolean isFull();

    /**
     * Durably replaces all entries by these: the floor first, then live votes, certificates, blocks and evidence. The
     * caller makes sure that dropped entries are not needed any more, or are durable in the block store.
     */
    void replace(List<Entry> live);

    /** One entry. */
    sealed interface Entry {

        /** A vote that this replica signed. */
        record Signed(Vote vote) implements Entry {}

        /** A certificate that this replica holds. */
        record Held(Certificate certificate) implements Entry {}

        /** A block that was not final when it was written. */
        record Stored(Block block) implements Entry {}

        /** Evidence that was not on chain when it was written. */
        record PooledEvidence(Evidence evidence) implements Entry {}

        /**
         * Another node signs with this replica's key, so this replica signs nothing unless the epoch is over. In the journal of a
         * signer, the epoch is closed.
         */
        record Silenced(Epoch epoch) implements Entry {
            /** The silence that only the operator ends. */
            public static final Silenced UNTIL_RESUMED = new Silenced(new Epoch(Long.MAX_VALUE));
        }

        /** The votes of this round are forgotten, at the operator's request. */
        record Resumed(Round round) implements Entry {}

        /** The key may have signed votes that this journal lacks. */
        record Doubt() implements Entry {}

        /** Nothing may be signed in this round or an earlier one. */
        record Floor(Round round) implements Entry {}
    }
}
