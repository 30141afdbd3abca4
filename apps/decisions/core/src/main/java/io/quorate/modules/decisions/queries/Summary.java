package io.quorate.modules.decisions.queries;

/**
 * Counts of the whole state.
 *
 * @param decisions decisions ever opened
 * @param decided decisions with a result
 * @param instances registered instances
 * @param keys keys of the store
 */
public record Summary(long decisions, long decided, long instances, long keys) {
    public static final Summary EMPTY = new Summary(0, 0, 0, 0);
}
