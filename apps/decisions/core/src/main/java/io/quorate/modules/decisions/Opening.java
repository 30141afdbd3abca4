package io.quorate.modules.decisions;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;

/**
 * How a decision was opened.
 *
 * @param number number of the decision in the order of opening, from 0
 * @param opener the sender that opened it
 * @param member the member for which it did, and whose quotas count the decision
 * @param height the block in which it was opened
 * @param time the time of that block
 * @param transaction the transaction that opened it
 */
public record Opening(
        long number, PublicKey opener, String member, Height height, BlockTime time, TransactionId transaction) {}
