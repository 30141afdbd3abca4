package io.quorate.modules.decisions.queries;

/**
 * A member's use of its quotas (ledger.md, Decisions).
 *
 * @param openDecisions decisions opened and not yet closed
 * @param keys keys of the store owned
 * @param bytes bytes of state in both modules: the names and values of all of these and of the votes of its instances,
 *     plus a flat amount for each decision, vote and listed instance
 */
public record Usage(long openDecisions, long keys, long bytes) {
    public static final Usage NONE = new Usage(0, 0, 0);
}
