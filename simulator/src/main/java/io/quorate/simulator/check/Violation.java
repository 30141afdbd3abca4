package io.quorate.simulator.check;

/** Thrown when an invariant does not hold; ends the run. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final CheckedProperty invariant;

    /** Creates a violation with a description of what was observed. */
    public Violation(CheckedProperty invariant, String observed) {
        super(observed);
        this.invariant = invariant;
    }

    /** Creates a violation with a description of what was observed, and its cause. */
    public Violation(CheckedProperty invariant, String observed, Throwable cause) {
        super(observed, cause);
        this.invariant = invariant;
    }

    /** The violated invariant. */
    public CheckedProperty invariant() {
        return invariant;
    }
}
