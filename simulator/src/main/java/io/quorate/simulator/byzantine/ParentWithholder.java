package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.scenario.BehaviorKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Keeps the next leader from its parent in every turn, and serves nobody. It votes only in its own views, so its blocks become final,
 * and every other quorum needs the victim.
 */
final class ParentWithholder implements Adversary {
    private static final Duration LIFETIME = Duration.ofMinutes(1);

    /** The transactions of a decoy follow its proposals after this time, so that they do not overtake them. */
    private static final long AFTER_DECOYS_MICROS = 70_000;

    private static final int MAX_TICKS_FOR_FINALITY = 2;

    private static final int KEPT_HEADERS = 32;

    private final BehaviorKind kind;

    /** The headers of the newest proposals, among which is the parent of its next block. */
    private final Deque<BlockHeader> headers = new ArrayDeque<>();

    private Round proposedIn = Round.GENESIS;

    /** The proposal of its replica, until that is replaced. Another body can be executed only once the parent is final. */
    private Optional<Message.ProposalMessage> toReplace = Optional.empty();

    private int waitedTicks;

    ParentWithholder(BehaviorKind kind) {
        this.kind = kind;
    }

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (message instanceof Message.ProposalMessage own
                && self.ownProposal(message).isPresent()) {
            if (own.proposal().round().isAfter(proposedIn)) {
                proposedIn = own.proposal().round();
                toReplace = Optional.of(own);
            }
        } else if (message instanceof Message.StatusMessage shown) {
            // Its replica's own vote contradicts the one that the others have seen.
            Status status = shown.status();
            out.accept(new Message.StatusMessage(
                    new Status(status.round(), status.finalizedHeight(), status.finalizedRound(), status.connected())));
        } else if (!isWithheld(message)) {
            out.accept(message);
        }
    }

    private static boolean isWithheld(Message message) {
        return message.carriedVote().isPresent()
                || message instanceof Message.CertificateMessage
                || message instanceof Message.BlockResponse
                || message instanceof Message.BlockTransactions
                || message instanceof Message.EvidenceMessage
                || message instanceof Message.TransactionsMessage;
    }

    @Override
    public void onReceive(AdversaryContext self, Message message) {
        if (message instanceof Message.ProposalMessage shown) {
            keep(shown.proposal().block().header());
        }
    }

    private void keep(BlockHeader header) {
        headers.addFirst(header);
        if (headers.size() > KEPT_HEADERS) {
            headers.removeLast();
        }
    }

    @Override
    public void onTick(AdversaryContext self) {
        if (toReplace.isEmpty()) {
            return;
        }
        Message.ProposalMessage own = toReplace.get();
        Block instead = own.proposal().block();
        Optional<Block> block = headers.stream()
                .filter(parent -> parent.id().equals(instead.header().parent()))
                .findFirst()
                .filter(parent -> self.execute(parent, instead.header().proposer(), List.of())
                        .isPresent())
                .flatMap(parent -> Forgery.valid(
                        self, instead, parent, body(self, parent.time().plus(LIFETIME))));
        if (block.isPresent() || ++waitedTicks == MAX_TICKS_FOR_FINALITY) {
            // It includes no honest transaction, which would hide that those of honest leaders fail.
            block.or(() -> Optional.of(instead)
                            .filter(same -> same.transactions().isEmpty()))
                    .ifPresent(chosen -> propose(self, own, chosen));
            toReplace = Optional.empty();
            waitedTicks = 0;
        }
    }

    private List<Transaction> body(AdversaryContext self, BlockTime expiry) {
        if (kind != BehaviorKind.WITHHOLD_LARGE_PARENT) {
            return List.of(self.transactionOf(Message.CompactProposal.MIN_BODY_BYTES, expiry));
        }
        int most = AdversaryContext.longTransactionsIn(self.blockLimit());
        return Stream.generate(() -> self.longTransaction(expiry))
                .limit(self.random().happens(0.5) ? most : self.random().between(1, most))
                .toList();
    }

    private void propose(AdversaryContext self, Message.ProposalMessage own, Block block) {
        keep(block.header());
        Message.ProposalMessage proposal = (Message.ProposalMessage) Forgery.proposal(self, own, block);
        VoteSubject subject = proposal.proposal().vote().subject();
        int victim = self.leader(
                        new Round(subject.round().epoch(), subject.view().next()))
                .orElse(self.self());
        for (int to = 0; to < self.nodes(); to++) {
            if (to != victim) {
                self.send(to, proposal);
            } else if (kind == BehaviorKind.DECOY && !block.transactions().isEmpty()) {
                sendDecoys(self, to, proposal);
            }
            self.send(to, new Message.VoteMessage(self.sign(subject.as(VoteKind.FINALIZE))));
        }
    }

    private static void sendDecoys(AdversaryContext self, int to, Message.ProposalMessage proposal) {
        self.send(to, Message.CompactProposal.of(proposal));
        Block block = proposal.proposal().block();
        for (Block decoy : List.of(Forgery.twin(block), Forgery.wrongRoot(block))) {
            self.send(to, Forgery.proposal(self, proposal, Forgery.mangled(decoy)));
        }
        self.sendLater(
                to, new Message.TransactionsMessage(Optional.empty(), block.transactions()), AFTER_DECOYS_MICROS);
    }
}
