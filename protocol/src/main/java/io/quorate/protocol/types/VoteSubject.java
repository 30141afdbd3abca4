package io.quorate.protocol.types;

import io.quorate.crypto.hash.Hash;

/**
 * What a vote is for: (kind, round, parent view, block id), or (nullify, round). Votes are compared by their subject,
 * never by signature bytes.
 *
 * <p>A nullify has {@link View#ZERO} and {@link #NO_BLOCK} in the fields that it does not use, so that all subjects
 * have the same fixed-width form.
 */
public record VoteSubject(VoteKind kind, Round round, View parentView, BlockId block)
        implements Comparable<VoteSubject> {
    /** The block id in the subject of a nullify. */
    public static final BlockId NO_BLOCK = new BlockId(Hash.ZERO);

    /**
     * Checks that the parts fit the kind.
     *
     * @throws IllegalArgumentException if they do not, or the view is 0, or the parent view is not before the view
     */
    public VoteSubject {
        if (round.view().number() < 1) {
            throw new IllegalArgumentException("there are no votes in view 0");
        }
        boolean namesBlock = !block.hash().equals(NO_BLOCK.hash());
        if (kind == VoteKind.NULLIFY ? namesBlock || parentView.number() != 0 : !namesBlock) {
            throw new IllegalArgumentException("a " + kind.verb() + " has invalid fields");
        }
        if (!parentView.isBefore(round.view())) {
            throw new IllegalArgumentException("parent view " + parentView + " is not before view " + round.view());
        }
    }

    public static VoteSubject notarize(Round round, View parentView, BlockId block) {
        return new VoteSubject(VoteKind.NOTARIZE, round, parentView, block);
    }

    public static VoteSubject nullify(Round round) {
        return new VoteSubject(VoteKind.NULLIFY, round, View.ZERO, NO_BLOCK);
    }

    public static VoteSubject finalize(Round round, View parentView, BlockId block) {
        return new VoteSubject(VoteKind.FINALIZE, round, parentView, block);
    }

    /**
     * The same round, parent view and block under another kind.
     *
     * @throws IllegalArgumentException if this or the result is a nullify
     */
    public VoteSubject as(VoteKind other) {
        return new VoteSubject(other, round, parentView, block);
    }

    /**
     * Whether an honest validator never signs both subjects. A validator may sign the same subject twice, and notarize
     * and nullify, or notarize and finalize, in one round. See consensus.md, Evidence.
     */
    public boolean contradicts(VoteSubject other) {
        if (!round.equals(other.round) || equals(other)) {
            return false;
        }
        return switch (kind) {
            case NOTARIZE -> other.kind == VoteKind.NOTARIZE;
            case FINALIZE -> other.kind != VoteKind.NOTARIZE;
            case NULLIFY -> other.kind == VoteKind.FINALIZE;
        };
    }

    /** The view of the round. */
    public View view() {
        return round.view();
    }

    @Override
    public int compareTo(VoteSubject other) {
        int byRound = round.compareTo(other.round);
        if (byRound != 0) {
            return byRound;
        }
        int byKind = kind.compareTo(other.kind);
        if (byKind != 0) {
            return byKind;
        }
        int byParent = parentView.compareTo(other.parentView);
        return byParent != 0 ? byParent : block.compareTo(other.block);
    }

    // Written by hand for speed: see Round.
    @Override
    public boolean equals(Object other) {
        return other instanceof VoteSubject subject
                && kind == subject.kind
                && round.equals(subject.round)
                && parentView.number() == subject.parentView.number()
                && block.hash().equals(subject.block.hash());
    }

    @Override
    public int hashCode() {
        return 31 * (31 * round.hashCode() + block.hash().hashCode()) + kind.hashCode();
    }

    @Override
    public String toString() {
        return kind == VoteKind.NULLIFY
                ? kind.verb() + " " + round
                : kind.verb() + " " + round + " on " + parentView + " " + block.shortHex();
    }
}
