package io.quorate.simulator.byzantine;

import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.crypto.merkle.MerkleProof;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Accuses honest validators with forged evidence, in messages and transactions: of votes that they never cast, of a
 * certificate that contradicts a real one, of headers that are within the limits, of transactions that are validly
 * signed. Genuine votes and headers are part of it, but prove nothing.
 */
final class EvidenceForger implements Adversary {
    private static final int VARIANTS = 6;

    private Optional<BlockProposal> proposed = Optional.empty();
    private Optional<Vote> voted = Optional.empty();
    private Optional<Certificate> certified = Optional.empty();
    private final AdversaryContext self;

    EvidenceForger(AdversaryContext self) {
        this.self = self;
    }

    @Override
    public void onReceive(int from, Message message) {
        if (message.carriedVote().filter(self::isOwn).isPresent()) {
            return;
        }
        message.carriedVote()
                .filter(vote -> vote.subject().kind() != VoteKind.NULLIFY)
                .ifPresent(vote -> voted = Optional.of(vote));
        if (message instanceof Message.ProposalMessage proposalMessage) {
            proposed = Optional.of(proposalMessage.proposal());
            certified = proposalMessage.entry().or(() -> certified);
        }
    }

    @Override
    public void onTick() {
        proposed.ifPresent(
                proposal -> voted.flatMap(vote -> forge(proposal, vote)).ifPresent(this::accuse));
    }

    private void accuse(Evidence evidence) {
        self.sendToAll(new Message.EvidenceMessage(evidence));
        if (self.random().below(4) == 0) {
            Transaction withEvidence = self.transaction(self.expiry(), new SubmitEvidence(evidence).encode());
            self.sendToAll(new Message.TransactionsMessage(List.of(withEvidence)));
        }
    }

    private Optional<? extends Evidence> forge(BlockProposal proposal, Vote vote) {
        Block block = proposal.block();
        BlockHeader header = block.header();
        VoteSubject original = vote.subject();
        VoteSubject other = original.kind() == VoteKind.FINALIZE
                ? VoteSubject.nullify(original.round())
                : VoteSubject.notarize(original.round(), original.parentView(), Forgery.unknownBlock(original.block()));
        return switch (self.random().below(VARIANTS)) {
            case 0 ->
                Evidence.of(
                        inNameOf(vote, original, self.sign(original).signature()), inNameOf(vote, other, own(other)));
            case 1 -> Evidence.of(vote, inNameOf(vote, other, self.randomSignature()));
            case 2 -> Evidence.of(vote, inNameOf(vote, other, own(other)));
            case 3 ->
                isOfProposer(proposal)
                        ? Optional.of(new Evidence.InvalidHeader(proposal.vote(), header))
                        : Optional.empty();
            case 4 -> certified.flatMap(real -> Evidence.of(real, forgedCertificate(real)));
            default ->
                isOfProposer(proposal) && !block.transactions().isEmpty()
                        ? Optional.of(new Evidence.InvalidTransaction(
                                proposal.vote(),
                                header,
                                path(block),
                                block.transactions().getFirst()))
                        : Optional.empty();
        };
    }

    /** A certificate that contradicts a real one and names the same signers, but holds only signatures of its own. */
    private Certificate forgedCertificate(Certificate real) {
        VoteSubject original = real.subject();
        VoteSubject other = original.kind() == VoteKind.NULLIFY
                ? VoteSubject.finalize(original.round(), View.ZERO, Forgery.unknownBlock(original.block()))
                : new VoteSubject(
                        original.kind(),
                        original.round(),
                        original.parentView(),
                        Forgery.unknownBlock(original.block()));
        return new Certificate(
                other, real.signers(), Collections.nCopies(real.signers().count(), own(other)));
    }

    private static MerkleProof path(Block block) {
        return MerkleTree.prove(
                block.transactions().stream().map(Transaction::bytes).toList(), 0);
    }

    /**
     * Whether the vote of a proposal is from the block's proposer. A block that is proposed again keeps its first
     * proposer.
     */
    static boolean isOfProposer(BlockProposal proposal) {
        BlockHeader header = proposal.block().header();
        return proposal.vote().validator().equals(header.proposer())
                && proposal.vote().subject().block().equals(header.id())
                && proposal.block().bodyMatchesHeader()
                && header.epoch().equals(proposal.round().epoch());
    }

    /** A vote for a subject in the name of another vote's author. */
    private static Vote inNameOf(Vote author, VoteSubject subject, Signature signature) {
        return new Vote(subject, author.validator(), signature);
    }

    private Signature own(VoteSubject subject) {
        return self.sign(subject).signature();
    }
}
