package io.quorate.chain.slashing;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.proto.StakingProto;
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

    /** The reason of a penalty. */
    public enum Reason {
        /** The validator signed two conflicting messages. */
        EQUIVOCATION("Equivocation"),
        /** The validator proposed a block that exceeds a limit or has a transaction with an invalid signature. */
        INVALID_PROPOSAL("InvalidProposal"),
        /** The validator signed both of two conflicting certificates of one view. */
        COLLUSION("Collusion");

        private final String label;

        Reason(String label) {
            this.label = label;
        }

        /** The display name, as in validators.md. */
        public String label() {
            return label;
        }
    }

    /** The stored form. The state root commits to it. */
    public byte[] toBytes() {
        return Encoding.encode(toProto());
    }

    public static Slash fromBytes(byte[] bytes) {
        return of(Encoding.decode(StakingProto.Slash.getDefaultInstance(), bytes));
    }

    StakingProto.Slash toProto() {
        return StakingProto.Slash.newBuilder()
                .setAccount(ByteString.copyFrom(account.toBytes()))
                .setConsensusKey(ByteString.copyFrom(key.toBytes()))
                .setReason(StakingProto.Slash.Reason.valueOf(reason.name()))
                .setEpoch(round.epoch().number())
                .setView(round.view().number())
                .setPenalty(penalty.units())
                .setRemainingStake(left.units())
                .setEvidenceHash(ByteString.copyFrom(evidence.toBytes()))
                .setHeight(height.number())
                .setTimeMillis(time.millis())
                .setTransaction(ByteString.copyFrom(transaction.hash().toBytes()))
                .build();
    }

    /**
     * Converts a penalty of a transaction's result.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Slash of(StakingProto.Slash slash) {
        return new Slash(
                PublicKey.of(slash.getAccount().toByteArray()),
                PublicKey.of(slash.getConsensusKey().toByteArray()),
                Reason.valueOf(slash.getReason().name()),
                new Round(new Epoch(slash.getEpoch()), new View(slash.getView())),
                new VotingPower(slash.getPenalty()),
                new VotingPower(slash.getRemainingStake()),
                Hash.of(slash.getEvidenceHash().toByteArray()),
                new Height(slash.getHeight()),
                new BlockTime(slash.getTimeMillis()),
                new TransactionId(Hash.of(slash.getTransaction().toByteArray())));
    }
}
