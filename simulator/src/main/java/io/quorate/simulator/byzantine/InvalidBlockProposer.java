package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.VoteKind;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Proposes an invalid block in place of its replica's own. Hides the replica's vote for the honest block and evidence
 * against itself, because these would prove an equivocation as well.
 */
final class InvalidBlockProposer implements Adversary {
    private final BiFunction<Block, Long, Block> invalid;

    /** Proposes the block that {@code invalid} makes of an honest one and the number of its view. */
    InvalidBlockProposer(BiFunction<Block, Long, Block> invalid) {
        this.invalid = invalid;
    }

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (message instanceof Message.ProposalMessage proposalMessage
                && self.ownProposal(message).isPresent()) {
            BlockProposal honest = proposalMessage.proposal();
            out.accept(Forgery.proposal(
                    self,
                    proposalMessage,
                    invalid.apply(honest.block(), honest.round().view().number())));
            return;
        }
        boolean contradicts = self.ownVote(message)
                .filter(subject -> subject.kind() == VoteKind.NOTARIZE && self.hasProposed(subject.round()))
                .isPresent();
        // The replica receives the other block and finds that its own key signed both.
        boolean accusesItself = message instanceof Message.EvidenceMessage evidenceMessage
                && evidenceMessage.evidence().votes().stream().anyMatch(self::isOwn);
        if (!contradicts && !accusesItself) {
            out.accept(message);
        }
    }
}
