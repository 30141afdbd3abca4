package io.quorate.protocol.ingress;

import io.quorate.protocol.types.BlockProposal;

/** A proposal whose vote was verified, with its verified block. */
public record CheckedProposal(BlockProposal proposal, CheckedBlock block) {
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
