package io.quorate.simulator.explore;

import java.util.List;

/**
 * The data written since the last sync that survives a crash. For the journal and for the store it is all or nothing.
 */
enum DiskRemains {
    ALL(true, true),
    NO_JOURNAL(false, true),
    NO_STORE(true, false),
    NOTHING(false, false);

    /** The cases to try between two steps, when the journal is always synced. */
    static final List<DiskRemains> BETWEEN_STEPS = List.of(ALL, NO_STORE);

    final boolean journal;
    final boolean store;

    DiskRemains(boolean journal, boolean store) {
        this.journal = journal;
        this.store = store;
    }

    /** The text to append to the description of a crash. */
    String describe() {
        return switch (this) {
            case ALL -> "";
            case NO_JOURNAL -> ", unsynced journal entries lost";
            case NO_STORE -> ", unsynced store writes lost";
            case NOTHING -> ", all unsynced data lost";
        };
    }
}
