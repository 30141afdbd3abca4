package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Tries to cost the next leader its view. It proposes at once on a quiet chain, shows that leader only its vote, and waits until
 * the leader has asked everybody for the block in vain. Just after such a request it gives the block to the others, together with
 * a transaction that starts their timers.
 */
final class LateLeader implements Adversary {
    /** After this many tenths of a second, a search has reached its longest pause. */
    private static final int WAIT_TICKS = 10;

    private static final long AFTER_REQUEST_MICROS = 2_000;
    private static final Duration LIFETIME = Duration.ofMinutes(5);

    private Optional<Message.ProposalMessage> withheld = Optional.empty();
    private Optional<BlockTime> time = Optional.empty();
    private Round proposedIn = Round.GENESIS;
    private boolean hasPrivateTransaction;
    private int victim;
    private int ticks;

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (message instanceof Message.ProposalMessage proposal
                && self.ownProposal(message).isPresent()) {
            withhold(self, proposal);
            if (to == victim) {
                out.accept(new Message.VoteMessage(proposal.proposal().vote()));
            }
            return;
        }
        // Its replica has a transaction that nobody else knows, and so gives up the views of idle leaders.
        boolean isHidden = message instanceof Message.TransactionsMessage
                || message instanceof Message.BlockResponse
                || self.ownVote(message)
                        .filter(vote -> vote.kind() == VoteKind.NULLIFY
                                || (vote.kind() == VoteKind.NOTARIZE && self.hasProposed(vote.round())))
                        .isPresent();
        if (!isHidden) {
            out.accept(message);
        }
    }

    private void withhold(AdversaryContext self, Message.ProposalMessage proposal) {
        Round round = proposal.proposal().round();
        if (round.isAfter(proposedIn)) {
            proposedIn = round;
            withheld = Optional.of(proposal);
            victim = self.leader(new Round(round.epoch(), round.view().next())).orElse(self.self());
            ticks = 0;
        }
    }

    @Override
    public void onReceive(AdversaryContext self, Message message) {
        if (message instanceof Message.ProposalMessage shown) {
            time = Optional.of(shown.proposal().block().header().time());
        } else if (message instanceof Message.BlockRequest && withheld.isPresent() && ticks >= WAIT_TICKS) {
            Message trigger = new Message.TransactionsMessage(Optional.empty(), List.of(transaction(self)));
            for (int to = 0; to < self.nodes(); to++) {
                if (to != victim) {
                    self.sendLater(to, withheld.orElseThrow(), AFTER_REQUEST_MICROS);
                    self.sendLater(to, trigger, 2 * AFTER_REQUEST_MICROS);
                }
            }
            withheld = Optional.empty();
            hasPrivateTransaction = false;
        }
    }

    @Override
    public void onTick(AdversaryContext self) {
        ticks++;
        if (!hasPrivateTransaction && time.isPresent()) {
            hasPrivateTransaction = true;
            self.submit(transaction(self));
        }
    }

    private Transaction transaction(AdversaryContext self) {
        return self.shortTransaction(time.orElse(BlockTime.EPOCH).plus(LIFETIME));
    }
}
