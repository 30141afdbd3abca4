package io.quorate.cli.hostile;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates blocks, certificates and evidence. What the attacker's consensus key alone can sign is valid while that key
 * is in the set; the rest is as close to valid as the attacker can make it.
 */
record Forgeries(Attacker attacker) {
    /** Evidence of two notarize votes for different blocks. */
    Evidence conflictingVotes(Round round) {
        return Evidence.of(
                        notarize(round, new BlockId(attacker.nextHash())),
                        notarize(round, new BlockId(attacker.nextHash())))
                .orElseThrow();
    }

    /** Evidence of a vote for a header. It is false unless the header is over the limits. */
    Evidence invalidHeader(Round round, boolean overLimits) {
        BlockHeader header = header(round, 1, 0, overLimits ? Integer.MAX_VALUE : 1_000, Hash.ZERO);
        return new Evidence.InvalidHeader(notarize(round, header.id()), header);
    }

    /** Evidence of a vote for a block with a transaction. It is false unless that has an invalid signature. */
    Evidence invalidTransaction(Round round, Transaction transaction) {
        BlockProposal proposal = proposal(round, List.of(transaction));
        return new Evidence.InvalidTransaction(
                proposal.vote(),
                proposal.block().header(),
                MerkleTree.prove(List.of(transaction.bytes()), 0),
                transaction);
    }

    /**
     * False evidence: a real certificate, and one that contradicts it with the same signatures. Empty until one is
     * overheard.
     */
    Optional<Evidence> conflictingCertificates() {
        return attacker.overheard()
                .certificates()
                .next()
                .filter(real -> real.kind() != VoteKind.NULLIFY)
                .flatMap(real -> {
                    VoteSubject subject = real.subject();
                    VoteSubject other = new VoteSubject(
                            subject.kind(), subject.round(), subject.parentView(), new BlockId(attacker.nextHash()));
                    return Evidence.of(real, new Certificate(other, real.signers(), real.signatures()));
                });
    }

    /** The same evidence of conflicting votes, with the first signature on both. */
    static Evidence withForgedSecondVote(Evidence evidence) {
        Vote first = evidence.votes().get(0);
        Vote second = evidence.votes().get(1);
        return new Evidence.ConflictingVotes(first, new Vote(second.subject(), second.validator(), first.signature()));
    }

    /** The same certificate, with its first signature in the place of its last. */
    static Certificate withForgedLastSignature(Certificate real) {
        List<Signature> signatures = new ArrayList<>(real.signatures());
        signatures.set(signatures.size() - 1, signatures.get(0));
        return new Certificate(real.subject(), real.signers(), signatures);
    }

    Vote notarize(Round round, BlockId block) {
        return attacker.vote(VoteSubject.notarize(round, parentView(round), block));
    }

    /** A proposal on top of the newest overheard block. Only executing it shows that its roots are wrong. */
    BlockProposal proposal(Round round, List<Transaction> body) {
        BlockHeader header = header(
                round,
                body.size(),
                Block.operationCount(body),
                Block.bodySize(body),
                MerkleTree.root(body.stream().map(Transaction::bytes).toList()));
        return new BlockProposal(Block.of(header, body), notarize(round, header.id()));
    }

    private View parentView(Round round) {
        return parent().map(BlockProposal::round)
                .filter(parent -> parent.epoch().equals(round.epoch()) && round.isAfter(parent))
                .map(Round::view)
                .orElse(View.ZERO);
    }

    private Optional<BlockProposal> parent() {
        return attacker.overheard().proposals().newest().map(Message.ProposalMessage::proposal);
    }

    private BlockHeader header(Round round, int transactions, int operations, int bodySize, Hash transactionsRoot) {
        Optional<BlockHeader> parent = parent().map(proposal -> proposal.block().header());
        Hash validators = parent.map(BlockHeader::nextValidators).orElse(Hash.ZERO);
        return new BlockHeader(
                BlockHeader.VERSION,
                attacker.genesis().chain(),
                round.epoch(),
                parent.map(BlockHeader::height).orElse(Height.ZERO).next(),
                parent.map(BlockHeader::id).orElse(new BlockId(Hash.ZERO)),
                attacker.index(),
                new BlockTime(System.currentTimeMillis()),
                transactions,
                operations,
                bodySize,
                transactionsRoot,
                attacker.nextHash(),
                attacker.nextHash(),
                validators,
                validators);
    }
}
