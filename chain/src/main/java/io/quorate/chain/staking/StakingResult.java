package io.quorate.chain.staking;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.StakingProto;
import io.quorate.crypto.signature.PublicKey;

/** The results of the module "staking" as records. */
public sealed interface StakingResult extends Result {
    /**
     * The request waits in the activation queue until the end of an epoch: to join, leave or return to the validator
     * set.
     *
     * @param position the number of its entry in the queue
     */
    record Queued(long position) implements StakingResult {}

    /** The key replaces the old one in the next validator set. */
    record Rotating(PublicKey newKey) implements StakingResult {}

    @Override
    default String module() {
        return StakingOperation.MODULE;
    }

    @Override
    default StakingProto.Result message() {
        StakingProto.Result.Builder result = StakingProto.Result.newBuilder();
        if (this instanceof Queued queued) {
            result.setQueuePosition(queued.position());
        } else if (this instanceof Rotating rotating) {
            result.setNextKey(ByteString.copyFrom(rotating.newKey().toBytes()));
        }
        return result.build();
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static StakingResult decode(byte[] encoded) {
        StakingProto.Result result = Result.decode(StakingProto.Result.getDefaultInstance(), encoded);

        return switch (result.getKindCase()) {
            case QUEUE_POSITION -> new Queued(result.getQueuePosition());
            case NEXT_KEY -> new Rotating(PublicKey.of(result.getNextKey().toByteArray()));

            case KIND_NOT_SET -> throw new IllegalArgumentException("the result is empty");
        };
    }
}
