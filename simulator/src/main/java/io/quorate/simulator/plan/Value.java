package io.quorate.simulator.plan;

/** What a rule puts into a {@link Field}, or does to it. The field's type decides which of these apply. */
public enum Value {
    NEXT("the next one"),
    PREVIOUS("the previous one"),
    ZERO("zero"),
    AHEAD("a later one"),
    FAR("a far greater one"),
    CURRENT("the current one"),
    FLIPPED("its opposite"),
    NOTARIZE("notarize"),
    NULLIFY("nullify"),
    FINALIZE("finalize"),
    UNKNOWN("one that nobody knows"),
    OLD("an old one"),
    NEWEST("the newest one"),
    GRANDPARENT("the parent's parent"),
    FORGED("a forged one"),
    NONE("nothing"),
    ALL("all that are possible"),
    HALVED("the first half"),
    DOUBLED("two copies"),
    REVERSED("the opposite order"),
    // The loads come last.
    SHORT("a short transaction"),
    MEDIUM("a transaction of 1 KiB"),
    LONG("a transaction of 64 kB"),
    MANY("as many short transactions as fit"),
    LARGE("as many long transactions as fit"),
    COSTLY("transactions of nearly the greatest work"),
    OVERSIZED("as many transactions as any chain allows"),
    EXPIRING("a transaction that expires at once"),
    CROWDING("as many transactions as fit, which expire within a few seconds"),
    EXPIRED("expired transactions"),
    UNSIGNED("a transaction with an invalid signature");

    private final String description;

    Value(String description) {
        this.description = description;
    }

    /** Returns whether it stands for new transactions. */
    public boolean isLoad() {
        return compareTo(SHORT) >= 0;
    }

    String describe() {
        return description;
    }
}
