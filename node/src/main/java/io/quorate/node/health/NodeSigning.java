package io.quorate.node.health;

import io.quorate.protocol.types.SigningState;

/** Whether a node signs votes, and if not, why: the replica's {@link SigningState}, and what only the node knows. */
public enum NodeSigning {
    NO_VALIDATOR(SigningState.NO_VALIDATOR.text()),
    AWAITING_GENESIS(SigningState.AWAITING_GENESIS.text()),
    AWAITING_QUORUM(SigningState.AWAITING_QUORUM.text()),
    AWAITING_BLOCKS(SigningState.AWAITING_BLOCKS.text()),
    AWAITING_REMAINING_ANSWERS(SigningState.AWAITING_REMAINING_ANSWERS.text()),
    DOPPELGANGER_CHECK(SigningState.DOPPELGANGER_CHECK.text()),
    SIGNING(SigningState.SIGNING.text()),
    SILENCED(SigningState.SILENCED.text()),
    /** The node's account is in the validator set, with a key that the node does not hold. */
    WRONG_KEY("cannot sign: it lacks the key that the validator set names for its account"),
    SIGNER_ABSENT("cannot sign: it is not connected to its signer"),
    SIGNER_SLOW("cannot sign in time: its signer is slow"),
    SIGNER_REFUSES("cannot sign: its signer refuses"),
    /** Normal for a spare node. */
    SIGNER_BUSY("does not sign: its signer is in use"),
    /** Offline: {@code quorate inspect} reads the node's data. */
    STOPPED("is stopped, and its data is open read-only");

    /** The remedy for {@link #WRONG_KEY}. */
    public static final String WRONG_KEY_ADVICE =
            "copy the keystore to a safe place, then restore it from a backup made after"
                    + " the last key rotation; without one, have the owner replace the key: see docs/operate/recovery.md#a-key-is-lost";

    private final String text;

    NodeSigning(String text) {
        this.text = text;
    }

    /** The state of a node that knows no more than its replica. */
    public static NodeSigning of(SigningState state) {
        return switch (state) {
            case NO_VALIDATOR -> NO_VALIDATOR;
            case AWAITING_GENESIS -> AWAITING_GENESIS;
            case AWAITING_QUORUM -> AWAITING_QUORUM;
            case AWAITING_BLOCKS -> AWAITING_BLOCKS;
            case AWAITING_REMAINING_ANSWERS -> AWAITING_REMAINING_ANSWERS;
            case DOPPELGANGER_CHECK -> DOPPELGANGER_CHECK;

            case SIGNING -> SIGNING;
            case SILENCED -> SILENCED;
        };
    }

    /** What the node does, as the predicate of a sentence. */
    public String text() {
        return text;
    }

    /** Whether the validator has yet to begin signing, which it does by itself. */
    public boolean isStarting() {
        return this == AWAITING_GENESIS
                || this == AWAITING_QUORUM
                || this == AWAITING_BLOCKS
                || this == AWAITING_REMAINING_ANSWERS
                || this == DOPPELGANGER_CHECK;
    }

    /** Whether the validator should vote and cannot, so that its operator has to act. */
    public boolean isFault() {
        return this == SILENCED || this == WRONG_KEY || isOfSigner();
    }

    /** Whether the signer is the cause. The validator signs again by itself when that ends. */
    public boolean isOfSigner() {
        return this == SIGNER_ABSENT || this == SIGNER_SLOW || this == SIGNER_REFUSES || this == SIGNER_BUSY;
    }
}
