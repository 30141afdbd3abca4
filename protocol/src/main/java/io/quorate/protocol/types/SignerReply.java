package io.quorate.protocol.types;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import java.util.List;

/** A signer's reply to a {@link SignerCall}. */
public sealed interface SignerReply {
    /** Maximum number of keys of a signer. A rotation needs two. */
    int MAX_KEYS = 4;

    /** Maximum number of stored votes of a key. A round has at most two, so they span twice the window of views. */
    int MAX_VOTES = 256;

    /** The signer serves this node from now on. */
    record Opened(List<HeldKey> keys) implements SignerReply {
        public Opened {
            keys = List.copyOf(keys);
        }
    }

    /** The requested signature. A vote is durable by now. */
    record Signed(Signature signature) implements SignerReply {}

    /** Nothing was signed. */
    record NotSigned(Cause cause, String reason) implements SignerReply {}

    /** The reply to a ping. */
    record Pong() implements SignerReply {}

    /**
     * A key of the signer.
     *
     * @param proof its statement that it runs at the node that opened the session
     * @param votes its stored votes, lowest round first. A signer knows no validator set, so their index is 0
     */
    record HeldKey(PublicKey key, Signature proof, List<Vote> votes) {
        public HeldKey {
            votes = List.copyOf(votes);
        }
    }

    /** Why a signer refuses. */
    enum Cause {
        /** The node's key is not pinned at the signer. */
        UNKNOWN_NODE(1),
        /** The signer serves another connection. */
        BUSY(2),
        /** The call is malformed, or for another chain or key. */
        INVALID_REQUEST(3),
        /** The signer no longer knows what it signed in the round. */
        CLOSED_ROUND(4),
        /** The vote must not follow one that was signed. */
        CONFLICT(5);

        private final int code;

        Cause(int code) {
            this.code = code;
        }

        /** The number on the wire. */
        public int code() {
            return code;
        }
    }
}
