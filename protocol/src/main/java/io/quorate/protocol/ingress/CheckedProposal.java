package io.quorate.protocol.ingress;

import io.quorate.protocol.types.Proposal;

/** A proposal whose vote was verified, with its verified block. */
public record CheckedProposal(Proposal proposal, CheckedBlock block) {
    /**
     * Checks that the block is that of the proposal.
     *
     * @throws IllegalArgumentException if it is another block
     */
    public CheckedProposal {
        if (!proposal.block().id().equals(block.block().id())) {
            throw new IllegalArgumentException("a proposal is checked with its own block");
        }
    }
}
