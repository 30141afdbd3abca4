package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives its block to just enough validators to have it notarized, shows the others only its vote, and falls silent. The
 * chain then needs a validator that lacks the block. Its statuses go on, so that it seems worth asking. It attacks
 * again once the chain has grown without it.
 */
final class Deserter implements Adversary {
    private Optional<BlockProposal> withheld = Optional.empty();
    private Height finalized = Height.ZERO;

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (message instanceof Message.StatusMessage shown) {
            finalized = shown.status().finalizedHeight();
        }
        Optional<BlockProposal> own = self.ownProposal(message);
        if (own.isPresent() && hasChainGrown()) {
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

    /** Only final blocks count, because its replica notarizes blocks with votes that nobody else gets. */
    private boolean hasChainGrown() {
        return withheld.isEmpty() || finalized.isAfter(withheld.get().block().height());
    }
}
