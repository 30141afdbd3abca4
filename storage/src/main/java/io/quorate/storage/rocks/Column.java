package io.quorate.storage.rocks;

import io.quorate.protocol.checkpoint.StateLog;
import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.StateKey;
import java.nio.charset.StandardCharsets;

/** The column families of the database. Numbers in keys are big-endian, so that keys are in numeric order. */
public enum Column {
    /** {@code chain} to chain id 32; {@code head} to height 8, epoch of the next block 8;
     * {@code oldest} to height 8, if blocks were removed; {@code reclaimed} to height 8, below which their space is
     * free; {@code origin} to the {@code Steps} of {@code wire.proto}, if the store began with a snapshot;
     * {@code restoring} to the progress of that; {@code latest expiry} to a time 8, see {@code IndexHorizon}. */
    META("default"),
    /** Height 8 to a block. */
    BLOCKS("blocks"),
    /** Block id 32 to height 8. */
    IDS("ids"),
    /** Height 8 to the block's transaction results. */
    RESULTS("results"),
    /** Height 8 to the block's events, if it has any: see {@code EventRecords}. */
    EVENTS("events"),
    /** Height 8 to the block's own finalization. */
    CERTIFICATES("certificates"),
    /** The entries of {@link IndexedTransaction}, without the newest: see {@code RecentState}. */
    TRANSACTIONS("transactions"),
    /**
     * Epoch 8 to block id 32, height 8, time 8, state root 32, validator set. Epoch 8 and the byte 1 to the epoch's
     * proof, as {@code Steps} with one step.
     */
    EPOCHS("epochs"),
    /** Epoch 8, view 8, kind 1 to a certificate of the evidence window. */
    ARCHIVE("archive"),
    /** Height 8, block id 32 to a block of this epoch that was not final when the signing journal had too many. */
    UNFINAL("unfinal"),
    /** All other entries of the state, without the newest. */
    STATE("state"),
    /** Height 8 to what the block changed in the state, if {@code STATE} lacks it: see {@link StateLog}. */
    RECENT("recent"),
    /** The records of modules. Like the next column, it exists only once the state has had a side entry, so that 0.7.0 can open the database until then. */
    RECORDS("records"),
    /** The indexes of modules. */
    INDEXES("indexes");

    private final String label;

    Column(String label) {
        this.label = label;
    }

    /** The column that holds an entry of the state. */
    public static Column ofState(byte[] key) {
        return switch (key[0]) {
            case IndexedTransaction.PREFIX -> TRANSACTIONS;
            case StateKey.RECORD -> RECORDS;
            case StateKey.MUTABLE_INDEX, StateKey.IMMUTABLE_INDEX -> INDEXES;
            default -> STATE;
        };
    }

    /** Whether the column holds side entries. */
    public boolean isSide() {
        return this == RECORDS || this == INDEXES;
    }

    public byte[] label() {
        return label.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public String toString() {
        return label;
    }
}
