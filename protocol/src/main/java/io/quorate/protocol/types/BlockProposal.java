package io.quorate.protocol.types;

/** A block and the leader's notarize vote for it. The vote is the proposal's only signature. */
public record BlockProposal(Block block, Vote vote) {
    /**
     * Checks that the two belong together.
     *
     * @throws IllegalArgumentException if the vote is not a notarize, or names another block or epoch
     */
    public BlockProposal {
        check(block.id(), block.header(), vote);
    }

    static void check(BlockId id, BlockHeader header, Vote vote) {
        VoteSubject subject = vote.subject();
        if (subject.kind() != VoteKind.NOTARIZE
                || !subject.block().equals(id)
                || !subject.round().epoch().equals(header.epoch())) {
            throw new IllegalArgumentException("the vote of a proposal is a notarize for its block");
        }
    }

    public Round round() {
        return vote.subject().round();
    }
}
