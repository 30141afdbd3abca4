package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Proposal;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives its first block to just enough validators to have it notarized, shows the others only its vote, and falls silent.
 * The chain then needs a validator that lacks the block. Its statuses go on, so that it seems worth asking.
 */
final class Deserter implements Adversary {
    private Optional<Proposal> first = Optional.empty();

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        Optional<Proposal> own = self.ownProposal(message);
        first = first.or(() -> own);
        if (first.isEmpty() || message instanceof Message.StatusMessage) {
            out.accept(message);
        } else if (own.equals(first)) {
            out.accept(self.isQuorumWithAllUpTo(to - 1) ? new Message.VoteMessage(first.get().vote()) : message);
        }
    }
}
