package io.quorate.protocol.consensus;

import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import java.util.Optional;

/**
 * Something that a replica lacks, and without which it or a validator behind it may be unable to go on (consensus.md,
 * Needs). Immutable.
 */
public sealed interface Need {
    /** Returns the request that asks a peer for it. */
    Message request();

    /** Returns the name of the missing item, which stays the same for as long as that is needed. */
    String name();

    /** Returns the validators that probably hold it. This is a guess for the resolver, which a peer can influence. */
    Signers holders();

    /** Returns the name that a block has when it is needed. */
    static String nameOf(BlockId block) {
        return block.hash().toHex();
    }

    /** What a replica can lack of a round. */
    enum Part {
        VOTES,
        CERTIFICATE,
        NOTARIZATION,
        FINALIZATION
    }

    /** The votes or a certificate of a round. */
    record OfRound(Round round, Part part, Signers holders) implements Need {
        @Override
        public Message request() {
            return new Message.VoteRequest(round);
        }

        @Override
        public String name() {
            return part + " " + round;
        }
    }

    /**
     * A block.
     *
     * @param certificate certifies the block or a descendant; empty if the block was only proposed
     */
    record OfBlock(BlockId block, Optional<Certificate> certificate, Signers holders) implements Need {
        @Override
        public Message request() {
            return new Message.BlockRequest(block);
        }

        @Override
        public String name() {
            return nameOf(block);
        }
    }
}
