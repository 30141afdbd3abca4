package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Message;
import java.util.function.Consumer;

/**
 * One kind of Byzantine behavior. It sits between the honest replica of a Byzantine validator and the network, and
 * changes what the replica sends. May keep state.
 */
public interface Adversary {
    /** Called for each message that the replica sends to a node. Only what is passed to {@code out} is sent. */
    default void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        out.accept(message);
    }

    /** Called for each message that arrives; the replica gets it too. */
    default void onReceive(AdversaryContext self, Message message) {}

    /** Called every tenth of a second. */
    default void onTick(AdversaryContext self) {}
}
