package io.quorate.ledger.decisions;

import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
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

    /** Appends the rule: 1 and the optional deadline, or 2 and both deadlines. */
    default void writeTo(RecordWriter out) {
        if (this instanceof Secret secret) {
            out.octet(2)
                    .number(secret.commits().millis())
                    .number(secret.reveals().millis());
        } else {
            out.octet(1).optional(end(), time -> out.number(time.millis()));
        }
    }

    /**
     * Reads what {@link #writeTo} wrote.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static BallotRule readFrom(RecordReader in) {
        int tag = in.octet();
        return switch (tag) {
            case 1 -> new Open(in.optional(() -> new BlockTime(in.number())));
            case 2 -> new Secret(new BlockTime(in.number()), new BlockTime(in.number()));
            default -> throw new IllegalArgumentException("a kind of ballot is tagged 1 or 2, not " + tag);
        };
    }
}
