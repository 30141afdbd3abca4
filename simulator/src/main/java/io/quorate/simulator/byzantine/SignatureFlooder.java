package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sends well-signed transactions that nobody can use, to occupy the verifiers: expired ones, and the bodies of
 * proposals for distant views, for views that it does not lead, and of proposals that it repeats.
 */
final class SignatureFlooder implements Adversary {
    private static final long DISTANT_VIEW = 1_000_000_000;
    private static final int TRANSACTIONS = 4;

    private Optional<Message.ProposalMessage> newest = Optional.empty();
    private long salt;

    @Override
    public void onReceive(AdversaryContext self, Message message) {
        // Not those of another flooder, whose distant views would hide the current one.
        if (message instanceof Message.ProposalMessage proposal
                && proposal.proposal().round().view().number() < DISTANT_VIEW) {
            newest = Optional.of(proposal);
        }
    }

    @Override
    public void onTick(AdversaryContext self) {
        List<Transaction> expired = Stream.generate(() -> self.transaction(salt++, BlockTime.EPOCH, new byte[] {6}))
                .limit(TRANSACTIONS)
                .toList();
        self.sendToAll(new Message.TransactionsMessage(Optional.empty(), expired));
        newest.ifPresent(seen -> {
            Block block = Forgery.withBody(seen.proposal().block(), expired);
            switch (self.random().below(8)) {
                case 0 -> self.sendToAll(Forgery.proposal(self, seen, block));
                case 1, 2, 3 -> Collections.nCopies(3, seen).forEach(self::sendToAll);
                default -> {
                    Round distant = new Round(block.header().epoch(), new View(DISTANT_VIEW + salt));
                    Vote vote = self.sign(VoteSubject.notarize(distant, View.ZERO, block.id()));
                    self.sendToAll(new Message.ProposalMessage(new BlockProposal(block, vote), seen.entry()));
                }
            }
        });
    }
}
