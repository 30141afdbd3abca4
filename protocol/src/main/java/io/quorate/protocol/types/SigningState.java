package io.quorate.protocol.types;

/**
 * Whether a replica signs votes, and if not, what it waits for. See consensus.md, Before the first vote of a process.
 */
public enum SigningState {
    /** The replica's key is not in the current validator set, or it has none. */
    NO_VALIDATOR("follows only: its key is not in the validator set"),
    /** The chain has no block yet, and the time of its genesis has not come. */
    AWAITING_GENESIS("waits for the time at which the chain begins, before it signs"),
    /** The validator has asked the others which of its votes they hold, and too few have answered. */
    AWAITING_QUORUM(
            "waits for a quorum of validators to connect and to report any earlier votes of its own, before it signs"),
    /** The validator is a quorum by itself, but the chain may have gone on with another validator set. */
    AWAITING_BLOCKS("waits for newer blocks, which could name another validator set, before it signs"),
    /** A quorum has answered, but a validator that has not may be the only one that holds a vote. */
    AWAITING_REMAINING_ANSWERS(
            "waits for the remaining validators to report which of its earlier votes they hold, before it signs"),
    /** The validator watches for votes of a doppelganger, which is another node with the same key. */
    DOPPELGANGER_CHECK("listens for another node with its key, before it signs"),
    SIGNING("signs"),
    /** The validator signs nothing until its operator resumes it, because another node signs with the same key. */
    SILENCED("signs nothing: another node runs with its key");

    private final String text;

    SigningState(String text) {
        this.text = text;
    }

    /** What the validator does, as the predicate of a sentence whose subject is the validator. */
    public String text() {
        return text;
    }
}
