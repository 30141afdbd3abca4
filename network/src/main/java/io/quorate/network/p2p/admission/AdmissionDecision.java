package io.quorate.network.p2p.admission;

import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.types.Message;

/** What the {@link AdmissionPolicy} says about a peer. */
public sealed interface AdmissionDecision {
    /** Whose share the connection uses. */
    default Principal principal() {
        return Principal.PUBLIC;
    }

    /** Whether this node sends the peer such a message. */
    boolean sends(Message message);

    /** Whether this node takes such a message from the peer. Others are dropped without a penalty. */
    boolean receives(Message message);

    /** The peer takes part in everything. */
    record Admitted(Principal principal) implements AdmissionDecision {
        @Override
        public boolean sends(Message message) {
            return true;
        }

        @Override
        public boolean receives(Message message) {
            return true;
        }
    }

    /**
     * The peer proved the consensus key of an expelled member, and a validator set still needs that key. It takes part
     * in consensus and in nothing else. It is sent pending transactions, because it may lead a view.
     */
    record ConsensusOnly(Principal principal) implements AdmissionDecision {
        @Override
        public boolean sends(Message message) {
            return switch (message.kind()) {
                case PROPOSAL,
                        COMPACT_PROPOSAL,
                        BLOCK_TRANSACTIONS,
                        VOTE,
                        CERTIFICATE,
                        TRANSACTIONS,
                        STATUS,
                        VOTE_REQUEST,
                        BLOCK_REQUEST,
                        RANGE_REQUEST,
                        BLOCK_RESPONSE,
                        HISTORY_REQUEST,
                        HISTORY_RESPONSE -> true;
                case EVIDENCE, SNAPSHOT -> false;
            };
        }

        @Override
        public boolean receives(Message message) {
            return sends(message) && !(message instanceof Message.TransactionsMessage);
        }
    }

    /**
     * The peer is unknown, but may be a member in blocks that this node lacks. It may offer finalizations and what they
     * prove, and is served nothing.
     */
    record Provisional() implements AdmissionDecision {
        @Override
        public boolean sends(Message message) {
            return message instanceof Message.StatusMessage
                    || message instanceof Message.RangeRequest
                    || message instanceof Message.BlockRequest
                    || message instanceof Message.VoteRequest
                    || (message instanceof Message.SnapshotMessage snapshot
                            && SnapshotContent.expectsReply(snapshot.content()));
        }

        @Override
        public boolean receives(Message message) {
            return message instanceof Message.StatusMessage
                    || message instanceof Message.CertificateMessage
                    || message instanceof Message.BlockResponse
                    || (message instanceof Message.SnapshotMessage snapshot
                            && !SnapshotContent.expectsReply(snapshot.content()));
        }
    }

    /** The peer may not be connected. This is no fault: one of the two nodes may be behind. */
    record Denied(ConnectionRefusal.Cause cause) implements AdmissionDecision {
        @Override
        public boolean sends(Message message) {
            return false;
        }

        @Override
        public boolean receives(Message message) {
            return false;
        }
    }
}
