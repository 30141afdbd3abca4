package io.quorate.protocol.ingress;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Vote;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Verifies each vote in the answers to history requests once. Every validator's answer to every repetition of a request
 * holds the same votes, so one short request could otherwise cost thousands of signature checks. Thread-safe.
 */
final class VerifiedVotes {
    /** There is room for a full answer of more than a hundred validators. Beyond it the oldest vote is forgotten. */
    private static final int CAPACITY = 32_768;

    private final Verifier verifier;
    private final Set<Hash> valid = new LinkedHashSet<>();

    VerifiedVotes(Verifier verifier) {
        this.verifier = verifier;
    }

    /** Returns the same as {@link Verifier#vote}. */
    VerificationResult<Vote> check(Vote vote, EpochSets sets) {
        Hash hash = Sha256.hash(WireCodec.encode(new Message.VoteMessage(vote)));
        if (sets.get(vote.subject().round().epoch()).isPresent() && contains(hash)) {
            return new VerificationResult.Accepted<>(Verified.trusted(vote));
        }
        VerificationResult<Vote> verdict = verifier.vote(vote, sets);
        if (verdict instanceof VerificationResult.Accepted<Vote>) {
            add(hash);
        }
        return verdict;
    }

    private synchronized boolean contains(Hash hash) {
        return valid.contains(hash);
    }

    private synchronized void add(Hash hash) {
        if (valid.add(hash) && valid.size() > CAPACITY) {
            valid.remove(valid.iterator().next());
        }
    }
}
