package io.quorate.protocol.types;

import java.time.Duration;
import java.util.Optional;

/**
 * Tells the operator whether a validator signs now, or what it waits for and how long.
 *
 * @param reason why the validator has entered this state
 * @param limit how long the wait lasts at most; empty if time alone does not end the state
 * @param inDoubt whether it waits with the precautions of a validator that may have lost votes
 */
public record SigningChange(SigningState state, Reason reason, Optional<Duration> limit, boolean inDoubt) {
    /** Why a validator enters a state. */
    public enum Reason {
        STARTED("the node has started"),
        GENESIS_TIME("the chain has begun"),
        QUORUM_ANSWERED("a quorum has answered"),
        QUORUM_ALONE("it is a quorum by itself"),
        QUORUM_LOST("the validators that have answered are no quorum of the current set"),
        EPOCH_OVERDUE("it is a quorum by itself, and by the clock its epoch is over"),
        EPOCH_CURRENT("it has reached an epoch that is not over, or is no longer a quorum by itself"),
        NO_NEWER_BLOCK("no newer block has arrived"),
        NO_ANSWER_MISSING("no other validator's answer is missing"),
        ANSWERS_SUFFICE("it does not wait for further answers"),
        NO_DOPPELGANGER("it has seen no other node with its key"),
        DOPPELGANGER_FOUND("it has proof of the other node"),
        SILENCE_RESTORED("its journal records the other node");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    /** The line for the log. */
    public String text() {
        String condition = switch (state) {
            case AWAITING_BLOCKS -> "without a new block";
            case DOPPELGANGER_CHECK -> "without an unknown vote of its key, or earlier";
            default -> "at most";
        };
        String wait = limit.map(time -> "; the wait ends after " + time.toSeconds() + " s " + condition)
                .orElse(state == SigningState.AWAITING_QUORUM ? "; the wait has no time limit" : "");
        String doubt = inDoubt ? "; it takes precautions, because its journal may lack votes" : "";
        return "this validator " + state.text() + " (" + reason.text + ")" + wait + doubt;
    }
}
