package io.quorate.network.p2p.connection;

import io.quorate.protocol.types.MessageKind;

/** The three lanes of messages to a peer, the most urgent first. A lane never delays the lanes above it. */
public enum Priority {
    /** Votes, certificates, statuses, requests: small and sent whole. If the lane is full, the peer is disconnected. */
    VOTES(0),
    /** Proposals, in chunks. If the lane is full, the oldest are dropped, because newer ones are more useful. */
    PROPOSALS(1),
    /**
     * Requested blocks, transactions, evidence and snapshots, in chunks. If the lane is full, new messages are dropped.
     */
    BULK(2);

    private final int code;

    Priority(int code) {
        this.code = code;
    }

    /** The lane's code in a chunk. */
    public int code() {
        return code;
    }

    public static Priority of(MessageKind kind) {
        return switch (kind) {
            case VOTE, CERTIFICATE, STATUS, VOTE_REQUEST, BLOCK_REQUEST, RANGE_REQUEST, HISTORY_REQUEST -> VOTES;
            case PROPOSAL -> PROPOSALS;
            case TRANSACTIONS, BLOCK_RESPONSE, EVIDENCE, HISTORY_RESPONSE, SNAPSHOT -> BULK;
        };
    }
}
