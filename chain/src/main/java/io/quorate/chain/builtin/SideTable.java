package io.quorate.chain.builtin;

/**
 * A map from bytes to bytes that a module keeps beside the state tree. Its entries cost neither work nor storage budget, and nodes may lay
 * them out differently. So the module must charge for them in a way that does not depend on the layout, and must be a {@link RecordKeeper}.
 */
public record SideTable(String module, Kind kind) {
    public enum Kind {
        /**
         * Data to which a proven entry commits, and which snapshots carry. A key is written once, and never again after its deletion. A reader
         * may see the keys of later blocks, so a proven entry must say which of them count.
         */
        RECORDS,
        /** Derived from the records and the proven entries. Its keys are used like those of records, and can be scanned. */
        IMMUTABLE_INDEX,
        /** Derived too, and changed like a table. */
        MUTABLE_INDEX
    }
}
