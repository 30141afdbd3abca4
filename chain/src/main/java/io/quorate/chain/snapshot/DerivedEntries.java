package io.quorate.chain.snapshot;

import io.quorate.chain.staking.StakeTotals;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.chain.window.TransactionWindow;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateRange;
import java.util.List;
import java.util.function.Consumer;

/**
 * Recreates the derived entries of a state from the proven ones. The state's root does not
 * cover derived entries, so a node must not take them from others. Give it each proven entry of {@code SOURCES}
 * once, in the order of the keys. Not thread-safe.
 *
 * <p>The entries equal the original ones, except that queries list the accounts with stake in the order of their keys,
 * and that transactions have no location. No rule and no price depends on that.
 */
public final class DerivedEntries {
    /** The first key that this class recreates. */
    public static final StateKey FIRST = StateKey.of(new byte[] {1});

    /** No proven entry outside this range has a derived one. It leaves out the tables, which are most of a state. */
    static final StateRange SOURCES = new StateRange(Space.VALIDATOR.key().toBytes(), new byte[] {-1});

    private final ReadableState state;
    private final Consumer<StateChanges> writer;
    private long accounts;

    /**
     * Creates entries.
     *
     * @param state the state to which {@code writer} writes
     */
    public DerivedEntries(ReadableState state, Consumer<StateChanges> writer) {
        this.state = state;
        this.writer = writer;
    }

    /** Writes the entries that follow from some proven ones. */
    public void add(List<StateEntry> proven) {
        Overlay overlay = new Overlay(state);
        for (StateEntry entry : proven) {
            StateKey key = entry.key();
            if (Space.VALIDATOR.isOf(key)) {
                StakeTotals.restore(overlay, accounts++, key);
            } else if (Space.WINDOW.isOf(key)) {
                TransactionWindow.restore(overlay, key, entry.value());
            }
        }
        writer.accept(new StateChanges(overlay.changes()));
    }
}
