package io.quorate.modules.ballots;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.Optional;

/**
 * A vote in a secret ballot: the commitment, and the reveal once there is one.
 *
 * @param key the address of the key that made the commitment
 * @param weight the weight of the vote
 * @param height the block with the commitment
 * @param transaction the transaction with the commitment
 */
public record SealedBallot(
        String instance,
        PublicKey key,
        long weight,
        Hash commitment,
        Height height,
        TransactionId transaction,
        Optional<Reveal> reveal) {

    /**
     * A revealed vote.
     *
     * @param height the block that counted it
     * @param transaction the transaction that revealed the vote and the nonce
     */
    public record Reveal(String value, Height height, TransactionId transaction) {}

    /** Reads a stored ballot, which must have a commitment. */
    public static SealedBallot of(QuorumProto.Ballot stored) {
        return new SealedBallot(
                stored.getInstance(),
                PublicKey.of(stored.getKey().toByteArray()),
                stored.getWeight(),
                Hash.of(stored.getCommitment().toByteArray()),
                Origins.height(stored.getCommitted()),
                Origins.transaction(stored.getCommitted()),
                Ballot.of(stored).map(vote -> new Reveal(vote.value(), vote.height(), vote.transaction())));
    }
}
