package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Proposal;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives its block to just enough validators to have it notarized, shows the others only its vote, and falls silent. The
 * chain then needs a validator that lacks the block. Its statuses go on, so that it seems worth asking. It attacks again
 * once the chain has grown without it.
 */
final class Deserter implements Adversary {
    private Optional<Proposal> withheld = Optional.empty();

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        Optional<Proposal> own = self.ownProposal(message);
        if (own.isPresent() && hasChainGrown(own.get().block())) {
            withheld = own;
        }
        if (own.isPresent() && own.equals(withheld)) {
            out.accept(
                    self.isQuorumWithAllUpTo(to - 1)
                            ? new Message.VoteMessage(own.get().vote())
                            : message);
        } else if (withheld.isEmpty() || message instanceof Message.StatusMessage) {
            out.accept(message);
        }
    }

    private boolean hasChainGrown(Block next) {
        return withheld.isEmpty()
                || next.height().isAfter(withheld.get().block().height().next());
    }
}
