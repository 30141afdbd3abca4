package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.VoteSubject;
import java.util.List;
import java.util.function.Consumer;

/**
 * The behavior of one Byzantine node: a chain of adversaries. Each gets the messages that the one before it lets out.
 */
public record ByzantineBehavior(AdversaryContext self, List<Adversary> adversaries) {
    /** Called every tenth of a second. */
    public void tick() {
        adversaries.forEach(Adversary::onTick);
    }

    /** Returns whether it {@link #abstains} from any vote. */
    public boolean mayAbstain() {
        return adversaries.stream().anyMatch(Adversary::mayAbstain);
    }

    /** Returns whether the replica gets no signature for a vote. */
    public boolean abstains(VoteSubject vote) {
        return adversaries.stream().anyMatch(adversary -> adversary.abstains(vote));
    }

    /** Called for each message that arrives. */
    public void received(int from, Message message) {
        adversaries.forEach(adversary -> adversary.onReceive(from, message));
    }

    /** Called for each message that the replica sends, even if nobody is connected. */
    public void sent(Message message) {
        self.recordSent(message);
    }

    /** Passes a message to a validator through all adversaries, and transmits what comes out. */
    public void distort(int to, Message message, Consumer<Message> transmit) {
        distort(0, to, message, transmit);
    }

    private void distort(int stage, int to, Message message, Consumer<Message> transmit) {
        if (stage == adversaries.size()) {
            transmit.accept(message);
        } else {
            adversaries.get(stage).onSend(to, message, one -> distort(stage + 1, to, one, transmit));
        }
    }
}
