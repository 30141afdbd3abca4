package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.VoteSubject;
import java.util.function.Consumer;

/**
 * One kind of Byzantine behavior. It sits between the honest replica of a Byzantine validator and the network, and
 * changes what the replica sends. May keep state.
 */
public interface Adversary {
    /** Called for each message that the replica sends to a validator. Only what is passed to {@code out} is sent. */
    default void onSend(int to, Message message, Consumer<Message> out) {
        out.accept(message);
    }

    /** Called for each message that arrives from a validator's nodes; the replica gets it too. */
    default void onReceive(int from, Message message) {}

    /** Returns whether it {@link #abstains} from any vote. */
    default boolean mayAbstain() {
        return false;
    }

    /** Returns whether the replica gets no signature for a vote. */
    default boolean abstains(VoteSubject vote) {
        return false;
    }

    /** Called every tenth of a second. */
    default void onTick() {}
}
