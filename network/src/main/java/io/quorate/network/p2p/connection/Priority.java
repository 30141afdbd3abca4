package io.quorate.network.p2p.connection;

import io.quorate.protocol.types.MessageKind;

/** The three lanes of a connection. Each carries one message at a time, and their frames may alternate. */
public enum Priority {
    /** Votes, certificates, statuses, requests: small and sent whole. */
    VOTES(0),
    /** Proposals, in chunks.  */
    PROPOSALS(1),
    /** Requested blocks, transactions, evidence and snapshots, in chunks. */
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
            case PROPOSAL, COMPACT_PROPOSAL -> PROPOSALS;
            case TRANSACTIONS, BLOCK_TRANSACTIONS, BLOCK_RESPONSE, EVIDENCE, HISTORY_RESPONSE, SNAPSHOT -> BULK;
        };
    }
}
