package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gives its block to just enough validators to have it notarized, shows the others only its vote, and falls silent. The
 * chain then needs a validator that lacks the block. Its statuses go on, so that it seems worth asking. It attacks
 * again once the chain has grown without it.
 */
final class Deserter implements Adversary {
    /** A flood needs some time to fill the links. */
    private static final int TICKS_BEFORE_LARGE_BLOCK = 100;

    private static final int LARGE_BLOCK_TRANSACTIONS = 16;

    private final boolean isLarge;
    private int ticks;
    private Optional<BlockHeader> newest = Optional.empty();

    /** The proposal that a large block replaces as soon as its parent is final. */
    private Optional<Message.ProposalMessage> toFill = Optional.empty();

    private Optional<BlockProposal> withheld = Optional.empty();
    private Height finalized = Height.ZERO;

    /** @param isLarge whether it withholds a block of the greatest size, in place of that of its replica */
    Deserter(boolean isLarge) {
        this.isLarge = isLarge;
    }

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (message instanceof Message.StatusMessage shown) {
            finalized = shown.status().finalizedHeight();
        }
        Optional<BlockProposal> own = self.ownProposal(message);
        if (own.isPresent() && hasChainGrown() && (!isLarge || ticks >= TICKS_BEFORE_LARGE_BLOCK)) {
            withheld = own;
            toFill = Optional.of((Message.ProposalMessage) message).filter(any -> isLarge);
        }
        if (own.isPresent() && own.equals(withheld) && !isLarge) {
            out.accept(copyFor(self, to, message));
        } else if (withheld.isEmpty() || message instanceof Message.StatusMessage) {
            out.accept(message);
        }
    }

    private static Message copyFor(AdversaryContext self, int to, Message proposal) {
        return self.isQuorumWithAllUpTo(to - 1)
                ? new Message.VoteMessage(proposal.carriedVote().orElseThrow())
                : proposal;
    }

    @Override
    public void onReceive(AdversaryContext self, Message message) {
        if (message instanceof Message.ProposalMessage shown && toFill.isEmpty()) {
            newest = Optional.of(shown.proposal().block().header());
        }
    }

    @Override
    public void onTick(AdversaryContext self) {
        ticks++;
        if (toFill.isEmpty() || newest.isEmpty()) {
            return;
        }
        Message.ProposalMessage honest = toFill.get();
        Block instead = honest.proposal().block();
        BlockTime expiry = instead.header().time().plus(Duration.ofMinutes(1));
        List<Transaction> body = Stream.generate(() -> self.longTransaction(expiry))
                .limit(LARGE_BLOCK_TRANSACTIONS)
                .toList();
        Optional<Block> large = newest.filter(
                        parent -> parent.id().equals(instead.header().parent()))
                .flatMap(parent -> Forgery.valid(self, instead, parent, body));
        if (large.isPresent()) {
            Message proposal = Forgery.proposal(self, honest, large.get());
            for (int to = 0; to < self.nodes(); to++) {
                self.send(to, copyFor(self, to, proposal));
            }
        }
        toFill = toFill.filter(
                any -> large.isEmpty() && self.round().equals(honest.proposal().round()));
    }

    /** Only final blocks count, because its replica notarizes blocks with votes that nobody else gets. */
    private boolean hasChainGrown() {
        return withheld.isEmpty() || finalized.isAfter(withheld.get().block().height());
    }
}
