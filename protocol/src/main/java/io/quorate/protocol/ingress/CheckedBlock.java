package io.quorate.protocol.ingress;

import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Vote;
import java.util.List;
import java.util.Optional;

/**
 * A block that ingress has checked. If it is invalid for a reason that shows without executing it, {@code flaw} says
 * why.
 */
public record CheckedBlock(Block block, Optional<Flaw> flaw) {
    /**
     * Why a block can never extend the chain. This is the proposer's fault, not that of the peer that sent it.
     */
    public sealed interface Flaw {
        /** The header exceeds a limit of its epoch. The body was not checked, and may not match the header. */
        record OverLimits() implements Flaw {}

        /** The block's height, or the expiry of a transaction, is impossible. No signature was checked. */
        record OutOfRange(Rejection rejection) implements Flaw {}

        /** A transaction has an invalid signature; {@code index} is that of the first one. */
        record BadSignature(int index) implements Flaw {}

        /**
         * The block holds a transaction of another chain. This is not evidence, since the signature may be valid there.
         */
        record ForeignTransaction() implements Flaw {}
    }

    /** Returns a checked block without a flaw. */
    public static CheckedBlock good(Block block) {
        return new CheckedBlock(block, Optional.empty());
    }

    /** Returns whether the block has no flaw. */
    public boolean isGood() {
        return flaw.isEmpty();
    }

    /**
     * Returns the evidence against the proposer that follows from this block's flaw and a notarize vote for the block.
     */
    public Optional<Evidence> evidenceFor(Vote notarize) {
        BlockHeader header = block.header();
        if (flaw.isEmpty()
                || !notarize.validator().equals(header.proposer())
                || !notarize.subject().round().epoch().equals(header.epoch())) {
            return Optional.empty();
        }
        if (flaw.get() instanceof Flaw.OverLimits) {
            return Optional.of(new Evidence.InvalidHeader(notarize, header));
        }
        if (flaw.get() instanceof Flaw.BadSignature bad
                && block.transactions().get(bad.index()).size() <= Transaction.MAX_BYTES) {
            List<byte[]> leaves =
                    block.transactions().stream().map(Transaction::bytes).toList();
            return Optional.of(new Evidence.InvalidTransaction(
                    notarize,
                    header,
                    MerkleTree.prove(leaves, bad.index()),
                    block.transactions().get(bad.index())));
        }
        return Optional.empty();
    }

    /** Returns whether the header exceeds a limit, in which case the body was not checked. */
    public boolean isOverLimits() {
        return flaw.filter(Flaw.OverLimits.class::isInstance).isPresent();
    }
}
