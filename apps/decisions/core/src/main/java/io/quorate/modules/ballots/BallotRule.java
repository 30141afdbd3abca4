package io.quorate.modules.ballots;

import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.BlockTime;
import java.util.Optional;

/** How votes are cast, and until when. A vote counts if the time of its block is before the deadline. Immutable. */
public sealed interface BallotRule {
    /** The last deadline, from which on no vote, commitment or reveal counts; empty if there is none. */
    Optional<BlockTime> end();

    /**
     * An open ballot: votes are public as soon as they are cast.
     *
     * @param deadline the end of voting; if absent, the decision stays open until it has a result
     */
    record Open(Optional<BlockTime> deadline) implements BallotRule {
        @Override
        public Optional<BlockTime> end() {
            return deadline;
        }
    }

    /**
     * A secret ballot: instances commit to their votes first and reveal them later.
     *
     * @param commits the deadline of commits, from which on votes are revealed
     * @param reveals the deadline of reveals, after that of commits
     */
    record Secret(BlockTime commits, BlockTime reveals) implements BallotRule {
        public Secret {
            if (!reveals.isAfter(commits)) {
                throw new IllegalArgumentException("the deadline of reveals is after that of commits");
            }
        }

        @Override
        public Optional<BlockTime> end() {
            return Optional.of(reveals);
        }
    }

    /** An open ballot without a deadline. */
    static BallotRule withoutDeadline() {
        return new Open(Optional.empty());
    }

    default QuorumProto.BallotRule toProto() {
        QuorumProto.BallotRule.Builder out = QuorumProto.BallotRule.newBuilder();
        end().ifPresent(time -> out.setDeadline(time.millis()));
        if (this instanceof Secret secret) {
            out.setCommitDeadline(secret.commits().millis());
        }
        return out.build();
    }

    /**
     * Reads what {@link #toProto} wrote.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static BallotRule of(QuorumProto.BallotRule rule) {
        BlockTime deadline = new BlockTime(rule.getDeadline());
        return rule.hasCommitDeadline()
                ? new Secret(new BlockTime(rule.getCommitDeadline()), deadline)
                : new Open(rule.hasDeadline() ? Optional.of(deadline) : Optional.empty());
    }
}
