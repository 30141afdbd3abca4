package io.quorate.simulator.explore;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Knows which quorums must not exist together, whether or not anybody has formed their certificates: consensus.md,
 * Invariants.
 */
final class QuorumExclusion {
    private final Statements statements;
    /** For each subject the bitmap of subjects that must not have a quorum if it has one. */
    private final List<Long> excluded = new ArrayList<>();

    QuorumExclusion(Statements statements) {
        this.statements = statements;
    }

    /** Two subjects of the bitmap whose quorums exclude each other, if there are any. */
    Optional<List<VoteSubject>> contradiction(long certifiable) {
        compare();
        for (long left = certifiable; left != 0; left &= left - 1) {
            int number = Long.numberOfTrailingZeros(left);
            long conflicting = excluded.get(number) & certifiable;
            if (conflicting != 0) {
                return Optional.of(List.of(
                        statements.subject(number), statements.subject(Long.numberOfTrailingZeros(conflicting))));
            }
        }
        return Optional.empty();
    }

    /** Adds the subjects that appeared since the last call. */
    private void compare() {
        for (int number = excluded.size(); number < statements.size(); number++) {
            long conflicting = 0;
            for (int other = 0; other < number; other++) {
                if (exclude(statements.subject(number), statements.subject(other))) {
                    conflicting |= Statements.bit(other);
                    excluded.set(other, excluded.get(other) | Statements.bit(number));
                }
            }
            excluded.add(conflicting);
        }
    }

    private boolean exclude(VoteSubject one, VoteSubject other) {
        if (one.round().equals(other.round())) {
            boolean blocks = one.kind() != VoteKind.NULLIFY && other.kind() != VoteKind.NULLIFY;
            boolean finalized = one.kind() == VoteKind.FINALIZE || other.kind() == VoteKind.FINALIZE;
            return blocks ? !one.block().equals(other.block()) : finalized && one.kind() != other.kind();
        }
        return one.kind() == VoteKind.FINALIZE
                && other.kind() == VoteKind.FINALIZE
                && !isOnChainOf(one.block(), other.block())
                && !isOnChainOf(other.block(), one.block());
    }

    private boolean isOnChainOf(BlockId id, BlockId top) {
        for (Optional<Block> at = statements.known(top);
                at.isPresent();
                at = statements.known(at.get().header().parent())) {
            if (at.get().id().equals(id)) {
                return true;
            }
        }
        return false;
    }
}
