package io.quorate.modules.decisions;

import io.quorate.chain.module.Holder;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.Optional;

/**
 * How a decision was opened.
 *
 * @param number number of the decision in the order of opening, from 0
 * @param opener the sender that opened it
 * @param member the member for which it did, and in whose namespace the topic is; empty for a guest
 * @param height the block in which it was opened
 * @param time the time of that block
 * @param transaction the transaction that opened it
 */
public record Opening(
        long number,
        PublicKey opener,
        Optional<String> member,
        Height height,
        BlockTime time,
        TransactionId transaction) {
    /** Whose quota counts the decision. */
    public Holder holder() {
        return new Holder(opener, member);
    }
}
