package io.quorate.protocol.codec;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.VoteSubject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Builds the bytes that validators sign. Each kind of signed object begins with its own domain tag.
 *
 * <p>The bytes of a vote have a fixed width, so that no two subjects have the same bytes:
 *
 * <pre>
 *   domain tag "quorate.vote.v1\0" 16 | chain id 32 | kind 1 | epoch 8 | view 8 | parent view 8 | block id 32
 * </pre>
 *
 * <p>All numbers are big-endian; a nullify has zeros in the last two fields. The bytes include chain, epoch, view and
 * kind, so that a signature cannot be replayed for another one (consensus.md, Words).
 */
public final class SigningBytes {
    private static final byte[] VOTE_DOMAIN = "quorate.vote.v1\0".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] QUERY_DOMAIN = "quorate.history.query.v1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ANSWER_DOMAIN = "quorate.history.answer.v1".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] PEER_DOMAIN = "quorate.validator.peer.v1\0".getBytes(StandardCharsets.US_ASCII);

    private SigningBytes() {}

    /** The bytes to sign for a request of any kind. */
    public static byte[] of(ChainId chain, SigningRequest request) {
        if (request instanceof SigningRequest.OfVote vote) {
            return of(chain, vote.subject());
        }
        return request instanceof SigningRequest.OfQuery query
                ? of(chain, query.query())
                : of(chain, ((SigningRequest.OfAnswer) request).answer());
    }

    /** The bytes to sign for a handshake proof: tag, chain id 32, the text of the peer id. */
    public static byte[] of(ChainId chain, PeerId peer) {
        return tagged(PEER_DOMAIN, chain, peer.text().getBytes(StandardCharsets.US_ASCII));
    }

    /** The bytes to sign for a history request: tag, chain id 32, the encoded query. */
    public static byte[] of(ChainId chain, HistoryQuery query) {
        return tagged(QUERY_DOMAIN, chain, ToWire.historyQuery(query).toByteArray());
    }

    /**
     * The bytes to sign for a history response: tag, chain id 32, the hash of the encoded response without its
     * signature. Hardware tokens limit the length of a message.
     */
    public static byte[] of(ChainId chain, HistoryAnswer answer) {
        Hash digest = Sha256.hash(ToWire.historyAnswer(answer).build().toByteArray());
        return tagged(ANSWER_DOMAIN, chain, digest.toBytes());
    }

    private static byte[] tagged(byte[] tag, ChainId chain, byte[] body) {
        return ByteBuffer.allocate(tag.length + Hash.SIZE + body.length)
                .put(tag)
                .put(chain.hash().toBytes())
                .put(body)
                .array();
    }

    /** The bytes to sign for a vote. */
    public static byte[] of(ChainId chain, VoteSubject subject) {
        return ByteBuffer.allocate(VOTE_DOMAIN.length + 2 * Hash.SIZE + 1 + 3 * Long.BYTES)
                .put(VOTE_DOMAIN)
                .put(chain.hash().toBytes())
                .put((byte) subject.kind().code())
                .putLong(subject.round().epoch().number())
                .putLong(subject.view().number())
                .putLong(subject.parentView().number())
                .put(subject.block().hash().toBytes())
                .array();
    }
}
