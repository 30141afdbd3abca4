package io.quorate.chain.staking;

import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VotingPower;

/**
 * The record of a penalty. Kept for ever.
 *
 * @param account the account that lost stake
 * @param key the consensus key whose signatures prove the fault
 * @param reason the kind of fault
 * @param round the round of the fault
 * @param penalty the slashed stake
 * @param left the remaining stake
 * @param evidence the hash of the encoded evidence
 * @param height the block that applied the penalty
 * @param time the time of that block
 * @param transaction the transaction with the evidence
 */
public record Slash(
        PublicKey account,
        PublicKey key,
        Reason reason,
        Round round,
        VotingPower penalty,
        VotingPower left,
        Hash evidence,
        Height height,
        BlockTime time,
        TransactionId transaction) {
    private static final int FORMAT = 1;

    /** The reason of a penalty. The codes are stored and never change. */
    public enum Reason {
        /** The validator signed two conflicting messages. */
        EQUIVOCATION(0, "Equivocation"),
        /** The validator proposed a block that exceeds a limit or has a transaction with an invalid signature. */
        INVALID_PROPOSAL(1, "InvalidProposal"),
        /** The validator signed both of two conflicting certificates of one view. */
        COLLUSION(2, "Collusion");

        private final int code;
        private final String label;

        Reason(int code, String label) {
            this.code = code;
            this.label = label;
        }

        /** The display name, as in validators.md. */
        public String label() {
            return label;
        }
    }

    /** The stored form. The state root commits to it. */
    public byte[] toBytes() {
        return new RecordWriter()
                .octet(FORMAT)
                .key(account)
                .key(key)
                .octet(reason.code)
                .number(round.epoch().number())
                .number(round.view().number())
                .number(penalty.units())
                .number(left.units())
                .hash(evidence)
                .number(height.number())
                .number(time.millis())
                .hash(transaction.hash())
                .toBytes();
    }

    public static Slash fromBytes(byte[] bytes) {
        return RecordReader.read(
                bytes,
                FORMAT,
                in -> new Slash(
                        in.key(),
                        in.key(),
                        in.coded("penalty's reason", Reason.values(), each -> each.code),
                        new Round(new Epoch(in.number()), new View(in.number())),
                        new VotingPower(in.number()),
                        new VotingPower(in.number()),
                        in.hash(),
                        new Height(in.number()),
                        new BlockTime(in.number()),
                        new TransactionId(in.hash())));
    }
}
