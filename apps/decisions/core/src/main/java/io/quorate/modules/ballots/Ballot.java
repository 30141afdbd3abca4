package io.quorate.modules.ballots;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.Optional;

/**
 * A counted vote on a decision. Votes are never changed, so they form the audit trail.
 *
 * @param key the address of the key that chose the value: it cast the vote, or made the commitment
 * @param weight the weight of the vote
 * @param height the block that counted it
 * @param transaction the transaction that cast or revealed it
 */
public record Ballot(
        String instance, PublicKey key, String value, long weight, Height height, TransactionId transaction) {
    /** The vote of a stored ballot; empty if it is not revealed yet. */
    public static Optional<Ballot> of(QuorumProto.Ballot stored) {
        QuorumProto.Origin counted = stored.getCounted();
        return stored.hasCounted()
                ? Optional.of(new Ballot(
                        stored.getInstance(),
                        PublicKey.of(stored.getKey().toByteArray()),
                        stored.getValue(),
                        stored.getWeight(),
                        Origins.height(counted),
                        Origins.transaction(counted)))
                : Optional.empty();
    }
}
