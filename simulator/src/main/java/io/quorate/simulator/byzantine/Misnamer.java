package io.quorate.simulator.byzantine;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Abuses compact proposals. As leader it names transactions that nobody else has, and in each of its views treats the requests for
 * them in another way. It relays the proposals of others at once, half of them with an altered name, and serves nobody their blocks.
 */
final class Misnamer implements Adversary {
    private static final Duration LIFETIME = Duration.ofMinutes(1);

    private enum Tactic {
        ANSWER,
        STAY_SILENT,
        ANSWER_IN_PART,
        ALTER_A_NAME
    }

    private Tactic tactic = Tactic.ANSWER;
    private Round proposedIn = Round.GENESIS;
    private Round relayedIn = Round.GENESIS;
    private Optional<BlockId> own = Optional.empty();
    private Optional<BlockTime> time = Optional.empty();
    private boolean hasPrivateTransaction;

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (message instanceof Message.ProposalMessage whole
                && self.ownProposal(message).isPresent()) {
            out.accept(propose(self, whole));
        } else if (message instanceof Message.BlockTransactions part) {
            if (serves(part.block())) {
                int count = part.transactions().size() / (tactic == Tactic.ANSWER_IN_PART ? 2 : 1);
                out.accept(new Message.BlockTransactions(
                        part.block(), part.transactions().subList(0, count)));
            }
        } else if (message instanceof Message.BlockResponse response) {
            if (serves(response.block().id())) {
                out.accept(message);
            }
        } else if (!(message instanceof Message.TransactionsMessage)) {
            out.accept(message);
        }
    }

    private boolean serves(BlockId block) {
        return own.equals(Optional.of(block)) && tactic != Tactic.STAY_SILENT;
    }

    private Message propose(AdversaryContext self, Message.ProposalMessage whole) {
        if (whole.proposal().round().isAfter(proposedIn)) {
            proposedIn = whole.proposal().round();
            own = Optional.of(whole.proposal().block().id());
            tactic = self.random().pick(List.of(Tactic.values()));
            hasPrivateTransaction = false;
        }
        Message.CompactProposal compact = Message.CompactProposal.of(whole);
        return tactic == Tactic.ALTER_A_NAME ? altered(compact) : compact;
    }

    private static Message altered(Message.CompactProposal proposal) {
        List<Hash> names = new ArrayList<>(proposal.names());
        names.add(0, Hash.ZERO);
        return new Message.CompactProposal(
                proposal.header(),
                names.subList(0, Math.max(1, proposal.names().size())),
                proposal.vote(),
                proposal.entry());
    }

    @Override
    public void onReceive(AdversaryContext self, Message message) {
        if (message instanceof Message.ProposalMessage whole) {
            relay(self, Message.CompactProposal.of(whole));
        } else if (message instanceof Message.CompactProposal compact) {
            relay(self, compact);
        }
    }

    private void relay(AdversaryContext self, Message.CompactProposal proposal) {
        time = Optional.of(proposal.header().time());
        if (proposal.round().isAfter(relayedIn) && !self.isOwn(proposal.vote())) {
            relayedIn = proposal.round();
            self.sendToAll(self.random().happens(0.5) ? altered(proposal) : proposal);
        }
    }

    @Override
    public void onTick(AdversaryContext self) {
        if (!hasPrivateTransaction && time.isPresent()) {
            hasPrivateTransaction = true;
            self.submit(self.transactionOf(
                    Message.CompactProposal.MIN_BODY_BYTES, time.get().plus(LIFETIME)));
        }
    }
}
