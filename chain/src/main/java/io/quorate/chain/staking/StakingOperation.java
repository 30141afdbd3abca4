package io.quorate.chain.staking;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.StakingProto;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;

/** The calls of the module "staking" as records. */
public sealed interface StakingOperation extends Operation {
    String MODULE = "staking";

    /**
     * Asks to join the validator set, with the stake that a proposal has given to the sender's member.
     *
     * @param consensusKey the key that signs its votes; a key belongs to one validator for ever
     * @param proof signature of {@link KeyProofs#join} by the consensus key
     */
    record Join(PublicKey consensusKey, Signature proof) implements StakingOperation {}

    /** Asks to leave the validator set. */
    record Leave() implements StakingOperation {}

    /** Asks to return to the validator set after a jailing. */
    record Unjail() implements StakingOperation {}

    /**
     * Replaces the sender's consensus key from the next validator set on.
     *
     * @param newKey a key that has never belonged to a validator
     * @param byOld signature of {@link KeyProofs#rotation} by the old key
     * @param byNew signature of the same statement by the new key
     */
    record RotateKey(PublicKey newKey, Signature byOld, Signature byNew) implements StakingOperation {}

    @Override
    default String module() {
        return MODULE;
    }

    @Override
    default StakingProto.Call call() {
        StakingProto.Call.Builder call = StakingProto.Call.newBuilder();
        if (this instanceof Join join) {
            call.getJoinBuilder()
                    .setConsensusKey(ByteString.copyFrom(join.consensusKey().toBytes()))
                    .setProof(ByteString.copyFrom(join.proof().toBytes()));
        } else if (this instanceof RotateKey rotate) {
            call.getRotateKeyBuilder()
                    .setNewKey(ByteString.copyFrom(rotate.newKey().toBytes()))
                    .setOldKeySignature(ByteString.copyFrom(rotate.byOld().toBytes()))
                    .setNewKeySignature(ByteString.copyFrom(rotate.byNew().toBytes()));

        } else if (this instanceof Leave) {
            call.setLeave(StakingProto.Leave.getDefaultInstance());
        } else {
            call.setUnjail(StakingProto.Unjail.getDefaultInstance());
        }
        return call.build();
    }

    /**
     * Decodes a call.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static StakingOperation decode(ByteString encoded) {
        StakingProto.Call call = Encoding.decodeStrictly(StakingProto.Call.getDefaultInstance(), encoded);
        StakingProto.Join join = call.getJoin();
        StakingProto.RotateKey rotate = call.getRotateKey();

        return switch (call.getKindCase()) {
            case JOIN ->
                new Join(
                        PublicKey.of(join.getConsensusKey().toByteArray()),
                        Signature.of(join.getProof().toByteArray()));
            case LEAVE -> new Leave();
            case UNJAIL -> new Unjail();
            case ROTATE_KEY ->
                new RotateKey(
                        PublicKey.of(rotate.getNewKey().toByteArray()),
                        Signature.of(rotate.getOldKeySignature().toByteArray()),
                        Signature.of(rotate.getNewKeySignature().toByteArray()));

            case KIND_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        };
    }
}
