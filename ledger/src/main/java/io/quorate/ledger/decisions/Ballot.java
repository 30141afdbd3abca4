package io.quorate.ledger.decisions;

import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;

/**
 * A counted vote on a decision. Votes are never changed, so they form the audit trail.
 *
 * @param weight the weight of the vote
 * @param height the block that counted it
 * @param transaction the transaction that cast or revealed it
 */
public record Ballot(String instance, String value, long weight, Height height, TransactionId transaction) {
    private static final int FORMAT = 2;

    /** The stored form of a vote in an open ballot. The state root commits to it. */
    public byte[] toBytes() {
        return new RecordWriter()
                .octet(FORMAT)
                .text(instance)
                .text(value)
                .number(weight)
                .number(height.number())
                .hash(transaction.hash())
                .toBytes();
    }

    public static Ballot fromBytes(byte[] bytes) {
        return RecordReader.read(
                bytes,
                FORMAT,
                in -> new Ballot(
                        in.text(), in.text(), in.number(), new Height(in.number()), new TransactionId(in.hash())));
    }
}
