package io.quorate.simulator.byzantine;

import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * Keeps the largest blocks that others have proposed, and in each later epoch accuses their proposers of exceeding the
 * limits. That would succeed after a limit was lowered, if a block were judged by any epoch but its own.
 */
public final class StaleEvidenceSender implements Adversary {
    private static final List<Comparator<BlockHeader>> SIZES = List.of(
            Comparator.comparingInt(BlockHeader::transactionCount),
            Comparator.comparingInt(BlockHeader::operationCount),
            Comparator.comparingInt(BlockHeader::bodySize));

    /** By the index of the measure in {@link #SIZES}. */
    private final TreeMap<Integer, Evidence.InvalidHeader> largest = new TreeMap<>();

    private final AdversaryContext self;
    private long epoch;

    public StaleEvidenceSender(AdversaryContext self) {
        this.self = self;
    }

    @Override
    public void onReceive(int from, Message message) {
        if (!(message instanceof Message.ProposalMessage received)) {
            return;
        }
        BlockProposal proposal = received.proposal();
        BlockHeader header = proposal.block().header();
        if (self.isOwn(proposal.vote()) || !EvidenceForger.isOfProposer(proposal)) {
            return;
        }
        if (header.epoch().number() > epoch) {
            epoch = header.epoch().number();
            largest.values().stream().distinct().forEach(this::accuse);
        }
        for (int measure = 0; measure < SIZES.size(); measure++) {
            Comparator<BlockHeader> size = SIZES.get(measure);
            largest.merge(
                    measure,
                    new Evidence.InvalidHeader(proposal.vote(), header),
                    (old, next) -> size.compare(next.header(), old.header()) > 0 ? next : old);
        }
    }

    private void accuse(Evidence evidence) {
        self.sendToAll(new Message.EvidenceMessage(evidence));
        Transaction withEvidence = self.transaction(self.expiry(), new SubmitEvidence(evidence).encode());
        self.sendToAll(new Message.TransactionsMessage(List.of(withEvidence)));
    }
}
