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
        return switch (message) {
            case Message.VoteMessage _,
                    Message.CertificateMessage _,
                    Message.StatusMessage _,
                    Message.VoteRequest _,
                    Message.BlockRequest _,
                    Message.RangeRequest _,
                    Message.HistoryRequest _ -> VOTES;
            case Message.ProposalMessage _, Message.CompactProposal _ -> PROPOSALS;
            case Message.BlockTransactions _ -> ANSWERS;
            case Message.BlockResponse response -> response.byId() ? ANSWERS : CATCH_UP;
            case Message.TransactionsMessage _, Message.EvidenceMessage _, Message.HistoryResponse _ -> GOSSIP;
            case Message.SnapshotMessage _ -> CATCH_UP;
        };
    }
}
