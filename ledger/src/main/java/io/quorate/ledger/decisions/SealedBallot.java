package io.quorate.ledger.decisions;

import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.Optional;

/**
 * A vote in a secret ballot: the commitment, and the reveal once there is one.
 *
 * @param weight the weight of the vote
 * @param height the block with the commitment
 * @param transaction the transaction with the commitment
 */
public record SealedBallot(
        String instance,
        long weight,
        Hash commitment,
        Height height,
        TransactionId transaction,
        Optional<Reveal> reveal) {
    private static final int FORMAT = 1;

    /**
     * A revealed vote.
     *
     * @param height the block that counted it
     * @param transaction the transaction that revealed the vote and the nonce
     */
    public record Reveal(String value, Height height, TransactionId transaction) {}

    /** The vote, once it is revealed. */
    public Optional<Ballot> opened() {
        return reveal.map(open -> new Ballot(instance, open.value(), weight, open.height(), open.transaction()));
    }

    SealedBallot with(Reveal open) {
        return new SealedBallot(instance, weight, commitment, height, transaction, Optional.of(open));
    }

    /** The stored form. The state root commits to it. */
    public byte[] toBytes() {
        RecordWriter out = new RecordWriter(256)
                .octet(FORMAT)
                .text(instance)
                .number(weight)
                .hash(commitment)
                .number(height.number())
                .hash(transaction.hash());
        return out.optional(
                        reveal,
                        open -> out.text(open.value())
                                .number(open.height().number())
                                .hash(open.transaction().hash()))
                .toBytes();
    }

    public static SealedBallot fromBytes(byte[] bytes) {
        return RecordReader.read(
                bytes,
                FORMAT,
                in -> new SealedBallot(
                        in.text(),
                        in.number(),
                        in.hash(),
                        new Height(in.number()),
                        new TransactionId(in.hash()),
                        in.optional(
                                () -> new Reveal(in.text(), new Height(in.number()), new TransactionId(in.hash())))));
    }
}
