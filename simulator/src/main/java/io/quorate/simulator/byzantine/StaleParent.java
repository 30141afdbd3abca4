package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Proposes a block on an old parent that already has a child. The proposal names either the view of that parent, as if
 * all views since had been nullified, or the view of the parent's child, which contradicts the header.
 */
final class StaleParent implements Adversary {
    private static final int MAX_HEADERS = 16;

    private final TreeMap<Round, BlockHeader> seen = new TreeMap<>();
    private Optional<Message.ProposalMessage> latestProposal = Optional.empty();

    @Override
    public void onReceive(AdversaryContext self, Message message) {
        if (message instanceof Message.ProposalMessage proposalMessage) {
            record(proposalMessage.proposal());
        }
    }

    private void record(BlockProposal proposal) {
        seen.put(proposal.round(), proposal.block().header());
        if (seen.size() > MAX_HEADERS) {
            seen.pollFirstEntry();
        }
    }

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (message instanceof Message.ProposalMessage proposalMessage
                && self.ownProposal(message).isPresent()) {
            out.accept(stale(self, proposalMessage).orElse(proposalMessage));
        } else {
            out.accept(message);
        }
    }

    private Optional<Message.ProposalMessage> stale(AdversaryContext self, Message.ProposalMessage proposalMessage) {
        VoteSubject original = proposalMessage.proposal().vote().subject();
        if (latestProposal
                .filter(last -> last.proposal().round().equals(original.round()))
                .isPresent()) {
            return latestProposal;
        }
        latestProposal = Optional.empty();
        Round parent = new Round(original.round().epoch(), original.parentView());
        Map.Entry<Round, BlockHeader> grandparent = seen.lowerEntry(parent);
        if (original.parentView().number() > 0
                && grandparent != null
                && grandparent.getKey().epoch().equals(parent.epoch())) {
            Block block = Forgery.empty(self, proposalMessage.proposal().block(), grandparent.getValue());
            View claimed = self.random().below(2) == 0 ? grandparent.getKey().view() : parent.view();
            VoteSubject subject = VoteSubject.notarize(original.round(), claimed, block.id());
            latestProposal = Optional.of(
                    new Message.ProposalMessage(new BlockProposal(block, self.sign(subject)), proposalMessage.entry()));
        }
        record(proposalMessage.proposal());
        return latestProposal;
    }
}
