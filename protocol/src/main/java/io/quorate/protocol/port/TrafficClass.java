package io.quorate.protocol.port;

import io.quorate.protocol.types.Message;

/** The classes of messages that share a connection (network.md, Sending). */
public enum TrafficClass {
    /** Votes, certificates, statuses and requests. */
    VOTES,
    PROPOSALS,
    /** Blocks that were requested by their id, and parts of them. */
    ANSWERS,
    /** Transactions, evidence, and the answers to a starting validator's question. */
    GOSSIP,
    /** Ranges of final blocks, and snapshots. */
    CATCH_UP;

    public static TrafficClass of(Message message) {
        return switch (message.kind()) {
            case VOTE, CERTIFICATE, STATUS, VOTE_REQUEST, BLOCK_REQUEST, RANGE_REQUEST, HISTORY_REQUEST -> VOTES;
            case PROPOSAL, COMPACT_PROPOSAL -> PROPOSALS;
            case BLOCK_TRANSACTIONS -> ANSWERS;
            case BLOCK_RESPONSE -> ((Message.BlockResponse) message).byId() ? ANSWERS : CATCH_UP;
            case TRANSACTIONS, EVIDENCE, HISTORY_RESPONSE -> GOSSIP;
            case SNAPSHOT -> CATCH_UP;
        };
    }
}
