package io.quorate.protocol.types;

import io.quorate.crypto.signature.PublicKey;
import java.util.Optional;

/**
 * What a replica has signed by a consensus key. Whoever holds the key builds the bytes, so nothing else can be signed.
 */
public sealed interface SigningRequest extends SignerCall {
    /** The key that is to sign. */
    PublicKey key();

    /** A vote; with the header of its block if it makes a proposal. */
    record OfVote(PublicKey key, VoteSubject subject, Optional<BlockHeader> proposed) implements SigningRequest {}

    /** This validator's query for its earlier votes. */
    record OfQuery(HistoryQuery query) implements SigningRequest {
        @Override
        public PublicKey key() {
            return query.validator();
        }
    }

    /** The answer to another validator's query. */
    record OfAnswer(HistoryAnswer answer) implements SigningRequest {
        @Override
        public PublicKey key() {
            return answer.responder();
        }
    }
}
