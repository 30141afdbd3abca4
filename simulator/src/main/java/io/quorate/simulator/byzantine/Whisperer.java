package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives transactions only to the leader of the next view, so that every other validator has to request them from its compact
 * proposal. That is also the effect of giving each validator another signature of one transaction. It votes only for its own
 * proposals, so the quorum needs all who have to ask.
 */
final class Whisperer implements Adversary {
    private static final Duration LIFETIME = Duration.ofMinutes(1);

    /** Some leaders get as much as a block holds. Hashing that is most of the work of such a run, so it ends after a few. */
    private static final int LARGE_GIFTS = 6;

    private static final int LARGE_GIFT_TRANSACTIONS = 16;

    private Optional<BlockTime> time = Optional.empty();
    private Round givenFor = Round.GENESIS;
    private int largeGifts;

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (!(message instanceof Message.VoteMessage) || self.ownVote(message).isEmpty()) {
            out.accept(message);
        }
    }

    @Override
    public void onReceive(AdversaryContext self, Message message) {
        if (message instanceof Message.ProposalMessage shown) {
            time = Optional.of(shown.proposal().block().header().time());
        }
    }

    @Override
    public void onTick(AdversaryContext self) {
        Round next = new Round(self.round().epoch(), self.round().view().plus(2));
        if (time.isEmpty() || !next.isAfter(givenFor) || self.leader(next).orElse(self.self()) == self.self()) {
            return;
        }
        givenFor = next;
        BlockTime expiry = time.get().plus(LIFETIME);
        boolean isLarge = largeGifts < LARGE_GIFTS && self.random().happens(0.1);
        largeGifts += isLarge ? 1 : 0;
        for (int count = isLarge ? LARGE_GIFT_TRANSACTIONS : 1; count > 0; count--) {
            Transaction transaction = isLarge
                    ? self.longTransaction(expiry)
                    : self.transactionOf(Message.CompactProposal.MIN_BODY_BYTES, expiry);
            self.send(
                    self.leader(next).orElseThrow(),
                    new Message.TransactionsMessage(Optional.empty(), List.of(transaction)));
        }
    }
}
