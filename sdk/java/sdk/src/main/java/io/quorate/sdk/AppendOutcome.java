package io.quorate.sdk;

/** The outcome of {@link Log#appendAt}. */
public sealed interface AppendOutcome permits Appended, AppendOutcome.IndexMismatch {
    /**
     * Nothing was appended, because the entry would have had another index.
     *
     * @param nextIndex that index
     */
    record IndexMismatch(long nextIndex) implements AppendOutcome {}
}
